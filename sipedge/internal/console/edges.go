package console

import (
	"cmp"
	"io"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// edgePage is every edge, as each tells of itself.
type edgePage struct {
	Lag      []bit
	Edges    []wholeEdge
	Unknown  []unknownSource
	Operator bool
}

type unknownSource struct {
	admin.Offender
	LastSeen string
}

type wholeEdge struct {
	Name     string
	Silent   string
	Status   admin.Status
	Age      string
	Clock    string
	Since    string
	Gateways []admin.Gateway
	Limits   []admin.Limit
}

func (c *Console) edges(v *visit) error {
	all, err := v.api.Edges(v.ctx())
	if err != nil {
		all = []admin.FleetEdge{{Edge: c.Edge, Member: true}}
	}
	now := time.Now()
	p := &edgePage{Operator: v.may(admin.Operator), Lag: lagging(all, nil, now)}
	here := brief.Live(all)
	p.Edges = make([]wholeEdge, len(here))
	var unknown []admin.Offender
	var mu sync.Mutex
	var group sync.WaitGroup
	for i, e := range here {
		group.Go(func() {
			w := &p.Edges[i]
			w.Name = brief.NameOf(e.Edge)
			if w.Name != c.Edge && away(&e, now) != "" {
				w.Silent = silence(&e, nil, now)
				return
			}
			api := c.at(w.Name, v.by)
			var errs [4]error
			var limits admin.LimitList
			var strangers []admin.Offender
			w.Status, errs[0] = api.Status(v.ctx())
			w.Gateways, errs[1] = api.Gateways(v.ctx())
			limits, errs[2] = api.Limits(v.ctx())
			strangers, errs[3] = api.Offenders(v.ctx())
			if at := slices.IndexFunc(errs[:], func(err error) bool { return err != nil }); at >= 0 {
				w.Silent = silence(&e, errs[at], now)
				return
			}
			w.Limits, w.Age, w.Clock = limits.Limits, brief.SpanText(time.Duration(w.Status.TableAge*float64(time.Second))), milliseconds(w.Status.ClockError)
			w.Since = brief.SpanText(time.Since(w.Status.Started))
			mu.Lock()
			defer mu.Unlock()
			unknown = join(unknown, strangers)
		})
	}
	group.Wait()
	if dark := darkGateways(p.Edges); dark != nil {
		for i := range p.Lag {
			if p.Lag[i].Class == "good" {
				p.Lag[i].Class = "" // nothing is praised beside an outage
			}
		}
		p.Lag = append(dark, p.Lag...)
	}
	slices.SortFunc(unknown, func(a, b admin.Offender) int { return cmp.Or(cmp.Compare(b.Trunk, a.Trunk), b.Last.Compare(a.Last)) })
	for _, o := range unknown[:min(len(unknown), 30)] {
		p.Unknown = append(p.Unknown, unknownSource{o, v.clock.at(o.Last)})
	}
	return c.render(v, http.StatusOK, "edges.html", frame{Title: "Edges", Nav: "edges", Page: p})
}

// join adds up the unknown sources of several edges.
func join(all, more []admin.Offender) []admin.Offender {
	for _, m := range more {
		i := slices.IndexFunc(all, func(o admin.Offender) bool { return o.Source == m.Source })
		if i < 0 {
			all = append(all, m)
			continue
		}
		all[i].Count, all[i].Scans = all[i].Count+m.Count, all[i].Scans+m.Scans
		if m.Last.After(all[i].Last) {
			all[i].Last = m.Last
		}
	}
	return all
}

// passOn answers with a file that the API made.
func passOn(w http.ResponseWriter, file *http.Response) error {
	defer file.Body.Close()
	if file.StatusCode != http.StatusOK {
		return admin.NewProblem(file.StatusCode, "no_such_call", "This call is no longer stored, or your role cannot download it.")
	}
	w.Header().Set("Content-Type", "application/x-pcapng")
	w.Header().Set("Content-Disposition", `attachment; filename="call.pcapng"`)
	_, err := io.Copy(w, file.Body)
	return err
}
