package clock

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/speakops/sipedge/configs/formats"
	"github.com/speakops/sipedge/cutover/internal/atomicfile"
)

// saved is a belief on disk: its hull, so that a restart neither loses nor
// separates the clocks that were covered.
type saved struct {
	Version int    `json:"version"`
	Boot    string `json:"boot_id"`
	At      int64  `json:"boottime_ns"`
	Mono    int64  `json:"monotonic_ns"`
	Wall    int64  `json:"wall_ns"`
	Lo      int64  `json:"store_earliest_ns"`
	Hi      int64  `json:"store_latest_ns"`
	Set     bool   `json:"set,omitempty"`   // the hull covers a clock that was set; only versions before ask for it
	Epoch   string `json:"epoch,omitempty"` // of the only clock that is covered; "" for several
}

const savedVersion = formats.Clock

// Save writes the clock down for a restart in the same boot. The file is
// replaced as a whole; a clock that knows nothing, or has nowhere to write,
// writes nothing.
func (c *Clock) Save() error {
	c.saving <- struct{}{}
	defer func() { <-c.saving }()
	b := c.belief.Load()
	if b == nil || c.path == "" {
		return nil
	}
	at := read(c.machine)
	t := b.covers(at, c.drift)
	alone := b.epoch
	if len(b.former) > 0 || b.set {
		alone = ""
	}
	text, err := json.Marshal(saved{savedVersion, c.machine.Boot(), at.boot, at.mono, at.wall, t.lo, t.hi, b.wasSet(), alone})
	if err != nil {
		return err
	}
	return atomicfile.Write(c.files, c.path, append(text, '\n'))
}

// resume takes up what an earlier life of this boot saved. Another boot's boot
// clock began elsewhere, so its file says nothing.
func (c *Clock) resume() error {
	if c.path == "" {
		return nil
	}
	text, err := atomicfile.Read(c.files, c.path)
	if err == nil && len(text) == 0 {
		return nil // there was none
	}
	var s saved
	if err == nil {
		err = json.Unmarshal(text, &s)
	}
	if err != nil {
		return fmt.Errorf("clock: cannot read %s, so the time is unknown until Redis responds: %w", c.path, err)
	}
	if s.Version != savedVersion || s.Boot == "" || s.Boot != c.machine.Boot() || s.Hi < s.Lo {
		return nil
	}
	if read(c.machine).boot < s.At {
		return nil // this boot began later, whatever its id
	}
	// Where several clocks are covered, no reading may narrow them: they belong to no
	// epoch and become a former clock at the first reading. The only one there was is
	// read again, which also mends what a machine's clock that was set made uncertain.
	// Meanwhile the store may have failed over and its clock been set as well. So what was
	// saved counts as a clock that was set, until every edge has read the store since.
	then := local{boot: s.At, mono: s.Mono, wall: s.Wall}
	c.belief.Store(&belief{now: track{ref: s.At, lo: s.Lo, hi: s.Hi}, heard: then, set: true, epoch: s.Epoch})
	return nil
}

// wasSet says that a clock that was set is covered.
func (b *belief) wasSet() bool {
	return b.set || slices.ContainsFunc(b.former, func(f former) bool { return f.stepped })
}
