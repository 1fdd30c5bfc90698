package monitor

import (
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/internal/orders"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

// Whoever is paged reads which order the number is in, or nearly in, and what to do.
func TestWhatIsSaidOfUnplannedPorts(t *testing.T) {
	one := func(id order.ID, state routing.PortingState, numbers ...routing.PublicNumber) orders.Order {
		return orders.Order{ID: string(id), Value: orders.OrderData{Order: order.Order{ID: id, Numbers: numbers, Standing: order.Standing{PortingState: state}}}}
	}
	all := []orders.Order{
		one("o-old", routing.Settled, 12025550001),
		one("o-dropped", routing.Cancelled, 12025550002, 12025550003),
		one("o-again", routing.Submitted, 12025550002),
		one("o-7", routing.FOCConfirmed, 12025550100),
	}
	plans := []orders.Plan{
		{Value: orders.PlanData{Plan: order.Plan{ID: "c-back", Order: "o-7", Purpose: order.Return}}},
		{Value: orders.PlanData{Plan: order.Plan{ID: "c-7", Order: "o-7", Purpose: order.Arrive}}},
	}
	for _, c := range []struct {
		n     routing.PublicNumber
		known bool
		of    order.ID
		says  string
	}{
		{12025550100, true, "o-7", "cutover c-7 of order o-7 is not armed"},
		{12025550002, true, "o-again", "order o-again has no cutover"},
		{12025550003, true, "o-dropped", "order o-dropped was canceled"},
		{12025550190, false, "", "Order o-7 contains +12025550100, which differs from this number by one digit"},
		{12025551999, false, "", "sipedge numbers import FILE"},
		{12025551999, true, "", "the number is not in any order"},
		{12025550001, true, "", "the number is not in any order"},
	} {
		of, says := explainUnplanned(c.n, c.known, []string{"a.example", "b.example"}, all, plans)
		if of != c.of || !strings.Contains(says, c.says) || !strings.HasPrefix(says, "calls to "+c.n.String()+" are arriving from a.example and b.example") {
			t.Errorf("%s: %q, %s", c.n, of, says)
		}
	}
}

// Numbers that come in a steady stream page people as seldom on later days as on the first.
func TestAStreamOfUnplannedPortsPagesABoundedNumberOfTimesADay(t *testing.T) {
	var d alertLog
	var pages, rest []time.Time
	begin := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	for minute := range 3 * 24 * 60 {
		now := begin.Add(time.Duration(minute) * time.Minute)
		next, more := d.add(routing.PublicNumber(13035550000+minute).String(), now)
		if next == nil {
			continue
		}
		d, pages = *next, append(pages, now)
		if more {
			rest = append(rest, now)
		}
		if last := len(pages) - 1; last > MaxDailyAlerts && now.Sub(pages[last-MaxDailyAlerts-1]) < 24*time.Hour {
			t.Fatalf("%d pages within a day, the last at %s", MaxDailyAlerts+2, now)
		}
	}
	if len(pages) != 3*(MaxDailyAlerts+1) || len(rest) != 3 {
		t.Errorf("%d pages in three days, %d of them tell of more numbers", len(pages), len(rest))
	}
}

func TestAlertsResumeOnTheNextDayButNotForTheSameNumber(t *testing.T) {
	log, now := &alertLog{}, time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	for i := range routing.PublicNumber(MaxDailyAlerts + 1) {
		log, _ = log.add((13035550000 + i).String(), now)
	}
	if next, more := log.add("+13035559999", now.Add(25*time.Hour)); next == nil || more {
		t.Error("no alert on the next day")
	}
	if next, _ := log.add("+13035550000", now.Add(25*time.Hour)); next != nil {
		t.Error("the same number raises two alerts")
	}
}
