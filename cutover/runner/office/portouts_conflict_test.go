package office

import (
	"errors"
	"testing"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/portout"
	"github.com/speakops/sipedge/sipedge/admin"
)

func TestDeliveryResultSurvivesAConcurrentWrite(t *testing.T) {
	for want, result := range map[string]error{"refused": nil, "open": &portout.NotTakenError{Carrier: "telnyx", Why: "the PIN is correct"}} {
		t.Run(want, func(t *testing.T) {
			h := newFixture(t)
			h.servesNumbers(&carrierAPI{fails: []error{errors.New("503"), result}})
			h.wanted("telnyx", "")
			h.until("the first reminder", func() bool { return len(h.pages()) == 1 })
			_, err := h.RefusePortOut(t.Context(), anna, "o-1", admin.RefusingPortOut{Reason: "pin_wrong"})
			h.must(err)
			outdated, err := h.db.portOuts.read(t.Context(), "o-1")
			h.must(err)
			_, err = h.db.portOuts.write(t.Context(), outdated, outdated.Value, ledger.Note{})
			h.must(err)

			h.must(h.portOuts.Deliver(t.Context(), docstore.System, outdated))
			o, err := h.Order(t.Context(), "o-1")
			if h.must(err); o.PortOut.State != want {
				t.Errorf("the request is %s, want %s", o.PortOut.State, want)
			}
		})
	}
}
