package demo

import (
	"bytes"
	"context"
	"encoding/csv"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/routing/feed"
)

// Numbers that simply answer, to dial first.
const (
	AnsweredByLegacy   = "+12025550100"
	AnsweredBySpeakOps = "+12025550120"
)

// Names of the demo gateways; the first two share the legacy route.
const (
	LegacyA   = "legacy-a"
	LegacyB   = "legacy-b"
	SpeakOpsA = "speakops-a"
)

// Number is one demo number, in the words of the store, and what happens to
// those who dial it.
type Number struct {
	PublicNumber, NumberType                  string
	PortingState, RoutingAuthority            string
	CurrentServingProvider, UnderlyingCarrier string
	CustomerAssignment                        string
	Override, OverrideReason                  string
	LegacyRoute, LegacyDestination            string
	Manners                                   map[string]Manner // by gateway; Answers where nothing is said
	Happens                                   string            // one line for people
}

// Manner is how a gateway treats a call.
type Manner uint8

// The manners.
const (
	Answers Manner = iota // rings, then answers and plays its tone
	Busy                  // 486
	Rings                 // until someone gives up
	Fails                 // 500, and the next gateway is tried
)

// Numbers are the demo numbers. They are of the ranges set aside for fiction.
func Numbers() []Number {
	legacy := Number{NumberType: "local", PortingState: "draft", RoutingAuthority: "legacy", CurrentServingProvider: "northern", UnderlyingCarrier: "northern-lec"}
	ours := Number{NumberType: "local", PortingState: "settled", RoutingAuthority: "speakops", CurrentServingProvider: "speakops", UnderlyingCarrier: "southern-lec", CustomerAssignment: "acme"}
	with := func(n Number, number, happens string, change func(*Number)) Number {
		n.PublicNumber, n.Happens = number, happens
		if change != nil {
			change(&n)
		}
		return n
	}
	return []Number{
		with(legacy, AnsweredByLegacy, "legacy answers (low tone)", nil),
		with(legacy, "+12025550101", "legacy, via a shadow number", func(n *Number) { n.LegacyRoute, n.LegacyDestination = "legacy-pstn", "+12025550177" }),
		with(legacy, "+12025550102", "legacy answers (port pending)", func(n *Number) { n.PortingState, n.CustomerAssignment = "armed", "acme" }),
		with(ours, AnsweredBySpeakOps, "SpeakOps answers (3 notes)", nil),
		with(ours, "+12025550121", "SpeakOps answers", func(n *Number) { n.PortingState = "ported" }),
		with(ours, "+18005550123", "toll-free: SpeakOps answers", func(n *Number) { n.NumberType, n.UnderlyingCarrier = "toll_free", "" }),
		with(legacy, "+12025550140", "busy: 486", func(n *Number) { n.Manners = map[string]Manner{LegacyA: Busy, LegacyB: Busy} }),
		with(ours, "+12025550141", "no answer: 480 after 20 s", func(n *Number) { n.Manners = map[string]Manner{SpeakOpsA: Rings} }),
		with(legacy, "+12025550142", "fails over to legacy-b", func(n *Number) { n.Manners = map[string]Manner{LegacyA: Fails} }),
		with(legacy, "+12025550150", "blocked by an override: 603", func(n *Number) { n.Override, n.OverrideReason = "block", "fraud reported on this number" }),
		with(legacy, "+12025550151", "forced to SpeakOps (override)", func(n *Number) { n.Override, n.OverrideReason = "force_speakops", "legacy trunk is down" }),
		with(legacy, "+12025550130", "port canceled: 404", func(n *Number) { n.PortingState, n.RoutingAuthority = "cancelled", "none" }),
	}
}

// Cutting are the numbers of the demo's port order: they change hands while a
// newcomer watches.
func Cutting() []Number {
	all := make([]Number, 10)
	for i := range all {
		all[i] = Number{
			PublicNumber: fmt.Sprintf("+1202555%04d", 160+i), NumberType: "local", PortingState: "foc_confirmed", RoutingAuthority: "legacy",
			CurrentServingProvider: "northern", UnderlyingCarrier: "northern-lec", CustomerAssignment: "globex", Happens: "flips with the demo order",
		}
	}
	return all
}

// MannerOf is how a gateway treats calls to what was dialled.
func MannerOf(numbers []Number) func(gateway, dialled string) Manner {
	manners := make(map[string]map[string]Manner, len(numbers))
	for _, n := range numbers {
		manners[n.PublicNumber] = n.Manners
	}
	return func(gateway, dialled string) Manner { return manners[dialled][gateway] }
}

// overridesLast is for how long the demo overrides are in force.
const overridesLast = 30 * 24 * time.Hour

// Fill writes the numbers below prefix, the way an operator would: as CSV,
// checked row by row and imported.
func Fill(ctx context.Context, rdb redis.UniversalClient, prefix string, numbers []Number, now time.Time) error {
	store, err := feed.NewStore(rdb, prefix, feed.StoreOptions{})
	if err != nil {
		return err
	}
	rows, err := feed.ReadRows(bytes.NewReader(table(numbers, now)), "demo numbers")
	if err != nil {
		return err
	}
	sum, err := store.Import(ctx, rows, feed.ImportOptions{})
	if err != nil {
		return err
	}
	if len(sum.Refused) > 0 {
		return fmt.Errorf("demo numbers:%d: %w", sum.Refused[0].Line, sum.Refused[0].Err)
	}
	return nil
}

func table(numbers []Number, now time.Time) []byte {
	var b bytes.Buffer
	w := csv.NewWriter(&b)
	// A csv.Writer keeps its first error, and a bytes.Buffer has none.
	_ = w.Write([]string{"public_number", "number_type", "porting_state", "routing_authority", "current_serving_provider", "underlying_carrier",
		"customer_assignment", "override", "override_from", "override_until", "override_reason", "override_author", "legacy_route", "legacy_destination"})
	for _, n := range numbers {
		from, until, author := "", "", ""
		if n.Override != "" {
			// From a moment ago: one that began right now would hold the first calls
			// until the clock is certain that it has.
			from = now.Add(-time.Minute).UTC().Format(time.RFC3339)
			until, author = now.Add(overridesLast).UTC().Format(time.RFC3339), "sipedge dev"
		}
		_ = w.Write([]string{n.PublicNumber, n.NumberType, n.PortingState, n.RoutingAuthority, n.CurrentServingProvider, n.UnderlyingCarrier,
			n.CustomerAssignment, n.Override, from, until, n.OverrideReason, author, n.LegacyRoute, n.LegacyDestination})
	}
	w.Flush()
	return b.Bytes()
}
