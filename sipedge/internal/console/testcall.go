package console

import (
	"fmt"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// testCall calls a number now, and says how that went on its page.
func (c *Console) testCall(v *visit) error {
	number := v.r.PathValue("number")
	c.patient(v)
	t, err := v.api.TestCall(v.ctx(), number, v.value("to"))
	if err != nil {
		return err
	}
	return c.done(v, tellTestCall(&t), numberPath(number))
}

// tellTestCall says which side answered and whether it was heard, and then what else
// somebody should look at.
func tellTestCall(t *admin.TestCall) string {
	who := map[string]string{"legacy": "the legacy side", "speakops": "SpeakOps", "none": "the edge"}[t.Side]
	if t.Gateway != "" {
		who += " (" + t.Gateway + ")"
	}
	var text string
	switch {
	case t.Answered && who == "":
		text = "Test call: answered. To see which side answered, set trust.diagnostics on the test trunk."
	case t.Answered:
		text = "Test call: " + who + " answered."
	case t.Side == "none":
		text = "Test call: rejected by the edge."
	case t.Code == 0:
		text = "Test call: no answer" + strings.TrimSuffix(" from "+who, " from ") + "."
	default:
		text = fmt.Sprintf("Test call: not answered, %d%s.", t.Code, strings.TrimSuffix(" from "+who, " from "))
	}
	if t.Answered && t.Heard {
		text += " Audio was received."
	} else if t.Answered {
		text += " No audio was received."
	}
	switch {
	case t.Because == "":
	case t.Side == "none":
		text += " Reason: " + brief.Because(t.Because) + "."
	default:
		text += " Routing: " + brief.Because(t.Because) + "."
	}
	if len(t.Problems) > 0 {
		text += " Problems: " + strings.Join(t.Problems, "; ") + "."
	}
	return text
}
