package main

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/sipedge/admin"
)

// orderDesk is an admin.OrderDesk that notes what is stored. It rejects the customer "bad", and
// events for the order "c".
type orderDesk struct {
	mu     sync.Mutex
	stored []string
}

func (o *orderDesk) note(what string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.stored = append(o.stored, what)
}

func (o *orderDesk) take() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	all := strings.Join(slices.Sorted(slices.Values(o.stored)), " ")
	o.stored = nil
	return all
}

func (*orderDesk) PlanDefaults() admin.PlanDefaults { return admin.PlanDefaults{Country: "US"} }

func (*orderDesk) Orders(context.Context) ([]admin.Order, error) {
	evening := time.Date(2026, 3, 4, 2, 0, 0, 0, time.UTC) // March 3 in Chicago
	return []admin.Order{
		{Order: "a", CustomerAssignment: "acme", PortingState: "draft", Next: &admin.Next{Command: "cutoverctl orders loa a"}},
		{Order: "b", CustomerAssignment: "acme", PortingState: "foc_confirmed", Due: &evening, Zone: "America/Chicago"},
		{Order: "c", CustomerAssignment: "beta", PortingState: "draft"},
		{Order: "d", CustomerAssignment: "acme", PortingState: "settled"},
	}, nil
}

func (o *orderDesk) Order(ctx context.Context, id string) (admin.Order, error) {
	all, _ := o.Orders(ctx)
	if i := slices.IndexFunc(all, func(x admin.Order) bool { return x.Order == id }); i >= 0 {
		return all[i], nil
	}
	return admin.Order{}, admin.NewProblem(404, "order_unknown", "there is no order %s", id)
}

func (o *orderDesk) Tell(ctx context.Context, by admin.Person, id string, _ json.RawMessage) (admin.Order, error) {
	if id == "c" {
		return admin.Order{}, admin.NewProblem(409, "refused", "the LOA is missing")
	}
	o.note(by.Name + ":" + id)
	return o.Order(ctx, id)
}

func (o *orderDesk) Plan(_ context.Context, _ admin.Person, file admin.PlanFile) (admin.Planned, error) {
	f, err := order.ParseFile([]byte(file.Text), time.LoadLocation)
	if err != nil || f.Order.CustomerAssignment == "bad" {
		return admin.Planned{}, admin.NewProblem(422, "invalid", "bad order: %v", err)
	}
	if !file.DryRun {
		o.note(string(f.Order.ID))
	}
	return admin.Planned{Order: &admin.Order{Order: string(f.Order.ID)}, Result: admin.PlanCreated, DryRun: file.DryRun}, nil
}

func writeTemp(t *testing.T, text string) string {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestOrderBatches(t *testing.T) {
	desk := &orderDesk{}
	url := open(t, &house{}, admin.OrdersBy(desk))
	const rows = "Phone Number,Customer\n202-555-0100,acme\n202-555-0101,beta\n"
	good, bad := writeTemp(t, rows), writeTemp(t, rows+"202-555-0102,bad\n")
	for _, c := range []struct {
		line, answer string
		code         int
		stored, says string
	}{
		{"plan --losing north --from " + good, "y\n", exitOK, "port-12025550100 port-12025550101", "Save 2 orders?"},
		{"plan --losing north --from " + good, "n\n", exitFailed, "", "will be created"},
		{"plan --losing north --dry-run --from " + good, "y\n", exitOK, "", "will be created"},
		{"plan --losing north --yes --from " + bad, "", exitFailed, "", "file:4: bad order"},
		{"orders --customer acme", "", exitOK, "", "orders loa a"},
		{"orders --due 2026-03-03", "", exitOK, "", "Tue 2026-03-03 20:00 CST"},
		{"orders --customer acme --all --limit 1", "", exitOK, "", "2 items in total. Next page: --after a"},
		{"orders submit a b a", "y\n", exitOK, "anna:a anna:b", `Record "submit" for 2 orders?`},
		{"orders submit a b", "n\n", exitFailed, "", "Nothing was changed"},
		{"orders submit a x -y", "", exitFailed, "", "there is no order x"},
		{"orders submit --all -y", "", exitFailed, "anna:a anna:b", "failed: the LOA is missing"},
		{"orders account --customer ACME validated -y", "", exitOK, "anna:a anna:b", "recorded"},
		{"orders activated a b -y", "", exitOK, "anna:a anna:b", ""},
		{"orders activated --due 2026-03-03 -y", "", exitOK, "anna:b", ""},
		{"orders activated --due 2026-03-04 -y", "", exitFailed, "", "no open order matches"},
		{"orders submit a --all", "", exitUsage, "", "not both"},
		{"orders submit", "", exitUsage, "", "specify order IDs"},
		{"orders loa a", "", exitOK, "anna:a", "next  cutoverctl orders loa a"},
		{"orders foc a 2026-03-03 10:00", "", exitUsage, "", "as one quoted argument"},
		{"port 202-555-0100", "", exitUsage, "", "use --numbers 202-555-0100"},
		{"orders account a b", "", exitUsage, "", "specify the result"},
	} {
		code, out, errs := answering(t, c.answer, append(strings.Fields(c.line), "--edge", url, "--token", operator)...)
		if stored := desk.take(); code != c.code || stored != c.stored || !strings.Contains(out+errs, c.says) || strings.Count(errs, "[y/N]") > 1 {
			t.Errorf("%s: exit code %d, stored %q\n%s%s", c.line, code, stored, errs, out)
		}
	}
}

func TestProfiles(t *testing.T) {
	desk := &orderDesk{}
	url := open(t, &house{}, admin.OrdersBy(desk))
	current := writeTemp(t, "edges: [ { name: local, url: "+url+" } ]\ndefault_profile: operator\nprofiles: [ { name: operator, token: "+operator+" }, { name: approver, token: "+approver+" } ]\n")
	older := writeTemp(t, "edges: [ { name: operator, url: "+url+", token: "+operator+" }, { name: approver, url: "+url+", token: "+approver+" } ]\n")
	for _, c := range []struct{ args, as, token, want string }{
		{want: "anna:a"},
		{args: "--as approver", want: "bo:a"},
		{args: "--edge approver", want: "bo:a"},
		{as: "approver", want: "bo:a"},
		{args: "--as approver", token: operator, want: "bo:a"},
		{args: "--token " + operator, as: "approver", want: "anna:a"},
		{as: "approver", token: operator},
		{args: "--as unknown"},
	} {
		t.Setenv("CUTOVERCTL_AS", c.as)
		t.Setenv("CUTOVERCTL_TOKEN", c.token)
		for _, config := range []string{current, older} {
			code, _, errs := answering(t, "", strings.Fields("orders submit a --config "+config+" "+c.args)...)
			if got := desk.take(); got != c.want || c.want == "" && code != exitUsage {
				t.Errorf("%+v with %s: exit code %d, stored %q: %s", c, config, code, got, errs)
			}
		}
	}
	s, err := readSettings(current)
	if err != nil {
		t.Fatal(err)
	}
	if token := s.find("https://other.example.com").Token; token != "" {
		t.Errorf("an edge that is not configured gets the token %s", token)
	}
}
