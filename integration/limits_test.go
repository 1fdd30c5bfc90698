package integration

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/language"
	"golang.org/x/text/message"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/integration/internal/lab"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge/transport/gate"
)

// The manual names the limits that the code has.
func TestLimitsOfTheManual(t *testing.T) {
	page, err := os.ReadFile(filepath.Join(lab.Root(), "cmd", "manual", "limits.md"))
	if err != nil {
		t.Fatal(err)
	}
	if cutover.MaxList != order.MaxNumbers {
		t.Errorf("a cutover has %d numbers at most, and an order %d", cutover.MaxList, order.MaxNumbers)
	}
	for what, most := range map[string]int{
		"Numbers per order or cutover": order.MaxNumbers, "Live cutovers": cutover.MaxCutovers, "Edges per Redis deployment": cutover.MaxMembers,
		"Gateway attempts per call": routing.MaxAttempts, "Headers per SIP message": gate.MaxHeaders, "Bytes per SIP header": gate.MaxLine, "Bytes per SIP start line": gate.MaxStartLine,
	} {
		if row := message.NewPrinter(language.English).Sprintf("| %s | %d |", what, most); !strings.Contains(string(page), row) {
			t.Errorf("limits.md lacks %s", row)
		}
	}
}
