package console

import (
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// fleet is two edges in processes of their own, on a real Redis. Anna is logged in at the first
// and Bo, on a telephone, at the second.
type fleet struct {
	t        *testing.T
	labs     [2]*lab.Lab
	edges    [2]*lab.Edge
	first    *demo
	carrier  *carriersim.Carrier
	api      *client.Client // Anna's
	anna, bo *browser
	plan     string
}

const cutoverPage = "/console/cutovers/c-demo"

// The forms of the console are filled in and sent to real edges. Each step builds on the one before.
func TestTwoEdgesByTheirForms(t *testing.T) {
	t.Parallel()
	f := startFleet(t)
	f.approveAnEditedPlanAndArm()
	f.move()
	f.askAboutAnotherTime()
	f.override()
	f.followCallsOfTheOtherEdge()
	f.findAnUnknownCarrier()
	f.importAnOrder()
	f.answerPortOuts()
	guests := f.endLinks()
	f.loseAnEdge() // meanwhile the browsers of the guests ask again
	linksHaveEnded(guests)
	f.logOut()
}

func startFleet(t *testing.T) *fleet {
	t.Helper()
	l, d, file := portingLab(t)
	f := &fleet{t: t, carrier: carriersim.New("telnyx", "secret")}
	carrier := httptest.NewServer(f.carrier)
	t.Cleanup(carrier.Close)
	l.Edit("\nlimits:\n", fmt.Sprintf("\ncarriers: { poll: 1h, accounts: [ { name: telnyx, url: \"%s/v2\", token: secret } ] }\nlimits:\n", carrier.URL))
	l.Edit("127.0.0.0/8", "127.0.0.1")
	f.labs = [2]*lab.Lab{l, l.Beside()}
	f.labs[1].Edit("id: lab-1", "id: lab-2")
	f.edges = [2]*lab.Edge{l.Serve("edge-1"), f.labs[1].Serve("edge-2")}
	f.first = d
	second := &demo{at: fmt.Sprintf("127.0.0.1:%d", f.labs[1].Port("8080"))}
	plan, err := os.ReadFile(file)
	f.must(plan, err)
	f.plan = string(plan)
	f.api, err = client.New(client.Options{Edge: "http://" + d.at, Token: d.tokens["ops-anna"], Within: patience})
	f.must(f.api, err)
	t.Cleanup(f.api.Close)
	f.anna, f.bo = d.open(t, 1400), second.open(t, 380)
	for who, b := range map[string]*browser{"ops-anna": f.anna, "ops-bo": f.bo} {
		b.login(d.tokens[who])
		b.shows("No cutovers today.")
	}
	lab.Until(t, patience, "both edges to be members", func() bool {
		all, err := f.api.Edges(t.Context())
		return err == nil && len(all) == 2 && all[0].Member && all[0].Ready && all[1].Member && all[1].Ready
	})
	return f
}

func (f *fleet) must(_ any, err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

// fill sets a field of a form, and unfolds the form. A checkbox is ticked.
func (b *browser) fill(selector, value string) {
	b.t.Helper()
	b.clicks++
	b.until("there is "+selector, fmt.Sprintf(`(() => { const e = document.querySelector(%q); e.closest("details")?.setAttribute("open", ""); e.value = %q; return e.checked = true })()`, "main "+selector, value))
}

func (f *fleet) approveAnEditedPlanAndArm() {
	anna, bo := f.anna, f.bo
	f.must(f.api.Plan(f.t.Context(), admin.PlanFile{Text: f.plan}))
	anna.goTo(cutoverPage)
	anna.shows("Not armed yet.")
	anna.judge("cutover-planned")
	anna.press("Accept warnings")
	anna.fill("[name=reason]", "a laboratory")
	anna.judge("acknowledge")
	anna.press("Accept warnings")
	anna.shows("Warnings accepted.")
	f.must(f.api.Rehearse(f.t.Context(), "c-demo"))
	bo.goTo(cutoverPage + "/approve")
	bo.press("Approve")
	bo.shows("Approved.")

	f.must(f.api.Plan(f.t.Context(), admin.PlanFile{Text: strings.Replace(f.plan, "within: 4h", "within: 5h", 1)}))
	anna.goTo(cutoverPage + "/rehearse")
	anna.shows("is no longer valid")
	anna.judge("rehearse")
	anna.goTo(cutoverPage)
	anna.press("Rehearse") // one click
	anna.shows("The rehearsal passed")
	bo.goTo(cutoverPage + "/approve")
	bo.shows("Changed since ops-bo approved it")
	bo.judge("approve")
	bo.press("Approve")
	bo.shows("Approved.")

	anna.goTo(cutoverPage + "/arm")
	anna.shows("Arm 10 numbers")
	anna.judge("arm")
	anna.press("Arm 10 numbers")
	anna.shows("Ready to flip.")
}

// formTime is how a browser sends a day and a time.
const formTime = "2006-01-02T15:04"

func (f *fleet) move() {
	to := time.Now().UTC().Add(time.Hour).Truncate(time.Minute)
	f.anna.press("Move…")
	f.anna.fill("[type=datetime-local]", to.Format(formTime))
	f.anna.press("Preview")
	f.anna.press("Move the flip of 10 numbers")
	f.anna.until("the countdown has the new time", fmt.Sprintf(`document.querySelector(".countdown").dataset.flip === "%d"`, to.UnixMilli()))
	f.anna.until("Bo is not said to have approved the new time", `!document.querySelector("#agreed").innerText.includes("approved moving")`)
}

func (f *fleet) askAboutAnotherTime() {
	f.anna.goTo("/console/numbers/+12025550160")
	f.anna.shows("Calls go to northern")
	f.anna.fill("[name=at]", time.Now().UTC().Add(2*time.Hour).Format(formTime))
	f.anna.press("Check routing")
	f.anna.shows(", calls go to SpeakOps")
}

func (f *fleet) override() {
	b := f.anna
	const page = "/console/numbers/+12025550161"
	b.goTo(page)
	b.fill(`form:not([action]) [name=to]`, "block")
	b.fill("form:not([action]) [name=reason]", "fraud")
	b.press("Override for one hour")
	b.shows("Blocked for one hour.")
	b.reloadsUntil(page, "by ops-anna: fraud")
	b.reloadsUntil(page, "are rejected: ") // now, or from an instant that is seconds away
	b.press("End override")
	b.shows("Override ended.")
	b.reloadsUntil(page, "Override for one hour")
}

// call sends an INVITE to the second edge from an address of this host.
func (f *fleet) call(from, number string) (*lab.Peer, string) {
	caller, id := f.labs[1].Peer("udp", from, 0), lab.Serial()
	caller.Send(caller.Request("INVITE", number, id, ""))
	return caller, id
}

func (f *fleet) followCallsOfTheOtherEdge() {
	b := f.anna
	lab.NewGateway(f.t, f.labs[0].GatewayPort("legacy-a"), func(request string) string {
		if !strings.HasPrefix(request, "INVITE") {
			return ""
		}
		return lab.Echo(request, "500 Server Internal Error")
	})
	b.goTo("/console/calls")
	b.fill("[name=number]", "+1 202 555 0163") // as the console writes numbers
	b.press("Filter")
	b.until("the filter is set", `document.querySelector("main").dataset.live.includes("0163")`)
	for _, number := range []string{"+12025550162", "+12025550163"} {
		caller, id := f.call("127.0.0.1", number)
		_, answer := caller.Final(id, patience)
		caller.Send(caller.Ack(answer))
	}
	b.until("the call comes by the stream", `document.querySelector(".calls").innerText.includes("+1 202 555 0163")`)
	if text := b.text(); strings.Contains(text, "555 0162") || !strings.Contains(text, "lab-2") {
		f.t.Errorf("want only the call to 0163, at lab-2:\n%s", text)
	}
	b.goTo(evaluate[string](b, `document.querySelector(".calls td a").getAttribute("href")`))
	var file string
	b.until("the ladder offers a pcap", `!!document.querySelector("a[href*=pcap]")`)
	lab.Until(f.t, patience, "the other edge to send the pcap", func() bool {
		file = evaluate[string](b, `fetch(document.querySelector("a[href*=pcap]").href).then((r) => r.ok ? r.text() : "")`)
		return file != ""
	})
	b.expected("status of 50") // a busy edge was asked again
	if !strings.HasPrefix(file, "\n\r\r\n") || !strings.Contains(file, "INVITE sip:+12025550163") {
		f.t.Errorf("no pcapng of this call: %.300q", file)
	}
	b.goTo(cutoverPage)
	b.shows("Calls to review")
	b.judge("cutover-failed-calls")
}

// reloadsUntil loads a page that has no stream until it has a text, folded or not.
func (b *browser) reloadsUntil(path, text string) {
	b.t.Helper()
	lab.Until(b.t, patience, path+" to show "+text, func() bool {
		b.goTo(path)
		return strings.Contains(evaluate[string](b, "document.body.textContent"), text)
	})
}

func (f *fleet) findAnUnknownCarrier() {
	f.call("127.0.0.77", "+12025550160")
	f.anna.reloadsUntil("/console/edges", `sources: [ "127.0.0.77" ]`)
	line := evaluate[string](f.anna, `document.querySelector("td pre").textContent`)
	f.labs[1].Edit("\ntrunks:\n", "\ntrunks:\n  "+line+"\n")
	f.edges[1].Reload()
	carrier := f.labs[1].Peer("udp", "127.0.0.77", 0)
	lab.Until(f.t, patience, "the line to let the carrier in", func() bool {
		id := lab.Serial()
		carrier.Send(carrier.Request("OPTIONS", "", id, ""))
		carrier.Final(id, 100*time.Millisecond)
		return len(carrier.Heard("SIP/2.0 200")) > 0
	})
}

func (f *fleet) importAnOrder() {
	f.carrier.Set(carriersim.Order{ID: "f1486bae", Status: "submitted", Losing: "North Telecom", Customer: "acme", Updated: time.Now(),
		Numbers: []carriersim.Number{{Number: "+12025550170", Status: "Pending"}}})
	b := f.anna
	b.goTo("/console/orders")
	b.press("Import from carrier")
	b.shots("import-form")
	for name, value := range map[string]string{"carrier": "telnyx", "number": "f1486bae", "order": "o-acme", "add": "true"} {
		b.fill("[name="+name+"]", value)
	}
	b.press("Preview")
	b.shows("nothing is saved yet")
	b.judge("import")
	b.press("Import order")
	b.shows("Order imported.")
	f.must(f.api.AddOrderDetails(f.t.Context(), "o-acme", order.Details{
		Contact:   &order.Contact{Name: "Ann Lee", Address: "ann@example.com"},
		Comments:  []order.Comment{{Text: "The port desk wants a newer bill."}},
		Documents: []order.Link{{Name: "loa", URL: "https://files.example/loa", SHA256: strings.Repeat("a1", 32)}},
		Services:  []order.Service{{Service: "e911", State: "failed", Detail: "no such street"}},
	}))
	b.goTo("/console/orders/o-acme")
	for _, text := range []string{"telnyx f1486bae", "wants a newer bill", "no such street"} {
		b.shows(text)
	}
	b.judge("order-details")
}

func (f *fleet) answerPortOuts() {
	for id, number := range map[string]string{"o-stay": "+12025550180", "o-go": "+12025550181"} {
		f.must(f.api.SetNumber(f.t.Context(), number, admin.NumberChange{Fields: map[string]string{
			"number_type": "local", "porting_state": "settled", "routing_authority": "speakops", "current_serving_provider": "speakops", "customer_assignment": "initech"}}, 0))
		f.anna.reloadsUntil("/console/numbers/"+number, "initech")
		f.must(f.api.AskPortOut(f.t.Context(), id, admin.PortOutRequest{Carrier: "southern", Numbers: []string{number}, GainingProvider: "western", Until: time.Now().Add(24 * time.Hour).UTC().Format(time.RFC3339)}))
	}
	answer := func(b *browser, id, action, button, want string) {
		b.goTo("/console/orders/" + id)
		b.fill("[action$="+action+"] [name=told]", "true")
		if action == "refuse" {
			b.judge("port-out")
		}
		b.press(button)
		b.until("the answer is taken", `!!document.querySelector(".banner.told")`)
		o, err := f.api.Order(f.t.Context(), id)
		if err != nil || o.PortOut.State != want {
			f.t.Fatalf("%s: %+v, %v; want %s", action, o.PortOut, err, want)
		}
	}
	answer(f.anna, "o-stay", "refuse", "Reject port-out", "refused")
	answer(f.anna, "o-go", "release", "Release numbers", "proposed")
	answer(f.bo, "o-go", "release", "Release numbers", "released")
}

// endLinks has two links open at the first edge. One is withdrawn at the second, and one expires.
func (f *fleet) endLinks() [2]*browser {
	ctx := f.t.Context()
	guests := [2]*browser{f.first.open(f.t, 380), f.first.open(f.t, 380)}
	var links [2]admin.ViewLink
	for i := range links {
		var err error
		links[i], err = f.api.MakeLink(ctx, "c-demo", 1)
		f.must(links[i], err)
	}
	for i, guest := range guests {
		guest.reloadsUntil("/console/look/"+links[i].Secret, "globex")
		evaluate[int64](guest, "window.loaded = news")
	}
	for _, guest := range guests {
		guest.until("the stream is open", "news > window.loaded")
	}
	f.bo.goTo(cutoverPage)
	f.bo.until("there is Revoke", fmt.Sprintf(`!document.querySelector('[value=%q] ~ button').click()`, links[0].ID))
	f.bo.shows("Link revoked.")
	f.bo.goTo("/console/orders") // a page without a stream: this edge is about to die

	// A link lasts an hour at least, so its end is brought forward in the store.
	rdb := f.labs[0].Redis.Client()
	defer rdb.Close()
	expired, err := json.Marshal(admin.ViewLink{ID: links[1].ID, Cutover: "c-demo", Until: time.Now()})
	f.must(expired, err)
	f.must(rdb.HSet(ctx, "lab:records:links", admin.Hash(links[1].Secret), expired).Result())
	return guests
}

func linksHaveEnded(guests [2]*browser) {
	for _, guest := range guests {
		guest.shows("This link has expired or was revoked.")
	}
	guests[1].judge("look-ended")
	for _, guest := range guests {
		guest.expected("403")
	}
}

func (f *fleet) loseAnEdge() {
	f.anna.goTo(cutoverPage)
	f.anna.shows("All edges are in sync.")
	f.edges[1].Kill()
	killed := time.Now()
	f.anna.shows("lab-2 is behind:")
	f.anna.shows("Not safe to flip.")
	f.anna.shows("1 edge is not ready.")
	f.t.Logf("the page said so %d ms after the edge died", time.Since(killed).Milliseconds())
	f.anna.shots("cutover-edge-away")
}

func (f *fleet) logOut() {
	f.anna.goTo("/console/orders")
	evaluate[bool](f.anna, `!document.querySelector("header [action$=logout] button").click()`)
	f.anna.shows("Log in to lab-1")
	f.anna.goTo(cutoverPage)
	f.anna.shows("Log in to lab-1")
}
