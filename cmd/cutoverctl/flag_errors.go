package main

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

// flagNames maps the field paths of a document that a command builds to the flags that set them.
// An entry also covers the fields below its path.
type flagNames map[string]string

var planFlagNames = flagNames{
	"zone": "--zone", "order.id": "--order", "order.number_type": "--type", "order.numbers": "--numbers",
	"order.scope": "--partial", "order.billing_number": "--btn", "order.new_billing_number": "--new-btn", "order.note": "--note",
	"order.losing_provider": "--losing", "order.gaining_provider": "--gaining", "order.customer_assignment": "--customer",
	"order.loa": "--loa-signed", "order.loa.signer": "--loa-signer", "order.account_validation": "--account",
	"order.foc": "--foc-date", "order.foc.until": "--foc-until", "order.foc.version": "--foc",
	"order.checklist.e911": "--e911", "order.checklist.cnam": "--cnam", "order.checklist.messaging": "--messaging",
	"order.checklist.directory": "--directory", "order.checklist.forwarding": "--forwarding",
	"cutover.id": "--cutover", "cutover.order": "--order", "cutover.mode": "--mode", "cutover.at": "--at", "cutover.foc": "--foc",
	"cutover.window_open": "--window", "cutover.window_close": "--window",
	"cutover.rollback.when": "--rollback-when", "cutover.rollback.by": "--rollback-by", "cutover.rollback.within": "--rollback-within",
}

var eventFlagNames = flagNames{
	"foc": "FOC date", "foc.until": "--until", "foc.version": "--version", "loa": "--signed", "loa.signer": "--signer", "loa.version": "--version",
	"exception.reason": "--reason", "exception.side": "--side", "reason": "--reason", "side": "--side", "by": "--by", "detail": "--detail",
}

var detailFlagNames = flagNames{
	"services.detail": "--detail", "contact.address": "ADDRESS", "contact.name": "--name", "comments": "TEXT", "part_of": "--part-of",
	"documents.name": "NAME", "documents.url": "URL", "documents.sha256": "--sha256",
	"at_carrier.carrier": "--carrier", "at_carrier.id": "--id", "at_carrier.support_key": "--support-key", "at_carrier.url": "--url",
}

// fieldMentions replaces the keys that error messages refer to in their text.
var fieldMentions = strings.NewReplacer("use mode ", "use --mode ", "number_type", "--type", "window_open", "the start of the window", "window_close", "the end of the window")

var (
	fieldError   = regexp.MustCompile(`(?s)^([a-z][\w.\[\]]*): (.*)`)
	fieldIndex   = regexp.MustCompile(`\[\d+\]`)
	fieldMissing = regexp.MustCompile(`^(is )?(missing|required)\b`)
)

// of returns the flag that sets the field at path, or "".
func (names flagNames) of(path string) string {
	path = fieldIndex.ReplaceAllString(path, "")
	for names[path] == "" && strings.Contains(path, ".") {
		path = path[:strings.LastIndexByte(path, '.')]
	}
	return names[path]
}

// translate rewrites the field errors of an API problem in terms of flags, and lists all missing
// flags in one message. The result keeps the problem's status, and so its exit code.
func (names flagNames) translate(err error) error {
	p, ok := errors.AsType[*admin.Problem](err)
	if !ok || p.Because != "invalid" || len(p.Errors) == 0 {
		return err
	}
	var missing, invalid []string
	for _, e := range p.Errors {
		text := generatedLine.ReplaceAllString(e.Message, "")
		switch m := fieldError.FindStringSubmatch(text); {
		case m != nil && m[1] == "cutover.evidence":
			invalid = append(invalid, "--mode on_evidence requires evidence rules, which can be set only in an order file; see cutoverctl manual evidence")
		case m == nil || names.of(m[1]) == "":
			invalid = append(invalid, text)
		case !fieldMissing.MatchString(m[2]):
			invalid = append(invalid, names.of(m[1])+": "+fieldMentions.Replace(m[2]))
		case !slices.Contains(missing, names.of(m[1])):
			missing = append(missing, names.of(m[1]))
		}
	}
	if len(missing) > 0 {
		invalid = slices.Insert(invalid, 0, missingFlags(missing))
	}
	out := *p
	if out.Detail, out.Errors = invalid[0], nil; len(invalid) > 1 {
		out.Detail = "invalid input:"
		for _, text := range invalid {
			out.Errors = append(out.Errors, admin.Mistake{Message: text})
		}
	}
	return &out
}

func missingFlags(flags []string) string {
	if !slices.Contains(flags, "--at") {
		return "missing flags: " + strings.Join(flags, ", ")
	}
	// The window follows from the flip time, and the flip time from the FOC date.
	flags = slices.DeleteFunc(flags, func(flag string) bool { return flag == "--window" })
	return "missing flags: " + strings.Join(flags, ", ") + "; to flip on the FOC date instead, record that date first (see cutoverctl orders)"
}

// inFlagTerms rewrites the edge's response to a plan, unless the input was an order file.
func (c *planInput) inFlagTerms(p *admin.Planned, err error) error {
	if c.File != "" {
		return err
	}
	for i := range p.Lint.Findings {
		if f := &p.Lint.Findings[i]; f.Name == "loa_missing" && len(c.Numbers) > 0 {
			f.Do = "after the customer signs the LOA, add --loa-signed DATE"
		}
	}
	return planFlagNames.translate(err)
}
