package server

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/clock"
	"github.com/speakops/sipedge/sipedge/admin"
)

// disciplined is a machine whose clock is synchronized.
type disciplined struct{}

func (disciplined) Read() (boot, mono time.Duration, wall time.Time) {
	return time.Hour, time.Hour, time.Unix(1_800_000_000, 0)
}
func (disciplined) Boot() string       { return "a boot" }
func (disciplined) Synchronised() bool { return true }

// Cutovers flip by the clock of the Redis host, so the health report shows when it is wrong.
func TestHealthNamesAWrongStoreClock(t *testing.T) {
	s := site(t)
	s.Redis = "127.0.0.1:1" // never contacted
	cfg, err := s.Config()
	if err != nil {
		t.Fatal(err)
	}
	d, err := openRecordFiles(cfg)
	if err != nil {
		t.Fatal(err)
	}
	defer d.close(slog.New(slog.DiscardHandler))
	c, err := clock.New(clock.Options{Machine: disciplined{}})
	if err != nil {
		t.Fatal(err)
	}
	o := health{healthy{}, d, c, func() []string { return nil }, func() []admin.Reason { return nil }}
	for _, step := range []struct {
		by   time.Duration
		want string
	}{{0, ""}, {-10 * time.Minute, "differs by -10m0s"}} {
		by, want := step.by, step.want
		c.Hear(clock.Reading{Store: time.Unix(1_800_000_000, 0).Add(by), Epoch: by.String(), Settled: true}, c.Mark())
		r := o.Health()
		if want == "" && len(r.Degraded) > 0 || want != "" && (len(r.Degraded) != 1 || !strings.Contains(r.Degraded[0].Detail, want)) {
			t.Errorf("off by %s: %+v", by, r)
		}
	}
	const skew = 10 * time.Minute
	c.Hear(clock.Reading{Store: time.Unix(1_800_000_000, 0), Skew: skew, Epoch: "kept", Settled: true}, c.Mark())
	if r := o.Health(); len(r.Degraded) != 1 || !strings.Contains(r.Degraded[0].Detail, "differs by -10m0s") || !strings.Contains(r.Degraded[0].Detail, "Cutovers still flip on time") {
		t.Errorf("%+v", r)
	}
}

// An unusable hash admits no one. It neither stops the edge nor disables authentication.
func TestUnusableTokenKeepsAuthenticationOn(t *testing.T) {
	cfg := &configs.Edge{Admin: configs.Admin{Tokens: []configs.AdminToken{{Name: "anna", Role: "operator", Hash: "..."}}}}
	tokens, err := adminTokens(cfg)
	if err != nil || len(tokens) != 1 {
		t.Fatalf("%v, %v", tokens, err)
	}
	s, err := admin.Open(t.Context(), admin.Options{Address: "127.0.0.1:0", Tokens: tokens}, admin.Parts{Health: healthy{}})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
}

type healthy struct{}

func (healthy) Health() admin.Report { return admin.Report{} }
