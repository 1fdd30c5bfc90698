package console

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge"
	"github.com/speakops/sipedge/sipedge/admin"
)

var (
	businesses = []string{"Harbor Law", "Northgate Dental", "Miller Plumbing", "Sunrise Clinic", "Oakwood Realty", "Pioneer Vet", "Lakeside Bakery", "Summit Insurance Group"}
	towns      = []string{"Joliet", "Aurora", "Elgin", "Skokie", "Naperville"}
	providers  = []string{"AT&T", "Lumen", "Comcast", "Spectrum", "RingCentral"}
)

// addOrder creates order o-i with the given YAML fields, and then records events on it.
func (k *desk) addOrder(i int, fields string, events ...string) {
	k.t.Helper()
	id, first := fmt.Sprintf("o-%d", i), 13125551000+10*i
	text := fmt.Sprintf(`order: { id: %s, numbers: [ "+%d - +%d" ], customer_assignment: %q, losing_provider: %q, %s }`,
		id, first, first+1+i%4, businesses[i%len(businesses)]+" "+towns[i/len(businesses)], providers[i%len(providers)], fields)
	_, err := k.api.Plan(k.t.Context(), admin.PlanFile{Text: text, CreateRecords: true, AddCutover: true})
	for _, event := range events {
		if err == nil {
			_, err = k.api.TellOrder(k.t.Context(), id, json.RawMessage(event))
		}
	}
	if err != nil {
		k.t.Fatalf("%s: %v", id, err)
	}
}

func signedLOA() string {
	return fmt.Sprintf(`loa: { signed: %q }`, time.Now().Add(-48*time.Hour).UTC().Format(time.RFC3339))
}

// confirmed returns the fields of an order that is ready for its cutover.
func confirmed(due time.Time, zone string) string {
	in, _ := time.LoadLocation(zone)
	return fmt.Sprintf(`%s, account_validation: { state: validated }, foc: { due: "%s %s" }, checklist: { e911: done, cnam: done, messaging: done, directory: done, forwarding: done }`,
		signedLOA(), due.In(in).Format(formTime), zone)
}

// waitFor waits until so many cutovers match the filters.
func (k *desk) waitFor(n int, filters ...string) {
	k.t.Helper()
	lab.Until(k.t, patience, fmt.Sprint(n, " cutovers with ", filters), func() bool {
		list, err := k.api.ListCutovers(k.t.Context(), admin.ListQuery{Selection: admin.Selection{Filter: filters}})
		return err == nil && len(list.Cutovers) == n
	})
}

func TestFifteenPortsInUnderTenClicks(t *testing.T) {
	t.Parallel()
	k := startDesk(t, func(*desk) string { return "" })
	anna, bo, hour := k.anna, k.bo, time.Now().Truncate(time.Hour)
	for i := range 15 {
		k.addOrder(i, confirmed(hour.Add(time.Duration(2+i/5)*time.Hour), []string{agentZone, agentZone, customerZone}[i/5]))
	}
	k.waitFor(15, "phase=planned")
	lab.Until(t, patience, "the edge to have all number records", func() bool {
		_, err := k.api.Number(t.Context(), "+13125551141", false)
		return err == nil
	})

	// Both start on the page that follows the login.
	anna.clicks, bo.clicks = 0, 0
	anna.click(`header a[href$=orders]`)
	anna.tick("[data-all]")
	anna.shows("15 selected · 51 numbers")
	anna.shots("orders-selected")
	anna.click("[data-action=request]")
	anna.widenFirstRow()
	anna.judge("batch")
	anna.press("Request approval of 15 cutovers")
	anna.shows("15 cutovers waiting for approval.")
	bo.press("Approve all (15)")
	bo.shots("batch-approve")
	bo.press("Approve and arm 15 cutovers")
	bo.shows("15 cutovers armed.")
	k.waitFor(15, "phase=armed")
	clicks := anna.clicks + bo.clicks
	if t.Logf("fifteen ports went from planned to armed in %d clicks", clicks); clicks >= 10 {
		t.Errorf("it took %d clicks, want fewer than 10", clicks)
	}

	anna.goTo("/console/")
	anna.press("Hold all (15)")
	anna.press("Hold 15 cutovers")
	k.waitFor(15, "held.by=ops-anna")
	anna.press("Resume all (15)")
	anna.press("Resume 15 cutovers")
	k.waitFor(0, "held.by!=")

	anna.goTo("/console/orders?view=today")
	anna.tick(`[value="o-13"]`)
	anna.tick(`[value="o-14"]`)
	anna.click("[data-action=reschedule]")
	later := hour.Add(5 * time.Hour)
	anna.fill("[name=at]", later.UTC().Add(-7*time.Hour).Format(formTime)) // in agentZone
	anna.press("Preview")
	anna.shots("batch-reschedule")
	anna.press("Reschedule 2 cutovers")
	k.waitFor(2, "phase=planned", "at="+later.UTC().Format(time.RFC3339))

	k.exceptionsComeFirst()
	k.switchNumber()
}

// widenFirstRow gives a batch preview a long customer name and the longest form of a time, which
// otherwise appears only at the hours when the two zones have different dates.
func (b *browser) widenFirstRow() {
	b.t.Helper()
	b.until("the preview has a row", `!!document.querySelector(".preview tbody tr")`)
	evaluate[string](b, `document.querySelector(".preview tbody th a").textContent = "Northwest Suburban Orthopedics and Sports Medicine of Naperville";
		document.querySelector(".preview tbody td:last-child").textContent = "Wed Dec 30, 10:00 PM MST (Thu 1:00 AM AST)"`)
}

// exceptionsComeFirst fills the desk to forty orders and puts an armed one in jeopardy.
func (k *desk) exceptionsComeFirst() {
	const submit = `{"event": "advanced", "to": "submitted"}`
	for i := 15; i < 40; i++ {
		switch {
		case i == 15:
			k.addOrder(i, signedLOA(), submit, `{"event": "exception_raised", "exception": {"kind": "rejected", "reason": "service address does not match the CSR"}}`)
		case i%4 == 0:
			k.addOrder(i, "scope: partial")
		case i%4 == 1:
			k.addOrder(i, signedLOA())
		case i%4 == 2:
			k.addOrder(i, signedLOA(), submit)
		default:
			k.addOrder(i, confirmed(time.Now().Truncate(time.Hour).AddDate(0, 0, i/4-1), customerZone))
		}
	}
	b := k.anna
	b.goTo("/console/orders/o-7/jeopardy")
	b.fill("[name=reason]", "pending order at the losing carrier")
	b.press("Record jeopardy")
	b.shots("order-jeopardy")
	for _, page := range [][2]string{{"today-forty", "/console/"}, {"orders-forty", "/console/orders?view=all"}} { // the next steps use the last one
		name, path := page[0], page[1]
		b.goTo(path)
		b.until("the exceptions lead "+path, `[...document.querySelectorAll(".work tbody .tag")].slice(0, 2).map((tag) => tag.textContent + " " + tag.className).join() === "Jeopardy tag bad,Rejected tag bad"`)
		b.judge(name)
	}
	b.until("only a long reason wraps", `[...document.querySelectorAll(".work tbody tr:not(.urgent)")].every((row) => row.offsetHeight < 45)`)
	b.click(".c-customer a")
	b.until("the queue is sorted by customer", `location.search.includes("sort=customer") && document.querySelector("tbody th").textContent === "Harbor Law Aurora"`)
	b.goTo("/console/orders?search=(312)+555-1071")
	b.until("a phone number finds its order", `[...document.querySelectorAll("tbody th a")].map((a) => a.title).join() === "o-7"`)
	for _, path := range []string{"/console/cutovers/o-7", "/console/numbers/+13125551070", "/console/find?q=Summit"} {
		b.goTo(path)
		b.until(path+" shows the jeopardy", `/pending order at the losing carrier/i.test(document.querySelector(".banner.bad, tbody tr").textContent)`)
	}
	b.shots("find-forty")
}

func (k *desk) switchNumber() {
	b := k.anna
	b.goTo("/console/numbers")
	b.judge("numbers")
	b.fill("[name=digits]", "0165")
	b.press("Filter")
	b.press("+1 202 555 0165")
	b.fill("[action*=switch] [name=reason]", "pilot")
	b.shots("number-switch")
	b.press("Review switch")
	b.press("Request approval of 1 cutover")
	k.bo.goTo("/console/orders?view=approval")
	k.bo.shows("Switch to SpeakOps")
	k.bo.click(`.work a[aria-label^="Approve"]`)
	k.bo.press("Approve and arm")
	b.reloadsUntil("/console/numbers/+12025550165", "Calls go to SpeakOps")
}

// history is an admin API with forty open orders and any number of settled ones. It counts the
// orders that it returns.
type history struct {
	admin.OrderDesk
	admin.CutoverReader
	admin.Fleet
	admin.Journal
	settled  int
	returned atomic.Int64
}

func (*history) Health() admin.Report                              { return admin.Report{} }
func (*history) Cutovers(context.Context) ([]admin.Cutover, error) { return nil, nil }
func (*history) Edges(context.Context) ([]admin.FleetEdge, error)  { return nil, nil }
func (*history) Chain(context.Context) (admin.Chain, error)        { return admin.Chain{Now: time.Now()}, nil }

func (*history) Entries(context.Context, string, int) ([]admin.JournalEntry, error) { return nil, nil }

// OrdersSince returns the settled orders only for a time more than a month ago.
func (h *history) OrdersSince(_ context.Context, since time.Time) (orders []admin.Order, _ error) {
	for i := range 40 {
		orders = append(orders, admin.Order{Order: fmt.Sprint("open-", i), PortingState: "draft", Next: &admin.Next{Command: "cutoverctl orders loa ID"}})
	}
	for i := 0; i < h.settled && time.Since(since) > 30*24*time.Hour; i++ {
		orders = append(orders, admin.Order{Order: fmt.Sprintf("o-%05d", i), CustomerAssignment: fmt.Sprintf("customer %05d", i), PortingState: "settled"})
	}
	h.returned.Add(int64(len(orders)))
	return orders, nil
}

// After its first page, the queue reads as many orders and renders as many elements with 30,000
// orders as with 300.
func TestQueueCostIsIndependentOfHistory(t *testing.T) {
	t.Parallel()
	cost := func(total int) (read, elements int64) {
		h, token := &history{settled: total - 40}, admin.NewToken()
		s, err := admin.Open(t.Context(), admin.Options{Address: "127.0.0.1:0", Tokens: []admin.Token{{Name: "anna", Role: admin.Operator, Hash: admin.Hash(token)}}},
			admin.Parts{Health: h, Resources: []admin.Resource{admin.OrdersBy(h), admin.CutoversOf(h), admin.FleetOf(h), admin.JournalOf(h)}})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := sipedge.MountConsole(s, sipedge.ConsoleOptions{Edge: "edge-1", At: func(_ string, by admin.Person) http.RoundTripper { return s.Inside().As(by) }}); err != nil {
			t.Fatal(err)
		}
		served := make(chan error, 1)
		go func() { served <- s.Serve(t.Context()) }()
		t.Cleanup(func() { <-served })

		b := (&demo{at: s.Addr().String()}).open(t, 1400)
		b.goTo("/console/orders") // the login returns here, not to the board, which polls
		b.fill("[name=token]", token)
		b.press("Log in")
		b.shows("Needs action")
		h.returned.Store(0)
		for query, first := range map[string]string{
			"view=action": "open-0", "view=all&sort=customer&page=5": "customer 00200", "view=finished&sort=-customer": fmt.Sprintf("customer %05d", h.settled-1), "search=o-00123": "customer 00123",
		} {
			b.goTo("/console/orders?" + query)
			if got := evaluate[string](b, `document.querySelector("tbody th").textContent`); got != first {
				t.Errorf("%s starts with %s, want %s", query, got, first)
			}
			elements += evaluate[int64](b, `document.querySelectorAll("*").length`)
		}
		if b.goTo("/console/orders"); !strings.Contains(strings.ReplaceAll(b.text(), ",", ""), fmt.Sprint(total)) {
			t.Errorf("the queue does not count %d orders:\n%s", total, b.text())
		}
		return h.returned.Load(), elements
	}
	fewRead, fewElements := cost(300)
	read, elements := cost(30_000)
	t.Logf("with 300 orders: %d read, %d elements; with 30,000: %d read, %d elements", fewRead, fewElements, read, elements)
	if read != fewRead || elements != fewElements {
		t.Error("the cost of the queue grows with the history")
	}
}
