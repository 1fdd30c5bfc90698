package console

import (
	"net/http"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

const emergencyPath = Prefix + "emergency"

// emergencyPage starts and ends emergency switches. It must work while Redis is down.
type emergencyPage struct {
	Form     form
	Result   *admin.EmergencyResult // of the submitted form
	Switches []activeSwitch
}

// activeSwitch is an emergency switch in effect, with the targets that end it.
type activeSwitch struct {
	Summary, By, Reason string
	Cutovers, Numbers   string
}

func (c *Console) emergency(v *visit) error {
	p, status := emergencyPage{Form: emergencyForm(v.value("cutovers"))}, http.StatusOK
	if v.r.Method == http.MethodPost {
		result, err := submitEmergency(v)
		if p.Form.Errors, status = inputErrors(err, v.clock); err == nil {
			p.Result, p.Form, status = &result, emergencyForm(""), http.StatusOK
		} else if status == 0 {
			return err
		} else if v.value("end") == "" {
			refill(v, p.Form.Fields)
		}
	}
	switches, err := v.api.EmergencySwitches(v.ctx())
	if err != nil {
		return err
	}
	for i := range switches {
		sw := &switches[i]
		row := activeSwitch{Summary: summarizeSwitch(sw, v.clock), By: sw.By, Reason: sw.Reason, Cutovers: strings.Join(sw.Cutovers, ",")}
		if sw.Count == len(sw.Numbers) { // the cutovers may have ended since
			row.Cutovers, row.Numbers = "", strings.Join(sw.Numbers, ",")
		}
		p.Switches = append(p.Switches, row)
	}
	return c.render(v, status, "emergency.html", frame{Title: "Emergency switch", Nav: "emergency", Page: &p})
}

func emergencyForm(cutovers string) form {
	return form{Action: emergencyPath, Key: newKey(), Button: "Switch calls now", Class: "danger", Fields: []field{
		{Name: "cutovers", Label: "Cutovers", Type: "text", Value: cutovers, Hint: "IDs of armed or flipped cutovers, separated by commas."},
		{Name: "numbers", Label: "Numbers", Type: "text", Hint: "Phone numbers or ranges, separated by commas."},
		choice("to", "Send calls to", "legacy", option{"legacy", "The legacy side"}, option{"speakops", "SpeakOps"}),
		choice("for", "Duration", "1h", option{"15m", "15 minutes"}, option{"1h", "1 hour"}, option{"4h", "4 hours"}, option{"24h", "24 hours"}),
		required("reason", "Reason", "This text is included in the alert to the on-call engineer."),
	}}
}

func submitEmergency(v *visit) (result admin.EmergencyResult, err error) {
	var r admin.EmergencyRequest
	r.ID, r.Cutovers, r.Reason = v.value("key"), splitList(v.value("cutovers")), v.value("reason")
	if v.value("end") == "" {
		if r.To, r.For = v.value("to"), v.value("for"); r.To == "" {
			return result, invalid("Select the side that should receive the calls.")
		}
	}
	if r.Numbers, err = v.phoneNumbers("numbers"); err != nil {
		return result, err
	}
	if len(r.Cutovers)+len(r.Numbers) == 0 {
		return result, invalid("Enter at least one cutover or number.")
	}
	return v.api.SwitchEmergency(v.ctx(), r)
}

func summarizeSwitch(sw *admin.EmergencySwitch, clk clock) string {
	targets := strings.Join(sw.Cutovers, ", ")
	if targets == "" && sw.Count > 1 {
		targets = brief.Counted(sw.Count, "number")
	} else if targets == "" {
		targets = brief.Phone(strings.Join(sw.Numbers, ""))
	}
	side := "SpeakOps"
	if sw.To == "legacy" {
		side = "the legacy side"
	}
	return "Calls to " + targets + " go to " + side + " until " + clk.at(sw.Until.Truncate(time.Second)) + "."
}

// emergencyBanners returns a banner for each switch in effect, for all pages but the one that lists them.
func (c *Console) emergencyBanners(v *visit, page any) (banners [][]bit) {
	if _, listed := page.(*emergencyPage); listed || v.api == nil {
		return nil
	}
	switches, _ := c.as(watcher, outageWithin).EmergencySwitches(v.ctx()) // a page is still useful without its banners
	for i := range switches {
		banners = append(banners, []bit{brief.Strong("name", "Emergency switch:"), brief.Say(" %s ", summarizeSwitch(&switches[i], v.clock)), {Text: "Review it", Href: emergencyPath}})
	}
	return banners
}
