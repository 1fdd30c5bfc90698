package console

import (
	"cmp"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// orderRow is a port order at a glance.
type orderRow struct {
	ID, Who, What, State string
	Due                  string
	Wrong                string // why it stands still
	Href, Cutover        string
}

// providerName names SpeakOps as every page does, however an order writes it.
func providerName(name string) string {
	if strings.EqualFold(name, "speakops") {
		return "SpeakOps"
	}
	return name
}

func orderRowOf(o *admin.Order, now time.Time) orderRow {
	r := orderRow{ID: o.Order, Who: cmp.Or(o.CustomerAssignment, o.Order), State: brief.Plain(o.PortingState), Href: orderPath(o.Order),
		What: brief.Counted(o.Count, "number") + " from " + providerName(o.LosingProvider) + " to " + providerName(o.GainingProvider)}
	if o.Kind == "switch" {
		r.What, r.State = brief.Counted(o.Count, "number")+" in a routing switch", "no port"
	}
	if o.Due != nil {
		r.Due = brief.Dayed(*o.Due, now, time.UTC) + " UTC"
	}
	if n := len(o.Exceptions); n > 0 {
		r.Wrong = o.Exceptions[n-1].Kind + ": " + o.Exceptions[n-1].Reason
	}
	if o.Cutover != "" {
		r.Cutover = cutoverPath(o.Cutover)
	}
	return r
}

// road is the states that an order goes through when nothing is in its way.
var road = []string{"draft", "validating", "submitted", "foc_confirmed", "armed", "activating", "ported", "settled"}

// orderPage is one order.
type orderPage struct {
	orderRow
	Road     []stop
	Facts    []fact
	Details  orderDetails
	Wrong    []admin.OrderException
	Correct  []brief.Todo // what a carrier or a porting desk would stumble over
	Planned  string       // the page of the cutover that it keeps from being armed
	Wanted   *wantedRow   // by another carrier
	Reasons  []string     // with which that can be refused
	Answers  bool         // this person may answer it
	Cutovers []tonightRow
	Past     []pastRow
}

// corrections are the findings that nobody has taken upon themselves.
func corrections(l *admin.Lint) (all []brief.Todo) {
	for _, f := range l.Findings {
		if f.Acknowledged == "" {
			all = append(all, brief.Todo{Text: brief.FindingText(&f), Do: f.Do, Warn: f.Severity == "warning"})
		}
	}
	return all
}

type stop struct{ Name, Class string }

func (c *Console) order(v *visit) error {
	o, err := v.api.Order(v.ctx(), v.r.PathValue("order"))
	if err != nil {
		return err
	}
	edges, err := v.api.Edges(v.ctx())
	if err != nil {
		return err
	}
	now := time.Now()
	p := &orderPage{orderRow: orderRowOf(&o, now), Wrong: o.Exceptions, Details: detailsOf(&o, now)}
	if w, ok := wantedOf(&o, now); ok {
		p.Wanted, p.Reasons, p.Answers = &w, o.PortOut.Reasons, v.may(admin.Operator)
	}
	if at := slices.Index(road, o.PortingState); at >= 0 {
		for i, name := range road {
			p.Road = append(p.Road, stop{brief.Plain(name), map[bool]string{true: "done"}[i < at]})
			if i == at {
				p.Road[i].Class = "here"
			}
		}
	} else {
		p.Road = []stop{{brief.Plain(o.PortingState), "here"}}
	}
	for _, f := range []fact{{"Numbers", brief.Thousands(o.Count) + ", " + brief.Plain(o.NumberType), ""}, {"Scope", o.Scope, ""}, {"Date by the carrier", p.Due, ""},
		{"Commitment (FOC)", o.FOC, ""}, {"Authorisation (LOA)", o.LOA, ""}, {"Account check", brief.Plain(o.Validation), ""}} {
		if f.Text != "" {
			p.Facts = append(p.Facts, f)
		}
	}
	p.Correct = append(p.Correct, p.Details.Failed...)
	if x := o.CarrierOrder; x != nil && x.Problem != "" {
		p.Correct = append(p.Correct, brief.Todo{Text: brief.Upper(x.Problem), Do: "Its carrier is " + x.Carrier + ", and calls it " + x.ID + "."})
	}
	if x := o.CarrierOrder; x != nil && len(x.UnknownFields) > 0 {
		p.Correct = append(p.Correct, brief.Todo{Text: "Unknown fields from the carrier: " + strings.Join(x.UnknownFields, ", "), Do: "Check order " + x.ID + " in the portal of " + x.Carrier + "."})
	}
	list, err := v.api.ListCutovers(v.ctx(), where("order="+o.Order))
	if err != nil {
		return err
	}
	for i := range list.Cutovers {
		x := &list.Cutovers[i]
		p.Cutovers = append(p.Cutovers, rowOf(x, &o, edges, v.by, now))
		if x.Phase != "planned" || p.Planned != "" {
			continue
		}
		lint, err := v.api.Lint(v.ctx(), x.Cutover)
		if err != nil {
			return err
		}
		p.Correct, p.Planned = append(p.Correct, corrections(&lint)...), cutoverPath(x.Cutover)
	}
	if past, err := c.past.read(v.ctx(), c.as(watcher, readWithin)); err == nil {
		all := past(func(x *admin.JournalEntry) bool { return x.Order == o.Order })
		for i := len(all) - 1; i >= 0 && len(p.Past) < maxRows; i-- {
			if r, ok := pastRowOf(&all[i], now, time.UTC); ok {
				p.Past = append(p.Past, r)
			}
		}
	}
	return c.render(v, http.StatusOK, "order.html", frame{Title: p.Who, Nav: "orders", Page: p})
}

// edgePage is every edge, as each tells of itself.
type edgePage struct {
	Lag      []bit
	Edges    []wholeEdge
	Unknown  []admin.Offender
	Operator bool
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
			p.Unknown = join(p.Unknown, strangers)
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
	slices.SortFunc(p.Unknown, func(a, b admin.Offender) int { return cmp.Or(cmp.Compare(b.Trunk, a.Trunk), b.Last.Compare(a.Last)) })
	p.Unknown = p.Unknown[:min(len(p.Unknown), 30)]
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

// journalPage is the last entries, all kinds of them.
type journalPage struct {
	Find  string
	Rows  []journalRow
	Older string // URL of the next page
}

const journalPageSize = 300

type journalRow struct {
	At, Who, Kind, Cutover, Href, Says, Detail string
}

func (c *Console) journal(v *visit) error {
	past, err := c.past.read(v.ctx(), c.as(watcher, readWithin))
	if err != nil {
		return err
	}
	p := &journalPage{Find: strings.TrimSpace(v.r.URL.Query().Get("find"))}
	all := past(func(e *admin.JournalEntry) bool {
		return p.Find == "" || slices.ContainsFunc(e.Fields, func(f admin.JournalField) bool { return strings.Contains(f.Value, p.Find) })
	})
	if before := v.r.URL.Query().Get("before"); before != "" {
		all = all[:max(0, slices.IndexFunc(all, func(e admin.JournalEntry) bool { return e.ID == before }))]
	}
	if first := len(all) - journalPageSize; first > 0 {
		all = all[first:]
		p.Older = Prefix + "journal?" + url.Values{"find": {p.Find}, "before": {all[0].ID}}.Encode()
	}
	for i := len(all) - 1; i >= 0; i-- {
		e := &all[i]
		who, _, _ := strings.Cut(e.Who, "~") // an edge, without the name of its data folder
		r := journalRow{At: e.At.UTC().Format("2 Jan 15:04:05.000"), Who: who, Kind: brief.Plain(e.Kind), Cutover: cmp.Or(e.Cutover, e.Order)}
		if h, ok := brief.HappenedIn(e); ok {
			r.Says = strings.TrimSpace(h.Who + " " + h.Text)
		}
		if e.Cutover != "" {
			r.Href = cutoverPath(e.Cutover)
		}
		for _, f := range e.Fields {
			if f.Name == "detail" {
				r.Detail = f.Value
			}
		}
		p.Rows = append(p.Rows, r)
	}
	return c.render(v, http.StatusOK, "journal.html", frame{Title: "Journal", Nav: "journal", Page: p})
}

// passOn answers with a file that the API made.
func passOn(w http.ResponseWriter, file *http.Response) error {
	defer file.Body.Close()
	if file.StatusCode != http.StatusOK {
		return admin.NewProblem(file.StatusCode, "no_such_call", "this call is not kept any more, or is not yours to save")
	}
	w.Header().Set("Content-Type", "application/x-pcapng")
	w.Header().Set("Content-Disposition", `attachment; filename="call.pcapng"`)
	_, err := io.Copy(w, file.Body)
	return err
}
