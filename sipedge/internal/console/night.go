package console

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// night is everything that is known of one cutover at one moment.
type night struct {
	Read  time.Time // by this machine's clock; later than Facts while the store is away
	Facts time.Time // when the store answered last
	brief.Known
	Past []admin.JournalEntry // the oldest first
	Err  error                // why the facts are old, or missing

	pages *sync.Map // of func() *cutoverPage by pageKey, shared by all screens
}

// pageKey identifies one rendering of a cutover.
type pageKey struct {
	zone      string
	spectator bool
}

// shown lets all screens in a time zone share one page. Without it every call makes a new one.
func (n *night) shown() *night {
	n.pages = new(sync.Map)
	return n
}

func (n *night) cached(key pageKey, build func() *cutoverPage) *cutoverPage {
	if n.pages == nil {
		return build()
	}
	once, _ := n.pages.LoadOrStore(key, sync.OnceValue(build))
	return once.(func() *cutoverPage)()
}

// linked returns the page for viewers who have only a link.
func (n *night) linked(zone *time.Location) *cutoverPage {
	return n.cached(pageKey{zone.String(), true}, func() *cutoverPage { return spectator(n, zone) })
}

// now is store time.
func (n *night) now() time.Time { return n.Read.Add(n.Skew) }

// readWithin bounds one question to an edge.
const readWithin = 3 * time.Second

// watcher is who asks for what screens show: it may look, and nothing more.
var watcher = admin.Person{Name: "console", Role: admin.Viewer}

// readNight reads what is new.
func (c *Console) readNight(ctx context.Context, id string, before *night) *night {
	n := &night{}
	if before != nil {
		*n = *before
	}
	api := c.as(watcher, readWithin)
	n.Read = time.Now()
	if n.Err = n.Known.Read(ctx, api, id, n.Read); n.Err == nil {
		n.Facts = n.Read
	}
	if past, err := c.past.read(ctx, api); err == nil {
		n.Past = past(func(e *admin.JournalEntry) bool {
			return e.Cutover == id || e.Cutover == "" && e.Order != "" && e.Order == n.Cutover.Order
		})
	}
	return n.shown()
}

// past is the last entries of the journal. They are read once, and then what is new.
type past struct {
	mu      sync.Mutex
	after   string
	entries []admin.JournalEntry
}

// maxPast bounds how many entries are remembered.
const maxPast = 5000

// read reads on, and returns what picks entries, the oldest first.
func (p *past) read(ctx context.Context, api *client.Client) (func(func(*admin.JournalEntry) bool) []admin.JournalEntry, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for {
		page, err := api.Journal(ctx, cmp.Or(p.after, strconv.Itoa(-maxPast)), 1000)
		if err != nil {
			return nil, err
		}
		p.entries = append(p.entries, page.Entries...)
		if over := len(p.entries) - maxPast; over > 0 {
			p.entries = slices.Clone(p.entries[over:])
		}
		if n := len(page.Entries); n > 0 {
			p.after = page.Entries[n-1].ID
		}
		if page.Next == "" {
			break
		}
	}
	all := p.entries
	return func(want func(*admin.JournalEntry) bool) (some []admin.JournalEntry) {
		for i := range all {
			if want(&all[i]) {
				some = append(some, all[i])
			}
		}
		return some
	}, nil
}
