package main

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

func (f *fleet) leaving(state string) (admin.Order, error) {
	o := f.order()
	o.Order, o.Kind, o.PortingState, o.Exceptions, o.Cutover, o.Phase = "o-9", "port_out", "port_out_pending", nil, "", ""
	o.PortOut = &admin.PortOut{Carrier: "telnyx", Request: "r-1", Received: began, Until: began.Add(24 * time.Hour), State: state, Says: "what to do", Reasons: []string{"pin_wrong"}}
	return o, nil
}

func (f *fleet) AskPortOut(_ context.Context, by admin.Person, id string, in admin.PortOutRequest) (admin.Order, error) {
	f.told = fmt.Sprint(by.Name, " ", id, " ", in.Carrier, " ", in.Numbers, " ", in.GainingProvider, " ", in.Until)
	return f.leaving("open")
}

func (f *fleet) RefusePortOut(_ context.Context, by admin.Person, id string, in admin.RefusingPortOut) (admin.Order, error) {
	f.told = fmt.Sprint(by.Name, " refuses ", id, " ", in.Reason, " ", in.Told)
	return f.leaving("refused")
}

func (f *fleet) ReleasePortOut(_ context.Context, by admin.Person, id string, _ admin.ReleasingPortOut) (admin.Order, error) {
	if f.told = by.Name + " releases " + id; by.Role == admin.Approver {
		return f.leaving("released")
	}
	return f.leaving("proposed")
}

func (f *fleet) Activate(_ context.Context, by admin.Person, id string, in admin.Activating) (admin.Activation, error) {
	f.told = by.Name + " activates " + id + " " + in.At
	return admin.Activation{Cutover: id, Says: "telnyx was asked"}, nil
}

func TestActivate(t *testing.T) {
	f := newFleet()
	do := at(t, f)
	if out, _ := do("anna", exitOK, "activate c-7 --at 2026-03-01T11:30:00Z"); out != "telnyx was asked\n" || f.told != "anna activates c-7 2026-03-01T11:30:00Z" {
		t.Errorf("%s %s", out, f.told)
	}
	do("viv", exitForbidden, "activate c-7 --yes")
}

// What is typed reaches the edge; a request that still waits has an exit code of its own.
func TestNumbersThatLeave(t *testing.T) {
	f := newFleet()
	do := at(t, f)
	for _, c := range []struct {
		who  string
		want int
		line string
		args []string
		told string
	}{
		{"anna", exitOK, "orders port-out o-9 --carrier telnyx --gaining south --until 2026-03-02T10:00:00Z --numbers", []string{"+12025550100,+12025550110 - +12025550119"},
			"anna o-9 telnyx [+12025550100 +12025550110 - +12025550119] south 2026-03-02T10:00:00Z"},
		{"anna", exitUsage, "orders port-out o-9", nil, ""},
		{"anna", exitUsage, "orders refuse o-9", nil, ""},
		{"viv", exitForbidden, "orders refuse o-9 --reason pin_wrong", nil, ""},
		{"anna", exitOK, "orders refuse o-9 --reason pin_wrong --told", nil, "anna refuses o-9 pin_wrong true"},
		{"anna", exitConflict, "orders release o-9 --yes", nil, "anna releases o-9"},
		{"bo", exitOK, "orders release o-9", nil, "bo releases o-9"},
	} {
		f.told = ""
		do(c.who, c.want, c.line, c.args...)
		if f.told != c.told {
			t.Errorf("%s: the edge was told %q, want %q", c.line, f.told, c.told)
		}
	}
	out, _ := do("anna", exitConflict, "orders release o-9 --yes")
	golden(t, "leaving", out)
	for state, shown := range map[string]bool{"open": true, "lapsed": true, "refused": false} {
		f.wanted = state
		if out, _ := do("viv", exitOK, "status"); strings.Contains(out, "port-out: what to do") != shown {
			t.Errorf("%s: %s", state, out)
		}
	}
	if out, _ := do("anna", exitOK, "orders refuse --help"); !strings.Contains(out, "    pin_wrong         the PIN is wrong\n") {
		t.Errorf("%s", out)
	}
}
