package demo

import (
	"fmt"
	"path/filepath"
	"strings"
	"text/tabwriter"
)

// more lists every number, address, test line and command of the demo.
func (b *Board) more(i Introduction) string {
	var t strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&t, format+"\n", args...) }
	first := i.Sites[0]
	line("%s", b.Bold("All numbers"))
	t.WriteString(numberTable(b, i.Numbers, i.Cutting))

	line("\n%s", b.Bold("Addresses"))
	for _, s := range i.Sites {
		line("  %-10s  %s, UDP and TCP; admin API http://%s", s.ID, s.Listen, s.Admin)
	}
	for _, g := range first.Gateways {
		line("  %-10s  %s, gateway", g.Name(), g.Addr())
	}
	line("  %-10s  %s, in memory", "redis", first.Redis)
	if i.Kept != "" {
		line("  %-10s  in %s", "records", i.Kept)
	} else {
		line("  %-10s  %s", "records", filepath.Join(first.DataDir, "records"))
		line("  %-10s  deleted on exit; use --data DIR to keep them", "")
	}

	line("\n%s", b.Bold("More ways to call"))
	line("  override    use --call with --override speakops, or add the header")
	line("              X-SpeakOps-Route: speakops to any call")
	line("  test lines  sip:milliwatt@%s, also echo, readback, meter, busy,", first.Listen)
	line("              reject-503 and more, all answered by the edge")
	line("  SIPp        sipp %s -sf integration/sipp/uac_answered.xml \\", first.Listen)
	line("                -i %s -s %s -key gateway %s -m 1", first.Listen.Addr(), AnsweredByLegacy, LegacyA)
	line("  readiness   curl -s http://%s/readyz", first.Admin)
	if i.Cutting != nil {
		b.moreOfCutover(line, i)
	}
	return t.String()
}

// moreOfCutover says how to take part in the cutover.
func (b *Board) moreOfCutover(line func(string, ...any), i Introduction) {
	line("\n%s", b.Bold("The cutover"))
	line("%s", indent(fmt.Sprintf("The cutover for port order %s flips %d numbers on every edge at the same instant, while %s places test calls to them. "+
		"%s (operator) plans, rehearses and arms the cutover, and %s (approver) approves it. CUTOVERCTL_CONFIG has both tokens: "+
		"commands run as %s by default; add --edge %s to run them as %s.", OrderID, len(i.Cutting), b.Demo, Anna, Bo, Anna, Bo, Bo), 2))
	line("\n  Explain how a number is routed:")
	line("  %s explain %s", i.Commands.Cutoverctl, i.Cutting[0].PublicNumber)
	line("\n  Roll back to legacy after the flip:")
	for _, command := range i.Commands.rollBack() {
		line("  %s", command)
	}
}

func numberTable(b *Board, numbers, cutting []Number) string {
	var t strings.Builder
	w := tabwriter.NewWriter(&t, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "  public_number\trouting_authority\tporting_state\tresult")
	for _, n := range numbers {
		fmt.Fprintf(w, "  %s\t%s\t%s\t%s\n", n.PublicNumber, n.RoutingAuthority, n.PortingState, n.Happens)
	}
	if n := len(cutting); n > 0 {
		fmt.Fprintf(w, "  %s\t%s\t%s\tflips, through ...%s\n", cutting[0].PublicNumber, cutting[0].RoutingAuthority, cutting[0].PortingState, cutting[n-1].PublicNumber[8:])
	}
	fmt.Fprintln(w, "  any other\t-\t-\tunknown number: 404")
	w.Flush()
	head, rest, _ := strings.Cut(t.String(), "\n")
	return b.Dim(head) + "\n" + rest
}
