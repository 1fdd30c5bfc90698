package console

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
)

// callList is the last calls of all edges that fit a question.
type callList struct {
	Read   time.Time
	Calls  []edgeCall
	Silent []string // edges that gave no answer, and why
}

type edgeCall struct {
	Edge string
	ladder.Call
}

// maxCalls is how many calls a list shows.
const maxCalls = 200

// filters are the fields of the form, as the admin API has them.
var filters = []string{"number", "routing_authority", "trunk", "gateway", "code", "because", "failed", "until"}

func (c *Console) readCalls(ctx context.Context, query string, _ *callList) *callList {
	asked, _ := url.ParseQuery(query) // it was made by Encode
	asked.Set("limit", fmt.Sprint(maxCalls))
	l := &callList{Read: time.Now()}
	edges, err := c.as(watcher, readWithin).Edges(ctx)
	if err != nil {
		edges = []admin.FleetEdge{{Edge: c.Edge, Ready: true, Member: true}}
		l.Silent = append(l.Silent, "Cannot list the other edges: "+err.Error())
	}
	var mu sync.Mutex
	var all sync.WaitGroup
	for _, e := range brief.Live(edges) {
		name := brief.NameOf(e.Edge)
		if since := away(&e, l.Read); since != "" && name != c.Edge {
			mu.Lock()
			l.Silent = append(l.Silent, "Calls from "+name+" are not shown: "+since+".")
			mu.Unlock()
			continue
		}
		all.Go(func() {
			got, err := c.at(name, watcher).Calls(ctx, asked)
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				l.Silent = append(l.Silent, "Calls from "+name+" are not shown: "+reason(err)+".")
			}
			for _, one := range got.Calls {
				l.Calls = append(l.Calls, edgeCall{name, one})
			}
		})
	}
	all.Wait()
	slices.Sort(l.Silent)
	slices.SortFunc(l.Calls, func(a, b edgeCall) int {
		return cmp.Or(b.Begun.Compare(a.Begun), cmp.Compare(a.Call.Call, b.Call.Call))
	})
	l.Calls = l.Calls[:min(len(l.Calls), maxCalls)]
	return l
}

// callsPage is the list, and the form above it.
type callsPage struct {
	Asked  map[string]string
	Rows   []callRow
	Silent []string
	Older  string // URL of the next page
	now    time.Time
}

func (p *callsPage) storeTime() time.Time { return p.now }

type callRow struct {
	At, From, To, Side, What, Class, Talked, Edge, Href string
	Number                                              string
}

func tellCalls(l *callList, asked url.Values, zone *time.Location) *callsPage {
	p := &callsPage{Asked: map[string]string{}, Silent: l.Silent, now: l.Read}
	for _, name := range filters {
		p.Asked[name] = asked.Get(name)
	}
	for i := range l.Calls {
		p.Rows = append(p.Rows, callRowOf(&l.Calls[i], clock{l.Read, zone}))
	}
	if len(l.Calls) == maxCalls {
		older := maps.Clone(asked)
		older.Set("until", l.Calls[maxCalls-1].Begun.UTC().Format(time.RFC3339Nano))
		p.Older = Prefix + "calls?" + older.Encode()
	}
	return p
}

func callRowOf(x *edgeCall, clk clock) callRow {
	r := callRow{
		At: clk.at(x.Begun), From: brief.Phone(cmp.Or(x.Caller, "Anonymous")), To: brief.Phone(cmp.Or(x.PublicNumber, "an unknown number")),
		Side: x.RoutingAuthority, Edge: x.Edge, Href: callPath(x.Edge, x.Call.Call),
	}
	if x.PublicNumber != "" {
		r.Number = numberPath(x.PublicNumber)
	}
	if x.DurationMS > 0 {
		r.Talked = brief.Signed(time.Duration(x.DurationMS) * time.Millisecond)[len("+"):]
	}
	r.What, r.Class = fate(&x.Call)
	return r
}

// fate is what became of a call, in words.
func fate(x *ladder.Call) (text, class string) {
	who := cmp.Or(x.Gateway, "an unknown gateway")
	switch x.State {
	case ladder.Open:
		return "ringing", "soft"
	case ladder.Answered:
		return "in progress, answered by " + who, "good"
	case ladder.Ended:
		return "answered by " + who, ""
	}
	text = brief.Outcome(cmp.Or(x.Outcome, "refused"))
	if x.Code != 0 {
		text += fmt.Sprintf(" (%d)", x.Code)
	}
	if x.Reason != "" {
		text += ": " + x.Reason
	} else if x.Because != "" && x.Gateway == "" {
		text += ": " + brief.Because(x.Because)
	}
	if slices.Contains([]string{"busy", "declined", "no_answer", "canceled"}, x.Outcome) {
		return text, "warn"
	}
	return text, "bad"
}

// asked is what the form of a page asks for, without what it leaves open.
func asked(r *http.Request) url.Values {
	query := url.Values{}
	for _, name := range filters {
		if value := strings.TrimSpace(r.URL.Query().Get(name)); value != "" && len(value) <= 128 {
			query.Set(name, value)
		}
	}
	if digits := digitsOf(query.Get("number")); isNumber(digits) {
		query.Set("number", digits) // pages write numbers in groups, and people copy them
	}
	return query
}

var codeForm = regexp.MustCompile(`^([1-6][0-9][0-9]|[1-6]xx|)$`)

func (c *Console) calls(v *visit) error {
	query := asked(v.r)
	if code := query.Get("code"); !codeForm.MatchString(code) {
		return invalid("%q is not a SIP response code. Enter a code such as 486, or a class such as 5xx.", code)
	}
	l := c.lists.get(v.ctx(), query.Encode())
	if l == nil {
		return v.ctx().Err()
	}
	return c.render(v, http.StatusOK, "calls.html", frame{Title: "Calls", Nav: "calls", Live: Prefix + "calls/live?" + query.Encode(), Page: tellCalls(l, query, v.clock.zone)})
}

func (c *Console) callsLive(v *visit) error {
	query := asked(v.r)
	l, leave := c.lists.open(query.Encode())
	defer leave()
	return c.stream(v, []part{{"calls", "calls-list"}}, follow(l, func(l *callList) stamped { return tellCalls(l, query, v.clock.zone) }))
}

// callPage is one call with its ladder.
type callPage struct {
	Call    string
	Edge    string
	Title   string
	Fate    bit
	Because string
	Facts   []fact
	Columns []column
	Rungs   []rung
	Texts   bool // messages have their text
	Pcap    string
	Number  string
	Lost    int
}

type column struct{ X, Name string }

// rung is a message between two columns, or a note.
type rung struct {
	After, Note, Text, Message string
	X1, X2, Middle             string
	Left                       bool // it points there
	Bad                        bool
	Columns                    []column
}

func (c *Console) call(v *visit) error {
	edge := v.r.URL.Query().Get("edge")
	l, err := c.at(edge, v.by).Ladder(v.ctx(), v.r.PathValue("call"), v.may(admin.Operator))
	if err != nil {
		return err
	}
	p := tellCall(&l, cmp.Or(edge, c.Edge), v.clock)
	if p.Texts = v.may(admin.Operator); p.Texts {
		p.Pcap = Prefix + "calls/" + url.PathEscape(l.Call.Call) + "/pcap?edge=" + url.QueryEscape(p.Edge)
	}
	return c.render(v, http.StatusOK, "call.html", frame{Title: p.Title, Nav: "calls", Page: p})
}

func tellCall(l *ladder.Ladder, edge string, clk clock) *callPage {
	x := &l.Call
	p := &callPage{Call: x.Call, Edge: edge, Title: brief.Phone(cmp.Or(x.Caller, "Anonymous")) + " called " + brief.Phone(cmp.Or(x.PublicNumber, "an unknown number")), Lost: x.Lost}
	if x.PublicNumber != "" {
		p.Number = numberPath(x.PublicNumber)
	}
	text, class := fate(x)
	if class == "bad" && x.Reason != "" {
		text = fmt.Sprintf("the call failed: %s. The caller received %d", x.Reason, x.Code)
	}
	p.Fate = bit{Text: brief.Upper(text), Class: class}
	if side := map[string]string{"legacy": "the legacy side", "speakops": "SpeakOps"}[x.RoutingAuthority]; side != "" && slices.Contains(routing.Reasons(), routing.Because(x.Because)) {
		p.Because = "Routed to " + side + ": " + brief.Because(x.Because) + "."
	}
	add := func(name, text, class string) {
		if text != "" {
			p.Facts = append(p.Facts, fact{name, text, class})
		}
	}
	add("Started", clk.at(x.Begun), "")
	add("Trunk", x.Trunk, "")
	add("Routed to", strings.TrimSpace(x.RoutingAuthority+" "+x.Gateway), x.RoutingAuthority)
	if x.DurationMS > 0 {
		add("Duration", brief.SpanText(time.Duration(x.DurationMS)*time.Millisecond), "")
	}
	add("Ended by", x.HungUpBy, "")
	add("Edge", edge, "")

	names := columnsOf(l)
	at := map[string]float64{}
	for i, name := range names {
		at[name] = (float64(i) + .5) / float64(len(names)) * 100
		p.Columns = append(p.Columns, column{fmt.Sprintf("%.2f%%", at[name]), name})
	}
	for i := range l.Steps {
		s := &l.Steps[i]
		r := rung{After: fmt.Sprintf("%.3f s", float64(s.AfterUS)/1e6), Note: s.Note, Message: s.Text, Columns: p.Columns}
		if s.Note == "" {
			from, to := at[s.Who], at["edge"]
			if s.Out {
				from, to = to, from
			}
			r.X1, r.X2, r.Middle, r.Left = fmt.Sprintf("%.2f%%", from), fmt.Sprintf("%.2f%%", to), fmt.Sprintf("%.2f%%", (from+to)/2), to < from
			if r.Text = s.Line; s.Again {
				r.Text += " (retransmission)"
			}
			r.Bad = len(s.Line) > 3 && s.Line[0] >= '4' && s.Line[0] <= '6' && s.Line[3] == ' '
		}
		p.Rungs = append(p.Rungs, r)
	}
	return p
}

// columnsOf are the trunk, the edge, and the gateways in the order in which they appear.
func columnsOf(l *ladder.Ladder) []string {
	names := []string{"edge"}
	for i := range l.Steps {
		if who := l.Steps[i].Who; who != "" && !slices.Contains(names, who) {
			if who == l.Trunk || len(names) == 1 {
				names = append([]string{who}, names...)
				continue
			}
			names = append(names, who)
		}
	}
	return names
}

func (c *Console) pcap(v *visit) error {
	r, err := http.NewRequestWithContext(v.ctx(), http.MethodGet, "http://127.0.0.1/v1/calls/"+url.PathEscape(v.r.PathValue("call"))+"/pcap", nil)
	if err != nil {
		return err
	}
	w, err := c.At(cmp.Or(v.r.URL.Query().Get("edge"), c.Edge), v.by).RoundTrip(r)
	if err != nil {
		return err
	}
	return passOn(v.w, w)
}
