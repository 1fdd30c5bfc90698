package main

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// validatingDesk reports the errors of an order file as an edge does.
type validatingDesk struct{ orderDesk }

func (*validatingDesk) Plan(_ context.Context, _ admin.Person, file admin.PlanFile) (admin.Planned, error) {
	_, err := order.ParseFile([]byte(file.Text), time.LoadLocation)
	mistakes, _ := errors.AsType[order.Mistakes](err)
	var all []error
	for _, m := range mistakes {
		all = append(all, errors.New(m.String()))
	}
	return admin.Planned{}, admin.NewProblem(422, "invalid", "the document is invalid").Listing(errors.Join(all...))
}

func TestErrorsNameFlags(t *testing.T) {
	url := open(t, &house{}, admin.OrdersBy(&validatingDesk{}))
	file := writeTemp(t, `order: { id: o-1, kind: port_in, scope: full, numbers: ["+12025550100"] }`)
	for _, c := range []struct {
		line  string
		want  []string
		paths bool
	}{
		{line: "port --numbers 202-555-0100", want: []string{"cutoverctl: missing flags: --losing, --customer\n"}},
		{line: "plan --numbers 202-555-0100 --losing north --new-btn 202-555-0101", want: []string{"missing flags: --customer\n", "  --new-btn: "}},
		{line: "plan --numbers 202-555-0100 --losing north --customer acme --type toll_free", want: []string{"--numbers: +12025550100"}},
		{line: "plan --losing north --from " + writeTemp(t, "Phone Number\n202-555-0100\n"), want: []string{"file:2: missing flags: --customer"}},
		{line: "plan --order o-1", want: []string{"missing flags: --at; to flip on the FOC date"}},
		{line: "plan " + file, want: []string{"order.losing_provider", "order.customer_assignment"}, paths: true},
	} {
		code, _, errs := answering(t, "", append(strings.Fields(c.line), "--edge", url, "--token", operator)...)
		for _, want := range c.want {
			if code != exitFailed || !strings.Contains(errs, want) || strings.Contains(errs, " order.") != c.paths {
				t.Errorf("%s: exit code %d, want %d and %q in:\n%s", c.line, code, exitFailed, want, errs)
			}
		}
	}
}
