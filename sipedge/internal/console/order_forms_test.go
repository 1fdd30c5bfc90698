package console

import (
	"cmp"
	"context"
	"encoding/json"
	"html"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/admin"
)

// stepper is an order desk that applies events with the real state machine.
type stepper struct {
	admin.OrderDesk
	desk *desk
	doc  order.Order
}

func (s *stepper) Tell(_ context.Context, _ admin.Person, _ string, event json.RawMessage) (admin.Order, error) {
	ev, err := order.DecodeEvent(event, time.LoadLocation)
	if err == nil {
		s.doc, _, err = s.doc.Step(ev, time.Now())
	}
	if err != nil {
		return admin.Order{}, invalid("%s", err)
	}
	return s.publish()
}

func (s *stepper) publish() (_ admin.Order, err error) {
	s.desk.mu.Lock()
	defer s.desk.mu.Unlock()
	o := &s.desk.order
	o.Cutover, o.PortingState, o.Exceptions = "", s.doc.PortingState.String(), nil
	for _, e := range s.doc.Exceptions {
		o.Exceptions = append(o.Exceptions, admin.OrderException{Kind: string(e.Kind), Reason: e.Reason})
	}
	o.Document, err = order.Encode(s.doc)
	return *o, err
}

// Each form is offered exactly while it can be used, and its event is one that the order accepts.
func TestEventForms(t *testing.T) {
	d := newDesk()
	s := &stepper{desk: d, doc: order.Order{ID: "o-7", Kind: order.PortIn, NumberType: routing.Local, Numbers: order.Numbers{12025550100, 12025550101}, Standing: order.Standing{PortingState: routing.Draft}}}
	if _, err := s.publish(); err != nil {
		t.Fatal(err)
	}
	d.OrderDesk = s
	open, tokens, _, _ := served(t, d)
	b := open()
	b.login(tokens["anna"])
	for _, step := range []struct {
		form, values, state, notOffered string
	}{
		{"advance", "to=validating", "validating", "submit"},
		{"loa", "signed=2020-02-20&signer=Ann", "validating", "foc"},
		{"account", "state=validated", "validating", "reject"},
		{"submit", "", "submitted", "clear"},
		{"reject", "reason=PIN&side=losing", "rejected", "uncancel"},
		{"submit", "", "submitted", "clear"},
		{"foc", "due=2090-03-03T10:00&until=2090-03-03T12:00&zone=America/Chicago", "foc_confirmed", "activated"},
		{"jeopardy", "reason=late&side=losing", "jeopardy", "snapback"},
		{"clear", "kind=jeopardy&side=losing&reason=fixed", "foc_confirmed", "cancelled"},
		{"cancel", "reason=moving", "cancel_pending", "uncancel"},
		{"uncancel", "", "foc_confirmed", "cancel"},
		{"activated", "numbers=202-555-0100", "foc_confirmed", "snapback"},
		{"conflict", "reason=disputed&side=losing", "conflict", "clear"},
		{"cancelled", "", "cancelled", "snapback"},
	} {
		path := "/console/orders/o-7/"
		if _, page, _ := b.get(path + step.form); !strings.Contains(page, `action="`+path+step.form+`"`) {
			t.Fatalf("%s is not offered in %s:\n%s", step.form, s.doc.PortingState, page)
		}
		if _, page, _ := b.get(path + step.notOffered); !strings.Contains(page, "is not available") {
			t.Errorf("%s is offered in %s", step.notOffered, s.doc.PortingState)
		}
		values, _ := url.ParseQuery(step.values)
		if code, page, _ := b.post(b.at, path+step.form, values); code != http.StatusOK || s.doc.PortingState.String() != step.state {
			t.Fatalf("%s: status %d, state %s, want %s:\n%s", step.form, code, s.doc.PortingState, step.state, page)
		}
	}
	if want := time.Date(2090, 3, 3, 16, 0, 0, 0, time.UTC); !s.doc.FOC.Due.UTC.Equal(want) || !slices.Equal(s.doc.Waiting, order.Numbers{12025550101}) {
		t.Errorf("FOC %s, waiting for %s", s.doc.FOC.Due, s.doc.Waiting)
	}
	// Rejected input is shown again with its error.
	code, page, _ := b.post(b.at, "/console/orders/o-7/foc", url.Values{"due": {"2026-03-08T02:30"}, "zone": {"America/Chicago"}})
	if code != http.StatusUnprocessableEntity || !strings.Contains(page, `role="alert"`) || !strings.Contains(page, `value="2026-03-08T02:30"`) {
		t.Errorf("a time that daylight saving skips: status %d\n%s", code, page)
	}
}

// batches blocks c-2 in a preview and fails c-3 when it runs.
type batches struct {
	admin.BatchDesk
	ran admin.Batch
}

func (*batches) PreviewBatch(_ context.Context, _ admin.Person, q admin.BatchQuery) (p admin.BatchPreview, _ error) {
	for _, id := range q.Cutovers {
		item := admin.PreviewItem{Proposal: admin.Proposal{Cutover: id, Digest: strings.Repeat("a", 64)}}
		if id == "c-2" {
			item.Hinders = []string{"it has not flipped"}
		}
		p.Items = append(p.Items, item)
	}
	return p, nil
}

func (b *batches) RunBatch(_ context.Context, _ admin.Person, in admin.Batch) (r admin.BatchReport, _ error) {
	b.ran = in
	for _, item := range in.Items {
		failed := map[string]admin.BatchResult{"c-3": {Cutover: "c-3", Status: "failed", Detail: "it has changed"}}
		r.Results = append(r.Results, cmp.Or(failed[item.Cutover], admin.BatchResult{Cutover: item.Cutover, Status: "ok", Done: "rolled back"}))
	}
	return r, nil
}

func TestBatchRunsWhatWasPreviewedAndReportsFailures(t *testing.T) {
	d, desk := newDesk(), &batches{}
	d.batches = desk
	open, tokens, _, _ := served(t, d)
	b := open()
	b.login(tokens["anna"])
	_, page, _ := b.post(b.at, "/console/batch/rollback", url.Values{"cutover": {"c-1", "c-2", "c-3"}})
	if !strings.Contains(page, "It has not flipped.") || !strings.Contains(page, "Roll back 2 cutovers") {
		t.Fatal(page)
	}
	form := url.Values{"reason": {"one-way audio"}}
	for _, m := range regexp.MustCompile(`name="item" value="([^"]+)"`).FindAllStringSubmatch(page, -1) {
		form.Add("item", html.UnescapeString(m[1]))
	}
	_, page, _ = b.post(b.at, "/console/batch/rollback/run", form)
	if ran := desk.ran; ran.Action != "rollback" || ran.Reason != "one-way audio" || len(ran.Items) != 2 || ran.Items[1].Cutover != "c-3" {
		t.Errorf("ran %+v", ran)
	}
	if !strings.Contains(page, "1 cutover rolled back. 1 cutover failed.") || !strings.Contains(page, "It has changed.") {
		t.Error(page)
	}
}
