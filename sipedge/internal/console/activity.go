package console

import (
	"cmp"
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// maxRows limits the timelines of cutovers and numbers.
const maxRows = 30

// pastRow is one line of a timeline.
type pastRow struct {
	At, Who, Text string
	Class, Href   string
	time          time.Time
}

// entryDetail holds the parts of a journal entry's detail that timelines show.
type entryDetail struct {
	Event     json.RawMessage `json:"event"`
	Revision  json.RawMessage `json:"revision"` // an edit count, or the ID of a fleet revision
	Contact   string          `json:"contact"`
	Comments  []order.Comment `json:"comments"`
	Documents []order.Link    `json:"documents"`
	Services  []order.Service `json:"services"`
	Message   string          `json:"message"`
	Reason    string          `json:"reason"`
	Text      string          `json:"text"`
}

func fieldOf(e *admin.JournalEntry, name string) string {
	if i := slices.IndexFunc(e.Fields, func(f admin.JournalField) bool { return f.Name == name }); i >= 0 {
		return e.Fields[i].Value
	}
	return ""
}

func detailOf(e *admin.JournalEntry) (d entryDetail) {
	_ = json.Unmarshal([]byte(fieldOf(e, "detail")), &d) // fields of another type stay empty
	return d
}

func createsOrder(e *admin.JournalEntry) bool {
	return e.Kind == "order_planned" && string(detailOf(e).Revision) == "1"
}

// entryTexts describe the kinds of entries whose only variable part is a reason.
var entryTexts = map[string]string{
	"order_deleted": "deleted the order", "port_out_asked": "recorded a port-out request", "port_out_refused": "rejected the port-out", "port_out_proposed": "proposed releasing the numbers",
	"port_out_released": "released the numbers", "port_out_told": "sent the port-out reply to the carrier", "status_link_created": "created the customer's status link",
	"status_link_revoked": "revoked the customer's status link", "customer_account_set": "updated the customer's account details",
}

// describe returns the timeline row of a journal entry. It returns false for a protocol step.
func describe(e *admin.JournalEntry, clk clock) (pastRow, bool) {
	h, known := brief.HappenedIn(e)
	if text, class := orderEntryText(e, clk); text != "" {
		h, known = brief.Happened{Who: e.Who, Text: text, Class: class}, true
		if slices.Contains([]string{"", "office", "edges"}, e.Who) {
			h.Who, h.Text = "", brief.Upper(text)
		}
	}
	r := pastRow{At: clk.at(e.At), Who: h.Who, Text: clk.localize(h.Text), Class: h.Class, time: e.At}
	if h.Call != "" {
		r.Href = callPath(h.Edge, h.Call)
	}
	return r, known && e.Kind != "arm_started"
}

func orderEntryText(e *admin.JournalEntry, clk clock) (text, class string) {
	d := detailOf(e)
	switch {
	case createsOrder(e):
		return "created the order", ""
	case e.Kind == "order_planned":
		return "edited the order", ""
	case e.Kind == "order_details":
		return detailsText(&d), ""
	case e.Kind == "customer_told":
		return "sent the customer the message “" + messageNames[d.Message] + "”", ""
	case e.Kind == "customer_message_resent":
		return "resent the message “" + messageNames[d.Message] + "”", ""
	case e.Kind == "customer_message_failed":
		return "could not deliver the message “" + messageNames[d.Message] + "”", "bad"
	case entryTexts[e.Kind] != "":
		return withReason(entryTexts[e.Kind], brief.Plain(d.Reason)), ""
	case d.Event == nil:
		return "", ""
	}
	ev, _ := order.DecodeEvent(d.Event, time.LoadLocation) // nil falls through to the generic text
	return eventText(ev, clk)
}

func withReason(text, reason string) string { return strings.TrimSuffix(text+": "+reason, ": ") }

func eventText(ev order.Event, clk clock) (text, class string) {
	switch ev := ev.(type) {
	case order.LOASigned:
		return strings.TrimSuffix("recorded the LOA, signed by "+ev.LOA.Signer, ", signed by "), ""
	case order.AccountChecked:
		if ev.State == order.Failed {
			class = "bad"
		}
		return withReason("marked account validation as "+brief.Plain(string(ev.State)), ev.Detail), class
	case order.Advanced:
		return "changed the status to " + stateLabel(ev.To.String()).Text, ""
	case order.FOCReceived:
		return "recorded the FOC date: " + clk.both(ev.FOC.Due.UTC, ev.FOC.Due.Zone), ""
	case order.ExceptionRaised:
		noun := cmp.Or(map[order.ExceptionKind]string{order.Rejection: "rejection"}[ev.Exception.Kind], string(ev.Exception.Kind))
		return withReason("recorded a "+noun, ev.Exception.Reason), "bad"
	case order.ExceptionCleared:
		return withReason("resolved the "+string(ev.Kind), ev.Reason), ""
	case order.CancelAsked:
		return withReason("requested cancellation", ev.Reason), "warn"
	case order.CancelWithdrawn:
		return "withdrew the cancellation", ""
	case order.CancelConfirmed:
		return "confirmed the cancellation", "warn"
	case order.SnapbackAsked:
		return withReason("recorded a snapback", ev.Reason), "warn"
	case order.ActivationSeen:
		if len(ev.Numbers) > 0 {
			return "recorded the activation of " + brief.Counted(len(ev.Numbers), "number"), "good"
		}
		return "recorded the activation", "good"
	case order.ServiceChanged:
		return "marked " + serviceNames[ev.Service] + " as " + brief.Plain(string(ev.State)), ""
	}
	return "", ""
}

func detailsText(d *entryDetail) string {
	var parts []string
	if d.Contact != "" {
		parts = append(parts, "updated the contact")
	}
	for _, l := range d.Documents {
		parts = append(parts, "added the document “"+l.Name+"”")
	}
	var services []string
	for _, s := range d.Services {
		services = append(services, serviceNames[s.Service]+" ("+strings.ToLower(serviceLabel(s.State))+")")
	}
	if services != nil {
		parts = append(parts, "updated "+strings.Join(services, ", "))
	}
	if len(d.Comments) > 0 {
		parts = append(parts, commented)
	}
	return cmp.Or(strings.Join(parts, ", "), "updated the order's details")
}

const commented = "added a comment"

// timeline describes entries, which are sorted oldest first, and returns the newest first.
func timeline(entries []admin.JournalEntry, clk clock) (rows []pastRow) {
	groups := fold(entries, clk)
	for _, g := range slices.Backward(groups) {
		if g.described {
			rows = append(rows, g.pastRow)
		}
	}
	return rows
}

// activity returns the timeline of an order, newest first: its journal entries, comments and
// customer messages. Unless the request asks for the full history, it uses only the recent part
// of the journal, and reports whether the order is older than that.
func (c *Console) activity(v *visit, o *admin.Order) (rows []pastRow, truncated bool, err error) {
	var entries []admin.JournalEntry
	if v.value("history") == "all" {
		c.patient(v)
		if entries, err = scanJournal(v, "order="+o.Order); err == nil && len(cutoversIn(entries)) > 0 {
			entries, err = scanJournal(v, "order="+o.Order+"|cutover="+strings.Join(cutoversIn(entries), ","))
		}
	} else if past, readErr := c.past.read(v.ctx(), c.as(watcher, readWithin)); readErr == nil {
		cutovers := cutoversIn(past(func(e *admin.JournalEntry) bool { return e.Order == o.Order }))
		entries = past(func(e *admin.JournalEntry) bool {
			return e.Order == o.Order || e.Order == "" && slices.Contains(cutovers, e.Cutover)
		})
		truncated = !slices.ContainsFunc(entries, func(e admin.JournalEntry) bool { return createsOrder(&e) })
	} else {
		truncated = true
	}
	// The order itself has these, in more detail and however old they are.
	entries = slices.DeleteFunc(entries, func(e admin.JournalEntry) bool {
		return e.Kind == "customer_told" || e.Kind == "customer_message_failed"
	})
	rows = slices.DeleteFunc(timeline(entries, v.clock), func(r pastRow) bool { return strings.EqualFold(r.Text, commented) })
	for _, comment := range o.Details.Comments {
		rows = append(rows, pastRow{At: v.clock.at(comment.At), Who: comment.By, Text: comment.Text, Class: "comment", time: comment.At})
	}
	for i := range o.Messages {
		rows = append(rows, messageRow(o.Order, &o.Messages[i], v))
	}
	slices.SortStableFunc(rows, func(a, b pastRow) int { return b.time.Compare(a.time) })
	return rows, truncated, err
}

// cutoversIn returns the cutovers that entries name. What the edges observe, such as a flip, names
// only its cutover and not the order.
func cutoversIn(entries []admin.JournalEntry) (ids []string) {
	for i := range entries {
		if id := entries[i].Cutover; id != "" && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// scanJournal returns the entries of the whole journal that match a filter.
func scanJournal(v *visit, filter string) (entries []admin.JournalEntry, err error) {
	query := url.Values{"filter": {filter}, "limit": {"1000"}}
	for {
		var page admin.JournalPage
		if err := v.api.Get(v.ctx(), "/v1/journal", query, &page); err != nil {
			return nil, err
		}
		if entries = append(entries, page.Entries...); page.Next == "" {
			return entries, nil
		}
		query.Set("after", page.Next)
	}
}
