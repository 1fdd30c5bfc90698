package orders

import (
	"encoding/json"
	"maps"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Order is a stored port order.
type Order = docstore.Doc[OrderData]

// Plan is a stored cutover plan.
type Plan = docstore.Doc[PlanData]

// OrderData is a port order with the service's bookkeeping.
type OrderData struct {
	Order order.Order `json:"-"`
	// Owed lists the paths of porting states that the order has taken and its number records have
	// not, oldest first.
	Owed [][]routing.PortingState `json:"owed"`
	// Removed lists numbers that left the order and whose records do not show that yet.
	Removed order.Numbers `json:"left,omitempty"`
	// Armed and RolledBack hold when each cutover was last armed and last rolled back. Approvals
	// given before then are used up.
	Armed      map[cutover.ID]time.Time `json:"armed,omitempty"`
	RolledBack map[cutover.ID]time.Time `json:"rolled_back,omitempty"`
	Requests   []Request                `json:"asked,omitempty"`
	// Hold is the last request to hold the live cutover. It has no effect while the timeline
	// still has the flip.
	Hold *Hold `json:"hold,omitempty"`
}

// Hold postpones the flip of an armed cutover.
type Hold struct {
	By     string    `json:"by"`
	Reason string    `json:"reason,omitempty"`
	At     time.Time `json:"at"`
	Flip   time.Time `json:"flip,omitzero"` // the step that it takes off the timeline, if there is one
}

// Request is an open request to change a cutover's timeline. It is stored before the revision is
// proposed and removed by the write that records the outcome, so that another edge can finish it
// after a crash.
type Request struct {
	Cutover  cutover.ID         `json:"cutover"`
	Action   order.Action       `json:"action"`
	Revision cutover.RevisionID `json:"revision"` // carries it out; may carry others too
	Who      string             `json:"who"`
	At       time.Time          `json:"at"` // store time
}

// PlanData is a cutover plan and how its cutover ended.
type PlanData struct {
	Plan  order.Plan
	Ended string // "cancelled", "settled", or empty
}

// Finished reports that the order is closed and that no work on it remains.
func (v *OrderData) Finished() bool {
	return Closed(&v.Order) && len(v.Owed)+len(v.Removed)+len(v.Requests) == 0
}

// Closed reports that an order is in a final state and has no live cutover.
func Closed(o *order.Order) bool {
	if o.Kind == order.Switch {
		return o.Live == nil
	}
	switch o.PortingState {
	case routing.Settled, routing.Cancelled, routing.PortedOut, routing.SnappedBack:
		return o.Live == nil
	}
	return false
}

// Holder returns the port order among open, other than except, that is not closed and contains n.
func Holder(open []Order, except order.ID, n routing.PublicNumber) (order.ID, bool) {
	for i := range open {
		if o := &open[i].Value.Order; o.ID != except && o.Kind != order.Switch && !Closed(o) && o.Numbers.Has(n) {
			return o.ID, true
		}
	}
	return "", false
}

// consumeApprovals notes that an arming or a rollback took effect, which uses up every earlier
// approval. now must not precede any clock that dated an approval. live is the state before ev.
func (v *OrderData) consumeApprovals(ev order.Event, live *order.Live, now time.Time) {
	if live == nil {
		return
	}
	with := func(shared map[cutover.ID]time.Time, at time.Time) map[cutover.ID]time.Time {
		next := map[cutover.ID]time.Time{}
		maps.Copy(next, shared)
		next[live.Cutover] = at.UTC()
		return next
	}
	switch ev := ev.(type) {
	case order.ArmCommitted, order.CutoverCancelled, order.CutoverFlipped:
		if live.Phase == order.Arming || live.Phase == order.Cancelling { // otherwise a move or a repeat
			v.Armed = with(v.Armed, now)
		}
	case order.CutoverRolledBack:
		v.RolledBack = with(v.RolledBack, ev.At)
	}
}

// bookkeeping is OrderData without its JSON methods.
type bookkeeping OrderData

type orderJSON struct {
	Order json.RawMessage `json:"order"`
	*bookkeeping
}

// MarshalJSON encodes the order with package order.
func (v OrderData) MarshalJSON() ([]byte, error) {
	body, err := order.Encode(v.Order)
	if err != nil {
		return nil, err
	}
	return json.Marshal(orderJSON{body, (*bookkeeping)(&v)})
}

// UnmarshalJSON validates the order, so that an error shows when it is read and not when it flips.
func (v *OrderData) UnmarshalJSON(text []byte) error {
	raw := orderJSON{bookkeeping: (*bookkeeping)(v)}
	err := json.Unmarshal(text, &raw)
	if err == nil {
		v.Order, err = order.DecodeOrder(raw.Order, nil)
	}
	return err
}

type planJSON struct {
	Plan  json.RawMessage `json:"plan"`
	Ended string          `json:"ended"`
}

// MarshalJSON encodes the plan with package order.
func (p PlanData) MarshalJSON() ([]byte, error) {
	body, err := order.Encode(p.Plan)
	if err != nil {
		return nil, err
	}
	return json.Marshal(planJSON{body, p.Ended})
}

// UnmarshalJSON validates the plan.
func (p *PlanData) UnmarshalJSON(text []byte) error {
	var raw planJSON
	err := json.Unmarshal(text, &raw)
	if err == nil {
		p.Ended = raw.Ended
		p.Plan, err = order.DecodePlan(raw.Plan, nil)
	}
	return err
}
