package main

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover/audit"
)

// auditCmd reads what edges have written down and looks for broken promises.
type auditCmd struct {
	Files    []string      `arg:"" type:"path" help:"Record files or directories from every edge. For a full audit, pass each edge's data_dir."`
	Config   string        `short:"c" type:"path" placeholder:"FILE" help:"Edge configuration file. The audit uses its trust settings to find routing exceptions that were granted to untrusted trunks."`
	OneClock time.Duration `placeholder:"TIME" help:"Sort calls by the host clock instead of Redis time. Use only if all edges ran on one host. TIME is the maximum delay between an INVITE and its routing decision."`
	JSON     bool          `help:"Print findings, flips and totals as JSON."`
}

// Help implements kong's second paragraph.
func (c *auditCmd) Help() string {
	return `Compares where each call went (data_dir/records) with where it should have gone, according to the journal
(data_dir/cutover/store-journal.jsonl, or the output of "cutoverctl journal export") and the cutover number lists
(data_dir/cutover/lists). Every call is checked against these guarantees:

  P1  The call went to the side (legacy or SpeakOps) that was serving the number at that time. Any exception
      (override, trusted test override, loop guard, emergency callback or rescue) met its conditions.
  P2  After any edge routes a call to the post-flip side, no edge routes a later call to the pre-flip side. The
      Porcupine checker verifies that each number's history is linearizable. Numbers with too many calls to check
      are counted separately.
  P5  The call went to only one side, and only through that side's gateways.

The audit runs offline and contacts neither the edges nor Redis. Each finding shows the records that violate a
guarantee. The report also counts anything that cannot be verified from the given files. Exits with code 4 if there
is a violation.

  sipedge audit /var/lib/sipedge-1 /var/lib/sipedge-2 /var/lib/sipedge-3 --config edge.yaml`
}

// brokenPromise ends with a code of its own: the program did its work.
type brokenPromise struct{ n int }

func (b brokenPromise) Error() string {
	if b.n == 1 {
		return "audit found 1 violation"
	}
	return fmt.Sprintf("audit found %d violations", b.n)
}

// Run implements the command.
func (c *auditCmd) Run(s streams) error {
	files, err := evidenceFiles(c.Files)
	if err != nil {
		return err
	}
	a := audit.New(nil)
	a.OneClock = c.OneClock
	if c.Config != "" {
		cfg, _, err := load(c.Config, s.Err)
		if err != nil {
			return err
		}
		trusts := map[string]audit.Trust{}
		for _, t := range cfg.Trunks {
			trusts[t.ID] = audit.Trust{TestOverride: t.Trust.TestOverride, PSAP: t.Trust.PSAPCallback}
		}
		a.Trunks(trusts)
	}
	unread := 0
	for _, file := range files {
		n, err := readEvidence(file, a)
		if err != nil {
			return err
		}
		unread += n
	}
	findings, totals := a.Findings()
	if c.JSON {
		e := json.NewEncoder(s.Out)
		e.SetIndent("", "  ")
		err = e.Encode(map[string]any{"findings": findings, "totals": totals, "unread_lines": unread})
	} else {
		err = writeAudit(s.Out, findings, totals, len(files), unread)
	}
	if err == nil && len(findings) > 0 {
		err = brokenPromise{len(findings)}
	}
	return err
}

// shownFlips bounds the table of flips; --json has all.
const shownFlips = 20

func writeAudit(w io.Writer, findings []audit.Finding, t audit.Totals, files, unread int) error {
	var b strings.Builder
	for _, f := range findings {
		fmt.Fprintln(&b, f)
	}
	fmt.Fprintf(&b, "%s: %s (%d routed, %d refused, %d held), %s\n", count(files, "file"), count(t.Decisions, "decision"), t.Routed, t.Refused, t.Held, count(t.CDRs, "call detail record"))
	if t.Waited > 0 {
		fmt.Fprintf(&b, "  %s delayed by clock uncertainty, for at most %d ms\n", count(t.Waited, "routed call"), t.LongestHold.Milliseconds())
	}
	for _, because := range slices.Sorted(maps.Keys(t.Exceptions)) {
		fmt.Fprintf(&b, "  %s routed as an exception, with reason %s\n", count(t.Exceptions[because], "call"), because)
	}
	writeJournal(&b, &t)
	for _, r := range t.Retries {
		fmt.Fprintf(&b, "  %s\n", strings.ReplaceAll(r.String(), "\n", "\n  "))
	}
	for _, x := range []struct {
		n    int
		says string
	}{
		{t.StraddlingRetries, "call retries that went to a different side than the previous attempt because of a flip"},
		{t.Unaccounted, "routed calls without a CDR (still active, or the CDR is on an edge that was not included)"},
		{t.Elsewhere, "calls answered on one edge and ended on another (each has two CDRs; the CDR marked by_token has the correct end time)"},
		{t.Undecided, "answered calls without a decision record (the record is on an edge or in a file that was not included)"},
		{int(t.Gaps), "records that were dropped because an edge could not write them (those calls cannot be verified)"},
		{unread, "lines skipped (truncated, or in another schema version)"},
	} {
		if x.n > 0 {
			fmt.Fprintf(&b, "  %s: %d\n", x.says, x.n)
		}
	}
	for _, what := range slices.Sorted(maps.Keys(t.Unproved)) {
		fmt.Fprintf(&b, "  not verified (insufficient evidence): %d %s\n", t.Unproved[what], audit.DescribeUnproved(what))
	}
	if len(findings) == 0 {
		b.WriteString("no violations found in these records\n")
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// writeJournal says what the journal of revisions has shown.
func writeJournal(b *strings.Builder, t *audit.Totals) {
	if t.Entries == 0 {
		b.WriteString("  no journal found, so the audit cannot determine where calls should have gone; pass each edge's data_dir\n")
		return
	}
	fmt.Fprintf(b, "%d journal entries: %s committed, %s; %s checked against the journal\n", t.Entries, count(t.Revisions, "schedule change"), count(len(t.Flips), "flip"), count(t.ByHolder, "call"))
	for i, f := range t.Flips {
		if i == shownFlips {
			fmt.Fprintf(b, "  and %d more flips; use --json to list all\n", len(t.Flips)-i)
			break
		}
		fmt.Fprintf(b, "  %s to %-8s at %s  %s  %s\n", f.Cutover, f.To, f.At.UTC().Format("2006-01-02 15:04:05.000000Z"), near("last call before", f.Last), near("first call after", f.First))
	}
	if n := t.Linear + t.TooLong; n > 0 {
		fmt.Fprintf(b, "  porcupine: consistent routing order (linearizability) verified for %s", count(t.Linear, "number"))
		if t.TooLong > 0 {
			fmt.Fprintf(b, "; %s had too many calls to check", count(t.TooLong, "number"))
		}
		b.WriteString("\n")
	}
}

func near(what string, n *audit.Near) string {
	if n == nil {
		return what + ": none"
	}
	return fmt.Sprintf("%s %+.3f ms (%s)", what, float64(n.After)/float64(time.Millisecond), n.Edge)
}
