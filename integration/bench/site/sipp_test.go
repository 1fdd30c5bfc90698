package site

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestCallsCompletedAfterTheLoadAreNoGoodput(t *testing.T) {
	const start = "1970-01-01\t00:01:40.5\t100.5;"
	name, text := filepath.Join(t.TempDir(), "caller.csv"), "StartTime;CurrentTime;SuccessfulCall(C);\n"+
		start+start+"0;\n"+
		start+"1970-01-01\t00:01:43.0\t103.0;1000;\n"+
		start+"1970-01-01\t00:01:44.0\t104.0;3000;\n"
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, all := goodput(name, 3*time.Second), counted(name)["SuccessfulCall(C)"]; got != 400 || all != 3000 {
		t.Errorf("%v calls a second and %d in all, want 400 and 3000", got, all)
	}
}
