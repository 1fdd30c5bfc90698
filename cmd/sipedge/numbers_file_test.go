package main

import (
	"strings"
	"testing"

	"github.com/alicebob/miniredis/v2"
)

// A list as a carrier's portal exports it: what it does not say is said on the
// command line, and what was understood is shown.
func TestNumbersImportOfAPortalsExport(t *testing.T) {
	redis := []string{"--redis", miniredis.RunT(t).Addr()}
	path := file(t, "portal.csv", "Report of 2026-12-19;;\n\nPhone Number;Carrier;Status\n(202) 555-0110;AT&T ;active\n202-555-0111 - 202-555-0112;AT&T;active\n")
	_, errs, code := numbers(t, with(redis, "import", path)...)
	if code != exitConfig || !strings.Contains(errs, `found column "Carrier", expected a more specific heading (losing_provider, current_serving_provider`) || !strings.Contains(errs, "--set routing_authority=legacy") {
		t.Fatalf("%d %s", code, errs)
	}
	flags := []string{"import", path, "--country", "US", "--set", "routing_authority=legacy", "--map", "Carrier=losing_provider"}
	out, errs, code := numbers(t, with(redis, flags...)...)
	if code != exitOK || !strings.Contains(out, "3 created") || !strings.Contains(errs, `portal.csv: "Phone Number" is public_number, "Carrier" is losing_provider; ignored: Status`) {
		t.Fatalf("%d %s%s", code, out, errs)
	}
	if out, _, _ := numbers(t, with(redis, "list", "losing_provider=AT&T")...); strings.Count(out, "\n") != 3 {
		t.Fatal(out)
	}
	for _, wrong := range [][]string{{"--country", "Texas"}, {"--map", "Carrier"}, {"--set", "colour=red"}} {
		if _, errs, code := numbers(t, with(redis, append([]string{"import", path}, wrong...)...)...); code != exitConfig || !strings.Contains(errs, wrong[0]) && !strings.Contains(errs, "--set") {
			t.Errorf("%v: %d %s", wrong, code, errs)
		}
	}
}

func TestReconcileDoesNotDeleteUnreadNumbers(t *testing.T) {
	redis := []string{"--redis", miniredis.RunT(t).Addr(), "--set", "routing_authority=legacy"}
	if _, errs, code := numbers(t, with(redis, "import", file(t, "all.txt", "+12025550140 - +12025550141\n"))...); code != exitOK {
		t.Fatal(errs)
	}
	for text, want := range map[string]string{
		"DID,Fax\n+12025550140,+12025550141\n":              "+12025550141 is in the file, but in a cell that was ignored",
		"DID,Qty\n+12025550140,2\n":                         "may be incomplete",
		`{"data": [{"did": "+12025550140"}], "next": "/2"}`: "may be incomplete",
	} {
		if _, errs, code := numbers(t, with(redis, "reconcile", file(t, "list", text), "--delete")...); code != exitConfig || !strings.Contains(errs, want) {
			t.Errorf("%q: exit code %d, %s", text, code, errs)
		}
	}
	excluded := file(t, "list", "DID,Fax\n+12025550140,+12025550141\n")
	if out, errs, code := numbers(t, with(redis, "reconcile", excluded, "--delete", "--map", "Fax=")...); code != exitOK || !strings.Contains(out, "1 deleted") {
		t.Errorf("exit code %d, %s%s", code, out, errs)
	}
}
