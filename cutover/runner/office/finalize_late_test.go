package office

import (
	"slices"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge/admin"
)

// An order may be there before the records of its numbers, whoever makes them and whenever: they
// follow it, so that its cutover can be armed.
func TestRecordsThatAreMadeAfterTheirOrder(t *testing.T) {
	h := newFixture(t)
	store := h.writes(time.Hour)
	theirs := h.follows("telnyx")
	h.goes(h.Run)
	o := ported("foc-date-confirmed", time.Now().Add(48*time.Hour).Truncate(time.Hour))
	o.Numbers = []carriersim.Number{{Number: "+13125550000"}, {Number: "+13125550001"}}
	theirs.Set(o)
	contradicts := func(p admin.Planned) bool {
		return slices.ContainsFunc(p.Lint.Findings, func(f admin.Finding) bool { return f.Name == "state_contradicts" || f.Name == "number_unknown" })
	}
	if p, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77"}); err != nil || !contradicts(p) {
		t.Fatalf("%+v %v", p, err)
	}
	_, err := store.Put(t.Context(), "", routing.Number{PublicNumber: 13125550000, NumberType: routing.Local, PortingState: routing.Draft, RoutingAuthority: routing.Legacy,
		CurrentServingProvider: "North Telecom", CustomerAssignment: "reference-9"}, feed.Any)
	h.must(err)
	h.until("the record to follow", func() bool {
		r, _ := h.table.Get(13125550000)
		return r.PortingState == routing.FOCConfirmed
	})
	if p, err := h.ImportOrder(t.Context(), anna, admin.OrderImport{From: "telnyx:77", AddNumbers: true}); err != nil || contradicts(p) {
		t.Errorf("%+v %v", p.Lint, err)
	}
}
