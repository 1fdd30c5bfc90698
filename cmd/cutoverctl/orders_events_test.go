package main

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// Every command's own example makes an event that an order takes, and the page about orders
// names the command.
func TestEventsAsCommands(t *testing.T) {
	f := newFleet()
	do := at(t, f)
	page, err := os.ReadFile("../manual/orders.md")
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	for _, c := range eventCommands {
		line := words(c.example)
		line[1] = "o-1007"
		f.told = ""
		do("anna", exitOK, "orders", line...)
		if _, err := order.DecodeEvent([]byte(f.told), time.LoadLocation); err != nil {
			t.Errorf("%s became %s: %v", c.example, f.told, err)
		}
		all.WriteString(c.example + "\n\t" + f.told + "\n")
		if !strings.Contains(string(page), "| `"+c.name+"` |") {
			t.Errorf("cmd/manual/orders.md does not have orders %s", c.name)
		}
		if out, _ := do("anna", exitOK, "orders "+c.name+" --help"); !strings.Contains(out, "cutoverctl orders "+c.example) {
			t.Errorf("the help of %s has no example:\n%s", c.name, out)
		}
	}
	golden(t, "orders_events", all.String())
	for _, wrong := range []string{"account o-1007 fine", "foc o-1007 soon", "loa o-1007 --signed yesterday", "reject o-1007", "clear o-1007 rejected --reason x"} {
		f.told = ""
		if do("anna", exitUsage, "orders "+wrong); f.told != "" {
			t.Errorf("%s told %s", wrong, f.told)
		}
	}
	do("viv", exitForbidden, "orders submit o-1007")
	if do("anna", exitOK, "orders activated o-1007 202-555-0100 --country US"); !strings.Contains(f.told, `"+12025550100"`) {
		t.Errorf("a national number became %s", f.told)
	}
}

// What cannot be meant is said before an edge is asked, with what to write instead.
func TestOrdersSayWhatToWrite(t *testing.T) {
	do := at(t, newFleet())
	for line, says := range map[string]string{
		"orders import 77":                                         `such as telnyx:ORDER`,
		"orders import telnyx:":                                    `such as telnyx:ORDER`,
		"orders link o-1007":                                       "specify --carrier and --id, or --part-of",
		"orders tell o-1007 activated":                             `use the form '{"event":"activation_seen"}'`,
		"orders activated o-1007 2025550100":                       "add --country, such as --country US",
		"orders port-out o-9 --carrier plivo --numbers 2025550100": "add --country, such as --country US",
		"orders port-out o-9 --carrier plivo --received 4.3.2026":  "--received: ",
		"portable 2025550100":                                      "add --country, such as --country US",
	} {
		if _, errs := do("anna", exitUsage, line); !strings.Contains(errs, says) {
			t.Errorf("%s: %s", line, errs)
		}
	}
}

// words splits a line as a shell does, as far as examples need it.
func words(line string) (all []string) {
	for i, part := range strings.Split(line, `"`) {
		if i%2 == 1 {
			all = append(all, part)
		} else {
			all = append(all, strings.Fields(part)...)
		}
	}
	return all
}
