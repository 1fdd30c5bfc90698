package main

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/integration/bench/site"
	"github.com/speakops/sipedge/sipedge/admin"
)

type telemetry struct {
	Rate    int           `default:"1300" help:"Calls per second of each of the two edges."`
	For     time.Duration `default:"8s" help:"Length of a round."`
	Rounds  int           `default:"3" help:"Rounds of each; the median counts."`
	Bound   float64       `help:"Fail if all telemetry adds more than this percentage of CPU, or costs more with its backends down."`
	Each    bool          `help:"Also each part by itself."`
	Only    []string      `help:"Instead of all: these parts (log, metrics, ladders, traces, homer, homer_udp, all, down), each by itself."`
	Profile string        `type:"path" help:"Folder for a CPU profile of each part; profiling adds to its cost."`
}

// part is one thing an edge does for those who look at it.
type part struct {
	name, off, on string
	down          string // instead of on, where its backend is not there; "": it has none
	apart         bool   // not in "all": it does what another part does
}

// parts are all of them, as YAML below telemetry. Records are written in every
// turn: they are evidence, not telemetry.
func parts(otlp, homer string) []part {
	const nobody = "127.0.0.1:9"
	traces := func(at string) string { return fmt.Sprintf("otlp: { endpoint: \"http://%s\", sample: 0.01 }", at) }
	mirror := func(at string) string { return fmt.Sprintf("hep: { address: \"tcp://%s\" }", at) }
	return []part{
		{name: "log", off: "log: { level: warn, format: json }", on: "log: { level: info, format: json }"},
		{name: "metrics", off: "prometheus: false", on: "prometheus: true"},
		{name: "ladders", off: "ladders: { memory: 0 }"},
		{name: "traces", on: traces(otlp), down: traces(nobody)},
		{name: "homer", on: mirror(homer), down: mirror(nobody)},
	}
}

// config is the telemetry of an edge that does what is named, or "all", or all of
// it for backends that are "down".
func config(all []part, name string) string {
	var b strings.Builder
	b.WriteString("telemetry:\n")
	for _, p := range all {
		text := p.off
		switch {
		case name == "down" && p.down != "":
			text = p.down
		case name == p.name || (name == "all" || name == "down") && !p.apart:
			text = p.on
		}
		if text != "" {
			b.WriteString("  " + text + "\n")
		}
	}
	return b.String()
}

// Run compares an edge that logs, traces, mirrors and keeps everything with one
// that does none of it, and with one whose backends are down.
func (t *telemetry) Run(ctx context.Context, b *bench) error {
	homer, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer homer.Close()
	go swallow(homer)
	collector := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { _, _ = io.Copy(io.Discard, r.Body) }))
	defer collector.Close()
	datagrams, err := net.ListenPacket("udp4", "127.0.0.1:0") // never read
	if err != nil {
		return err
	}
	defer datagrams.Close()
	all := append(parts(collector.Listener.Addr().String(), homer.Addr().String()), part{name: "homer_udp", on: fmt.Sprintf("hep: { address: %q }", datagrams.LocalAddr()), apart: true})
	turns := slices.Clone(t.Only)
	for _, name := range t.Only {
		if name != "all" && name != "down" && !slices.ContainsFunc(all, func(p part) bool { return p.name == name }) {
			return fmt.Errorf("telemetry has no part %q", name)
		}
	}
	if len(t.Only) == 0 {
		turns = append(turns, "all", "down")
	}
	for _, p := range all {
		if t.Each {
			turns = append(turns, p.name)
		}
	}
	more := map[string]float64{}
	for _, name := range turns {
		if more[name], err = t.cost(ctx, b, all, name); err != nil {
			return err
		}
	}
	if t.Bound > 0 && more["all"] > t.Bound {
		return fmt.Errorf("all telemetry costs %.1f %% CPU a call, more than %.0f", more["all"], t.Bound)
	}
	if t.Bound > 0 && slices.Contains(turns, "all") && more["down"] > more["all"]+noise {
		return fmt.Errorf("with its backends down telemetry costs %.1f %% CPU a call, %.1f when they are there", more["down"], more["all"])
	}
	return nil
}

// noise is how far two edges that do the same lie apart in one run, in percent.
const noise = 5

// swallow is a Homer that reads and forgets. It works in the bench's own process,
// whose time nobody counts.
func swallow(l net.Listener) {
	for {
		c, err := l.Accept()
		if err != nil {
			return
		}
		go func() {
			_, _ = io.Copy(io.Discard, c)
			_ = c.Close()
		}()
	}
}

// cost prints and returns how many percent more CPU a call takes with the named telemetry than with none.
func (t *telemetry) cost(ctx context.Context, b *bench, all []part, name string) (float64, error) {
	load, set := steady(t.Rate, t.For), site.Settings{Extra: config(all, name)}
	off := contender{System: site.Edge("edge-off", "no telemetry", b.edge, site.Settings{Extra: config(all, "off")}), load: load}
	on := contender{load: load}
	if t.Profile != "" {
		set.Operator = admin.NewToken()
		on.meanwhile = func() { t.profile(ctx, b, name, set.Operator) }
	}
	on.System = site.Edge("edge-"+name, "telemetry "+name, b.edge, set)
	cost, err := b.sideBySide(ctx, t.Rounds, off, on)
	if err != nil {
		return 0, err
	}
	if cost.failed > int64(load.Calls)/100 || name == "down" && cost.failed > 0 {
		return 0, fmt.Errorf("telemetry %s: %d of %d calls failed", name, cost.failed, cost.calls)
	}
	more := 100 * (cost.median() - 1)
	fmt.Printf("%-9s %v of none: %+.1f %%\n", name, cost, more)
	return more, nil
}

// profile takes a CPU profile of the edge's turn by way of its admin listener.
func (t *telemetry) profile(ctx context.Context, b *bench, name, token string) {
	url := fmt.Sprintf("http://127.0.0.1:%d/debug/pprof/profile?seconds=%d", b.Admin, max(1, int(t.For.Seconds())-1))
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err == nil {
		req.Header.Set("Authorization", "Bearer "+token)
		err = save(req, filepath.Join(t.Profile, name+".pprof"))
	}
	if err != nil {
		note("no profile: %v", err)
	}
}

func save(req *http.Request, file string) error {
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", resp.Status, body)
	}
	if err != nil {
		return err
	}
	return os.WriteFile(file, body, 0o644)
}
