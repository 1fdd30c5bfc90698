package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge/admin"
)

type explainCmd struct {
	Number string `arg:"" optional:"" placeholder:"NUMBER" help:"Called number, in E.164 format or as dialed on --trunk."`
	At     moment `placeholder:"TIME" help:"Evaluate the call at this time: an RFC 3339 timestamp, or an offset such as +90m or -10s (default: now)."`
	Trunk  string `placeholder:"TRUNK" help:"Inbound trunk of the call."`
	Caller string `placeholder:"NUMBER" help:"Calling number."`
	Forced string `enum:"legacy,speakops," default:"" placeholder:"SIDE" help:"Simulate a test call that is forced to legacy or speakops."`
	PSAP   bool   `name:"psap" help:"Treat the call as an emergency (PSAP) callback."`
	File   string `type:"existingfile" placeholder:"FILE" help:"Explain each call in a CSV file (header: number,trunk,caller,at) or a decision record file (.jsonl), and report routing changes."`
}

// Run asks the edge's own Decide, for one call or a file of them.
func (c *explainCmd) Run(ctx context.Context, d *desk) error {
	at, err := c.At.in(time.Now())
	switch {
	case err != nil:
		return badUsage{err}
	case (c.Number == "") == (c.File == ""):
		return badUsage{errors.New("specify either a NUMBER or --file")}
	case c.File != "":
		return c.many(ctx, d, at)
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	x, err := edge.Explain(ctx, admin.Question{Number: c.Number, At: at, Trunk: c.Trunk, Caller: c.Caller, Forced: c.Forced, PSAP: c.PSAP})
	if err != nil {
		return err
	}
	return d.show(x, func(p *paper) { drawExplanation(p, &x) })
}

// revisionPrefix matches the schedule revision at the start of a timeline step. Only --json shows it.
var revisionPrefix = regexp.MustCompile(`^revision \d+: `)

func drawExplanation(p *paper, x *admin.Explanation) {
	p.line("%s  %s", p.in(bold, orElse(x.PublicNumber, "(no number)")), p.in(shadeOf(x.Kind), x.Decision))
	p.line("%s", p.in(faint, fmt.Sprintf("evaluated on %s at %s (clock uncertainty %s)", x.Edge, instant(x.At), seconds(x.ClockError))))
	p.line("")
	for _, s := range x.Steps {
		if s.Rule == "timeline" {
			s.Rule, s.Says = "schedule", revisionPrefix.ReplaceAllString(s.Says, "")
		}
		p.line("  %-12s  %s", printable(s.Rule), p.in(plain, s.Says))
	}
	p.line("")
	if x.Otherwise != "" {
		p.line("To change this result, %s.", p.in(plain, x.Otherwise))
	}
	for _, t := range x.Turnings {
		p.line("At %s, the result changes automatically to: %s", p.in(bold, instant(t.At)), p.in(plain, t.Decision))
	}
	if len(x.Turnings) == 0 {
		p.line("No change is scheduled.")
	}
}

func shadeOf(kind string) shade {
	switch kind {
	case "route":
		return good
	case "hold":
		return wary
	}
	return bad
}

// recorded is a line of a file of calls: a question, and what was decided then
// when the line is a decision record.
type recorded struct {
	admin.Question
	line     int
	because  string
	holder   string
	revision uint64
	looped   bool
}

// explained is one call of a file, answered.
type explained struct {
	Line     int    `json:"line"`
	Recorded string `json:"recorded,omitempty"`
	Same     *bool  `json:"same,omitempty"`
	Since    bool   `json:"changed_since,omitempty"` // what is known of the number is another revision than then
	admin.ExplanationOrProblem
}

// atOnce is how many calls one request asks about.
const atOnce = 500

func (c *explainCmd) many(ctx context.Context, d *desk, at time.Time) error {
	calls, err := c.read(ctx, d, at)
	if err != nil {
		return badUsage{err}
	}
	edge, err := d.edge()
	if err != nil {
		return err
	}
	var all []explained
	for len(calls) > 0 {
		now := calls[:min(atOnce, len(calls))]
		calls = calls[len(now):]
		questions := make([]admin.Question, len(now))
		for i := range now {
			questions[i] = now[i].Question
		}
		answers, err := edge.ExplainAll(ctx, questions)
		if err != nil {
			return err
		}
		for i := range min(len(now), len(answers)) {
			all = append(all, now[i].compare(answers[i]))
		}
	}
	return d.show(map[string][]explained{"calls": all}, func(p *paper) { drawExplained(p, all) })
}

// compare says whether a recorded decision would be taken again. A call that goes to the
// same side for another reason is decided the same. Where the number has another revision
// than then, another answer is what somebody wanted, and no contradiction.
func (r *recorded) compare(a admin.ExplanationOrProblem) explained {
	e := explained{Line: r.line, ExplanationOrProblem: a}
	if r.looped || !slices.Contains(routing.Reasons(), routing.Because(r.because)) {
		return e // nothing was recorded, or what decided then cannot be asked about: a limit, a loop
	}
	e.Recorded = strings.TrimSpace(r.holder + " because=" + r.because)
	same := a.Problem != nil && a.Problem.Because == r.because
	if x := a.Explanation; x != nil {
		carried := r.holder != "" && r.holder != routing.AuthorityNone.String()
		same = carried && x.Authority == r.holder || !carried && x.Because == r.because
		e.Since = !same && r.revision != 0 && x.Revision != r.revision
	}
	e.Same = &same
	return e
}

func drawExplained(p *paper, all []explained) {
	var rows [][]any
	other, since := 0, 0
	for _, e := range all {
		row := []any{e.Line, "", cell{"", plain}, "", ""}
		switch {
		case e.Problem != nil:
			row[2] = cell{e.Problem.Detail, bad}
		case e.Explanation != nil:
			row[1], row[2], row[3] = e.Explanation.PublicNumber, cell{e.Explanation.Decision, shadeOf(e.Explanation.Kind)}, e.Explanation.Trunk
		}
		switch {
		case e.Same == nil || *e.Same:
		case e.Since:
			since++
			row[4] = cell{"was " + e.Recorded + " (number updated since the call)", plain}
		default:
			other++
			row[4] = cell{"was " + e.Recorded, wary}
		}
		rows = append(rows, row)
	}
	p.table([]string{"LINE", "NUMBER", "DECISION", "TRUNK", "RECORDED"}, rows)
	if other > 0 {
		p.line("%s", p.in(wary, fmt.Sprintf("%s of %d would be routed differently", count(other, "call"), len(all))))
	}
	if since > 0 {
		p.line("%s of %d would be routed differently because the number's record changed after the call. "+
			"To use the records as they were at the time of each call, run cutoverctl replay FILE", count(since, "call"), len(all))
	}
}

// Limits of a file of calls.
const (
	maxCalls     = 100_000
	maxCallValue = 1024    // bytes of a number, trunk or caller
	maxRecord    = 1 << 20 // bytes of a decision record
)

func (c *explainCmd) read(ctx context.Context, d *desk, at time.Time) (calls []recorded, err error) {
	extension := strings.ToLower(filepath.Ext(c.File))
	records, limit := extension == ".jsonl" || extension == ".ndjson", int64(maxList)
	if records {
		limit = 1 << 40 // records are streamed, and most are not decisions
	}
	f, err := input.Open(ctx, c.File, d.In, limit)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	if records {
		calls, err = readRecords(f, c.File)
	} else {
		calls, err = readCallTable(f, c.File, d.Err)
	}
	for i := range calls {
		q := &calls[i].Question
		if q.Trunk == "" {
			q.Trunk = c.Trunk
		}
		if !at.IsZero() {
			q.At = at
		}
	}
	switch {
	case err != nil:
		return nil, err
	case len(calls) == 0:
		return nil, fmt.Errorf("%s contains no calls", c.File)
	}
	return calls, nil
}

// appendCall adds a call to those of a file, within the limits.
func appendCall(all []recorded, call *recorded, name string) ([]recorded, error) {
	switch {
	case len(all) == maxCalls:
		return nil, fmt.Errorf("%s has more than %d calls; split it into smaller files", name, maxCalls)
	case max(len(call.Number), len(call.Trunk), len(call.Caller)) > maxCallValue:
		return nil, fmt.Errorf("%s:%d: a number, trunk or caller is longer than %d bytes; expected one call per line", name, call.line, maxCallValue)
	}
	return append(all, *call), nil
}

// readCallTable reads calls from any table format that an import accepts. Numbers
// stay as they were dialed, because the edge reads them under the plan of their trunk.
func readCallTable(f io.Reader, name string, warnings io.Writer) (all []recorded, err error) {
	reader := feed.RowReader{Columns: map[string]string{"called": "public_number"}}
	notes, err := reader.Cells(f, name, func(line int, names, cells []string) (err error) {
		one := recorded{line: line}
		for i, value := range cells {
			value = strings.TrimSpace(value)
			switch column := strings.ToLower(strings.TrimSpace(names[i])); {
			case column == "public_number":
				if one.Number = value; strings.Contains(value, "+") && len(value) <= maxCallValue {
					one.Number = input.Number(value)
				}
			case column == "trunk":
				one.Trunk = value
			case column == "caller":
				one.Caller = value
			case column == "at":
				if one.At, err = moment(value).in(time.Now()); err != nil {
					return fmt.Errorf("%s:%d: at: %w", name, line, err)
				}
			case column != "":
				return fmt.Errorf("%s: unknown column %.40q; valid columns are \"number\", \"trunk\", \"caller\" and \"at\"", name, names[i])
			case value != "":
				return fmt.Errorf("%s:%d: column %d has the value %.40q but no heading; add one of these headings: number, trunk, caller, at", name, line, i+1, value)
			}
		}
		all, err = appendCall(all, &one, name)
		return err
	})
	for _, note := range notes {
		fmt.Fprintln(warnings, printable(note))
	}
	return all, err
}

// readRecords reads decision records; lines of other kinds are passed over.
func readRecords(f io.Reader, name string) (all []recorded, err error) {
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, maxRecord)
	n := 1
	for ; lines.Scan(); n++ {
		text := bytes.Trim(lines.Bytes(), " \t\ufeff")
		if len(text) == 0 {
			continue
		}
		var r struct {
			Kind         string
			PublicNumber string `json:"public_number"`
			Number       string
			Dialled      string
			Trunk        string
			Caller       string
			At           time.Time
			Because      string
			Authority    string `json:"routing_authority"`
			Revision     uint64
			Forced       string
			PSAP, Looped bool
		}
		if err := json.Unmarshal(text, &r); err != nil {
			return nil, fmt.Errorf("%s:%d: %w", name, n, err)
		}
		if r.Kind != "" && r.Kind != "decision" {
			continue
		}
		one := recorded{line: n, because: r.Because, holder: r.Authority, revision: r.Revision, looped: r.Looped}
		one.Question = admin.Question{
			Number: orElse(orElse(r.PublicNumber, r.Number), r.Dialled), Trunk: r.Trunk, Caller: r.Caller, At: r.At, Forced: r.Forced, PSAP: r.PSAP,
		}
		if all, err = appendCall(all, &one, name); err != nil {
			return nil, err
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return nil, fmt.Errorf("%s:%d: the line is longer than %d MiB; expected one decision record per line", name, n, maxRecord>>20)
	}
	return all, lines.Err()
}
