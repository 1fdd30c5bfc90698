package console

import (
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

// lookups answers for single numbers and records those that would cost money.
type lookups struct {
	mu      sync.Mutex
	charged []string
}

func (l *lookups) LookUp(_ context.Context, in admin.LookupRequest) (admin.Lookups, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	out := admin.Lookups{Count: len(in.Numbers), Budgets: []admin.LookupBudget{{Source: "telnyx", Used: 7, Limit: 2000}}}
	for _, n := range in.Numbers {
		out.Numbers = append(out.Numbers, admin.NumberLookup{PublicNumber: n, Status: "ported", Carrier: "<b>North", Source: "telnyx", At: new(time.Now()), Revision: 9,
			Fields: []admin.LookupField{{Name: "underlying_carrier", Record: "west", Lookup: "north", Differs: true}}})
	}
	if !in.DryRun {
		l.charged = append(l.charged, in.Numbers...)
	}
	return out, nil
}

func TestLookupsStateTheirCountFirst(t *testing.T) {
	d := newDesk()
	open, tokens, _, _ := served(t, d)
	anna, vic := open(), open()
	anna.login(tokens["anna"])
	vic.login(tokens["vic"])
	two := url.Values{"numbers": {"(202) 555-0100, +1 202 555 0101,"}}
	for _, c := range []struct {
		who     *browser
		form    url.Values
		code    int
		want    string
		charged int
	}{
		{vic, two, http.StatusForbidden, "operator", 0},
		{anna, url.Values{"numbers": {"north"}}, http.StatusUnprocessableEntity, "north", 0},
		{anna, url.Values{"numbers": {" , "}}, http.StatusUnprocessableEntity, "at least one number", 0},
		{anna, two, http.StatusOK, "This will make 2 lookups", 0},
		{anna, url.Values{"numbers": two["numbers"], "confirmed": {"true"}}, http.StatusOK, "&lt;b&gt;North", 2},
		{anna, url.Values{"numbers": {"+12025550102"}}, http.StatusOK, `name="underlying_carrier" value="north"`, 3},
	} {
		code, body, _ := c.who.post(anna.at, "/console/lookup", c.form)
		d.lookups.mu.Lock()
		charged := slices.Clone(d.lookups.charged)
		d.lookups.mu.Unlock()
		if code != c.code || !strings.Contains(body, c.want) || len(charged) != c.charged {
			t.Errorf("%v: %d after the lookups %s; want %d and %q in\n%s", c.form, code, charged, c.code, c.want, body)
		}
	}
}
