package watch

import (
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
)

// How often the fleet calls the new side to test it, and each edge once one of them suspects
// it. A call that fails takes up to ten seconds, and the next one does not wait for it.
const (
	calm = 10 * time.Second
	soon = 2 * time.Second
)

// Due says whether an edge places a test call now. last is when it placed its last one. The
// edges take turns until one of them suspects the side; from then on each calls every two seconds.
func Due(now, last time.Time, self cutover.MemberID, members []cutover.MemberID, edges []Edge) bool {
	if now.Sub(last) < soon {
		return false
	}
	return suspects(now, edges) || isTurn(now, last, calm, self, members)
}

// suspects says whether any edge suspects the new side.
func suspects(now time.Time, edges []Edge) bool {
	return slices.ContainsFunc(edges, func(e Edge) bool { return e.Evidence >= suspected && now.Sub(e.At) < lately })
}

// DueByCarrier says whether an edge places a test call by a carrier now, of which the fleet
// places one in every span of time. The edges that can take turns, and wait for one another: two
// calls of one caller to one number cannot be told apart. While one of them suspects the
// new side there are none: an automatic rollback rests on no call coming to the number while the
// old side is tested.
func DueByCarrier(now, last time.Time, every time.Duration, self cutover.MemberID, members []cutover.MemberID, edges []Edge) bool {
	can := slices.DeleteFunc(slices.Clone(members), func(m cutover.MemberID) bool {
		return m != self && !slices.ContainsFunc(edges, func(e Edge) bool {
			return e.Name == m && e.Carrier != nil && e.Carrier.Name != "" && now.Sub(e.At) < lately
		})
	})
	underway := slices.ContainsFunc(edges, func(e Edge) bool { return e.Carrier != nil && e.Carrier.Call != nil && now.Sub(e.At) < lately })
	return !underway && !suspects(now, edges) && isTurn(now, last, every, self, can)
}

// isTurn gives every span of time to one of the members, for one call.
func isTurn(now, last time.Time, span time.Duration, self cutover.MemberID, members []cutover.MemberID) bool {
	turn := now.Unix() / int64(span/time.Second)
	if last.Unix()/int64(span/time.Second) == turn {
		return false
	}
	if !slices.IsSorted(members) {
		members = slices.Sorted(slices.Values(members))
	}
	return len(members) > 0 && members[turn%int64(len(members))] == self
}
