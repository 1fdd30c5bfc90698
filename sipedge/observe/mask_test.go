package observe

import (
	"errors"
	"strings"
	"testing"

	"github.com/speakops/sipedge/routing/e164"
)

func TestNumbersAreMaskedUnderAnyKey(t *testing.T) {
	for _, format := range []string{"json", "text"} {
		var out strings.Builder
		log, err := NewLogger(&out, LogOptions{Format: format, MaskNumbers: true})
		if err != nil {
			t.Fatal(err)
		}
		log.Warn("stringer", "number", e164.Number(12025550143))
		log.Warn("text", "first", "+12025550143 is recorded as legacy")
		log.Warn("alert", "detail", `{"text":"calls to +12025550143 come from 2 networks"}`)
		log.Warn("error", "error", errors.New("+12025550143: conflict"))
		if got := out.String(); strings.Count(got, "+1********43") != 4 {
			t.Errorf("%s:\n%s", format, got)
		}
	}
}
