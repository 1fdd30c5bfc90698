package emergency

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

// Switch routes numbers to one side until a time. It is immutable.
type Switch struct {
	ID string `json:"id"`
	// To is routing.AuthorityNone for a switch that ends earlier ones.
	To       routing.RoutingAuthority `json:"to"`
	Cutovers []cutover.ID             `json:"cutovers,omitempty"`
	Named    []routing.PublicNumber   `json:"named,omitempty"` // the numbers that were given directly
	Numbers  []routing.PublicNumber   `json:"numbers"`         // all that it switches, sorted
	At       time.Time                `json:"at"`
	Until    time.Time                `json:"until"`
	By       string                   `json:"by"`
	Reason   string                   `json:"reason"`
}

// set is the switches that an edge knows, oldest first. For each number the latest one applies, even
// after it has expired. Sets merge in any order to the same result.
type set []Switch

// retention is how long a switch is kept after it was made. It is longer than any switch lasts, so an
// earlier one never applies again, and covers a Redis outage before the switch reaches the journal.
const retention = MaxDuration + 48*time.Hour

// merge returns the union of s and other, without the switches that are past their retention.
func (s set) merge(other set, now time.Time) set {
	all := slices.Concat(s, other)
	// The command sends one switch to several edges, and each stamps it. The earliest counts.
	slices.SortFunc(all, func(a, b Switch) int {
		return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.ID, b.ID), slices.Compare(a.Numbers, b.Numbers))
	})
	seen := map[string]bool{}
	return slices.DeleteFunc(all, func(sw Switch) bool {
		repeated := seen[sw.ID]
		seen[sw.ID] = true
		return repeated || now.Sub(sw.At) > retention
	})
}

// active returns the switch that applies to each number at now.
func (s set) active(now time.Time) map[routing.PublicNumber]*Switch {
	byNumber := map[routing.PublicNumber]*Switch{}
	for i := range s {
		sw := &s[i]
		for _, n := range sw.Numbers {
			if byNumber[n] = sw; sw.To == routing.AuthorityNone || !now.Before(sw.Until) {
				delete(byNumber, n)
			}
		}
	}
	return byNumber
}

// digest is equal for equal sets.
func (s set) digest() string {
	h := sha256.New()
	for i := range s {
		fmt.Fprintln(h, s[i].ID, s[i].At.UnixNano(), len(s[i].Numbers))
	}
	return fmt.Sprintf("%x", h.Sum(nil)[:16])
}

func (s set) size() (numbers int) {
	for i := range s {
		numbers += len(s[i].Numbers) + len(s[i].Named) + overhead
	}
	return numbers
}

func (s set) find(id string) *Switch {
	if i := slices.IndexFunc(s, func(sw Switch) bool { return sw.ID == id }); i >= 0 {
		return &s[i]
	}
	return nil
}
