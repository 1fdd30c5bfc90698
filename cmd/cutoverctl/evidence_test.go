package main

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

type networks []admin.Network

func (n networks) CutoverNetworks(_ context.Context, cutover string) (admin.CutoverNetworks, error) {
	if cutover != "c-7" {
		return admin.CutoverNetworks{}, nil
	}
	return admin.CutoverNetworks{Networks: n}, nil
}

func TestEvidenceForACarrierThatIsLate(t *testing.T) {
	one := func(after time.Duration, id string) admin.CallByTheWay {
		return admin.CallByTheWay{At: began.Add(after), PublicNumber: "+12025550143", Caller: "+13055550100", SIPCallID: id, Call: "c" + id, Edge: "edge-1"}
	}
	f := newFleet()
	f.phase = "flipped"
	url := open(t, &house{}, append(f.resources(), admin.NetworksOf(networks{
		{Network: "example.net", Way: "old_provider", Trunk: "north", Calls: 2, First: began, Last: began.Add(time.Hour), Latest: []admin.CallByTheWay{one(time.Hour, "=b"), one(0, "a"), one(-time.Hour, "before-the-flip")}},
		{Way: "on_net", Trunk: "twilio", Calls: 3, First: began, Last: began, Latest: []admin.CallByTheWay{one(0, "d")}},
	}))...)
	evidence := func(args ...string) (out, errs string) {
		t.Helper()
		code, out, errs := call(t, append([]string{"evidence", "--edge", url, "--token", viewer}, args...)...)
		if code != exitOK {
			t.Errorf("%q: %d %s%s", args, code, out, errs)
		}
		return out, errs
	}
	out, _ := evidence("c-7")
	golden(t, "evidence", out)
	out, _ = evidence("c-7", "--out", "-")
	golden(t, "evidence-csv", out)
	file := filepath.Join(t.TempDir(), "late.csv")
	if _, errs := evidence("c-7", "--out", file, "--network", "example.net"); !strings.Contains(errs, "2 calls") {
		t.Error(errs)
	}
	if text, err := os.ReadFile(file); err != nil || string(text) != out {
		t.Errorf("%v\n%s", err, text)
	}
	f.phase = "armed"
	if out, _ := evidence("c-7"); strings.Contains(out, "late") {
		t.Errorf("a network is late before the flip:\n%s", out)
	}
	if _, errs := evidence("c-7", "--out", file); !strings.Contains(errs, "the numbers have not been ported") {
		t.Error(errs)
	}
	if code, _, errs := call(t, "evidence", "c-8", "--edge", url, "--token", viewer); code == exitOK || !strings.Contains(errs, "there is no cutover c-8") {
		t.Errorf("%d %s", code, errs)
	}
}
