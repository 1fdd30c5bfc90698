package order

import (
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/cutover/internal/ident"
	"github.com/speakops/sipedge/routing"
)

// Check says everything that is wrong with a plan in itself: the error is
// Mistakes. Its walls must be resolved.
func (p *Plan) Check() error {
	r := newReport()
	p.checkID(r)
	p.check(r)
	return r.err()
}

// checkID refuses a name with which the fleet would not arm the cutover. DecodePlan takes more:
// plans of earlier releases are to be read.
func (p *Plan) checkID(r report) {
	if c := ident.Misfit(string(p.ID)); c != "" {
		r.addf("id", "use letters, digits and - _ .", "%s contains %s, which is not allowed in a cutover ID", quote(string(p.ID)), quote(c))
		return
	}
	name(r, "id", string(p.ID))
}

// check is about everything but the name.
func (p *Plan) check(r report) {
	name(r, "author", p.Author)
	p.checkDraft(r)
}

// checkDraft leaves out what the desk that takes the plan in adds to it.
func (p *Plan) checkDraft(r report) {
	name(r, "order", string(p.Order))
	word(r, "purpose", p.Purpose)
	word(r, "mode", p.Mode)
	if p.FOC != "" {
		name(r, "foc", p.FOC)
	}
	p.checkTimes(r)
	p.checkMode(r)
	texts(r.under("rollback"), "when", p.Rollback.When)
	texts(r.under("rollback"), "by", p.Rollback.By)
	if p.Rollback.Within < 0 || p.Rollback.Within.Duration() > 30*24*time.Hour {
		r.under("rollback").addf("within", "use a duration between 0s and 720h", "%s is out of range", p.Rollback.Within)
	}
	p.checkWatch(r)
	for i := range p.Acknowledged {
		a, at := &p.Acknowledged[i], r.under(fmt.Sprintf("acknowledged[%d]", i))
		f, ok := finding(a.Warning)
		switch {
		case a.Warning == "":
			at.add("warning", "missing", "use the warning's code, as shown by cutoverctl lint")
		case !ok:
			at.add("warning", quote(a.Warning)+" is not a lint finding", "use the code shown by cutoverctl lint")
		case f.Severity == Error:
			at.add("warning", a.Warning+" is a lint error, and only lint warnings can be accepted", "fix it instead")
		}
		name(at, "by", a.By)
		needText(at, "because", a.Because)
	}
}

// maxWindow bounds how long an armed cutover may wait for its flip.
const maxWindow = 14 * 24 * time.Hour

func (p *Plan) checkTimes(r report) {
	for _, key := range []string{"window_open", "window_close"} {
		if p.walls()[key].IsZero() {
			r.add(key, "missing", "set both the start and the end of the window")
		}
	}
	open, shut := p.WindowOpen.UTC, p.WindowClose.UTC
	if open.IsZero() || shut.IsZero() {
		return
	}
	switch {
	case !open.Before(shut):
		r.addf("window_close", "choose a later time", "%s is not after the start of the window, %s", p.WindowClose, p.WindowOpen)
	case shut.Sub(open) > maxWindow:
		r.addf("window_close", "shorten it to 14 days or less", "the window is %s long", shut.Sub(open))
	case !p.At.UTC.IsZero() && (p.At.UTC.Before(open) || p.At.UTC.After(shut)):
		r.addf("at", "choose a time within the window, or move the window", "%s is outside the window from %s to %s", p.At, p.WindowOpen, p.WindowClose)
	}
}

func (p *Plan) checkMode(r report) {
	switch p.Mode {
	case Scheduled:
		if p.At.IsZero() {
			r.add("at", "missing", "a scheduled cutover needs a flip time")
		}
		if p.OnClose != "" {
			r.add("on_close", "not allowed in a scheduled cutover", "remove it")
		}
	case Immediate:
		if !p.Purpose.Switches() {
			r.add("mode", "\"immediate\" is allowed only for a cutover without a port order", "use \"scheduled\", \"manual\" or \"on_evidence\"")
		}
	case Manual, OnEvidence:
		if !p.At.IsZero() {
			r.addf("at", "remove it, or set mode to \"scheduled\"", "a cutover whose mode is \"%s\" has no fixed flip time", p.Mode)
		}
		word(r, "on_close", p.OnClose)
	}
	switch {
	case p.Mode == OnEvidence && p.Evidence == nil:
		r.add("evidence", "missing", "list the signals that trigger the flip: provider_webhook, routing_number or native_ingress")
	case p.Mode != OnEvidence && p.Evidence != nil:
		r.addf("evidence", "remove it, or set mode to \"on_evidence\"", "not allowed when mode is \"%s\"", p.Mode)
	case p.Evidence != nil:
		p.Evidence.check(r.under("evidence"), p.Purpose)
	}
}

func (e *Rules) check(r report, purpose Purpose) {
	if e.Need != "" {
		word(r, "need", e.Need)
	}
	if !e.Webhook && e.RoutingNumber == nil && e.NativeIngress == nil {
		r.add("", "no signals are listed", "add at least one of provider_webhook, routing_number and native_ingress")
	}
	e.RoutingNumber.check(r.under("routing_number"))
	e.NativeIngress.check(r.under("native_ingress"))
	if e.RoutingNumber != nil && len(e.LRNs) == 0 {
		r.add("lrns", "missing", "list the LRNs of the carrier switch that serves the numbers after the port")
	}
	if len(e.LRNs) > 100 || slices.ContainsFunc(e.LRNs, func(n routing.PublicNumber) bool { return !n.Valid() }) {
		r.add("lrns", "not a valid list of LRNs", "list 1 to 100 numbers in E.164 format")
	}
	if e.NativeIngress != nil && purpose == Return {
		r.add("native_ingress", "cannot be used as evidence of a snapback", "use provider_webhook, or routing_number with the LRNs of the original carrier switch")
	}
}

func (t *Threshold) check(r report) {
	if t == nil {
		return
	}
	if t.Originators < 1 || t.Originators > 100 {
		r.addf("originators", "use 1 to 100", "%d is out of range", t.Originators)
	}
	if t.Numbers < 1 || t.Numbers > 1000 {
		r.addf("numbers", "use 1 to 1000", "%d is out of range", t.Numbers)
	}
	if t.Within.Duration() < time.Second || t.Within.Duration() > 24*time.Hour {
		r.addf("within", "use a duration between 1s and 24h", "%s is out of range", t.Within)
	}
}
