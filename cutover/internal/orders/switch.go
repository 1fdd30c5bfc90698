package orders

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Switch is a request to move numbers to a side without a port.
type Switch struct {
	Numbers  order.Numbers
	Customer routing.CustomerID // adds all of this customer's numbers
	To       routing.RoutingAuthority
	At       order.Wall // zero: as soon as it is armed
	Reason   string
}

// DraftSwitch returns the order and the plan of a switch, to be passed to Submit, and how many
// numbers it leaves out because they are on that side already. Repeating a switch that is not
// armed yet returns the same ID.
func (s *Service) DraftSwitch(ctx context.Context, sw Switch, inCutover func(routing.PublicNumber) (cutover.ID, bool)) (file order.File, skipped int, err error) {
	numbers := sw.Numbers
	if sw.Customer != "" {
		for _, r := range customerRecords(s.table, sw.Customer) {
			numbers = append(slices.Clip(numbers), r.PublicNumber)
		}
		if len(numbers) == len(sw.Numbers) {
			return file, 0, Errorf(Invalid, "no number is assigned to customer %.80q", sw.Customer)
		}
	}
	numbers = order.Sorted(numbers)
	requested, customers := len(numbers), map[routing.CustomerID]bool{}
	numbers = slices.DeleteFunc(numbers, func(n routing.PublicNumber) bool {
		r, ok := s.table.Get(n)
		customers[r.CustomerAssignment] = true
		_, live := inCutover(n) // then the timeline overrules the record, and lint names the cutover
		return ok && r.RoutingAuthority == sw.To && !live
	})
	if len(numbers) == 0 {
		return file, requested, Errorf(Refused, "nothing to move: %s already serves these numbers", sw.To)
	}
	if r, _ := s.table.Get(numbers[0]); len(customers) == 1 {
		sw.Customer = r.CustomerAssignment
	}
	id, err := s.switchID(ctx, numbers, sw.To)
	if err != nil {
		return file, 0, err
	}
	o, p := order.NewSwitch(id, numbers, sw.To, sw.Customer, sw.Reason)
	p, err = p.Schedule(&o, sw.At, s.now(), time.LoadLocation)
	return order.File{Order: &o, Cutover: &p}, requested - len(numbers), err
}

// switchID returns the first ID for these numbers and side that was never armed.
func (s *Service) switchID(ctx context.Context, numbers order.Numbers, to routing.RoutingAuthority) (order.ID, error) {
	for attempt := 0; ; attempt++ {
		id := fmt.Sprintf("sw-%.4x", sha256.Sum256(fmt.Append(nil, numbers, to, s.now().Format(time.DateOnly), attempt)))
		o, err := s.orders.Get(ctx, id)
		v := &o.Value
		if err != nil || !o.Exists() || v.Order.Kind == order.Switch && v.Order.Live == nil && len(v.Armed) == 0 && slices.Equal(v.Order.Numbers, numbers) {
			return order.ID(id), err
		}
	}
}
