package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// An order is written from the list that somebody was sent, whatever its form.
func TestPlanFromAList(t *testing.T) {
	f := newFleet()
	do := at(t, f)
	list := func(name, text string) string {
		path := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		return path
	}
	const rest = "plan --dry-run --order o --losing north --gaining speakops --customer acme --from"
	for _, c := range []struct{ text, args, numbers, says string }{
		{"+12025550110\n+12025550111\n", "", `"numbers":["+12025550110","+12025550111"]`, ""},
		{"Account;Phone Number;BTN\n1;(202) 555-0110;202-555-0100\n", "--country US", `"billing_number":"+12025550100"`, "ignored: Account"},
		{"Phone Number;BTN\n+12025550110;+12025550100\n", "--btn +12025550199", `"billing_number":"+12025550199"`, ""},
		{"+12025550110 - +12025550111\n", "--numbers 202-555-0100 --country US", `"numbers":["+12025550100","+12025550110","+12025550111"]`, ""},
	} {
		_, errs := do("anna", exitFailed, rest, append([]string{list("list", c.text)}, strings.Fields(c.args)...)...)
		if !strings.Contains(f.told, c.numbers) || !strings.Contains(errs, c.says) {
			t.Errorf("%q became %s\n%s", c.text, f.told, errs)
		}
	}
	for text, says := range map[string]string{
		"":                    "found an empty file",
		"Phone Number\n":      "contains no numbers",
		"(202) 555-0110\n":    "add a country such as --country US",
		"number\n1.20256E+10": "rounded or hid its last digits",
		"+12025500000 - +12025599999\n+13035550140\n": "too many numbers",
	} {
		if _, errs := do("anna", exitUsage, rest, list("list", text)); !strings.Contains(errs, says) {
			t.Errorf("%q: %s", text, errs)
		}
	}
	if _, errs := do("anna", exitUsage, "plan --order o --numbers 202-555-0100"); !strings.Contains(errs, "add --country, such as --country US") {
		t.Error(errs)
	}
	do("anna", exitUsage, "plan", list("plan.yaml", ""))
	do("anna", exitUsage, "plan --country US", list("plan.yaml", "order: { id: o }\n"))
}
