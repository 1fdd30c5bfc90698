package manual

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func pagesOf(results []Place) (pages []string) {
	for _, r := range results {
		pages = append(pages, r.Page)
	}
	return pages
}

// A search for an industry term shows its definition and the page that covers it.
func TestSearchFindsIndustryTerms(t *testing.T) {
	for term, page := range map[string]string{
		"LSR": "orders", "CSR": "orders", "FOC": "orders", "LOA": "orders", "CNAM": "orders", "E911": "orders",
		"BTN": "partial-ports", "RespOrg": "toll-free", "NPAC": "lookups", "LRN": "lookups", "SPID": "lookups",
		"DID": "glossary", "SBC": "glossary", "PSAP": "glossary", "CDR": "records", "STIR/SHAKEN": "stir-shaken", "T.38": "fax",
	} {
		results, _ := Find(term)
		if pages := pagesOf(results); !slices.Contains(pages, page) || !slices.Contains(pages, "glossary") {
			t.Errorf("%s finds %s, want %s and glossary", term, pages, page)
		}
	}
}

func TestSearchFindsEveryGlossaryTerm(t *testing.T) {
	for _, row := range places() {
		if row.Page != "glossary" || row.Heading != "Industry terms" {
			continue
		}
		terms, _, _ := strings.Cut(row.Text, " | ")
		for term := range strings.SplitSeq(terms, ", ") {
			results, _ := Find(term)
			if !slices.ContainsFunc(results, func(r Place) bool { return r.Text == row.Text }) {
				t.Errorf("%s does not find its definition, only %s", term, pagesOf(results))
			}
		}
	}
}

// One of the first three results has the answer.
func TestSearchAnswersQuestions(t *testing.T) {
	for _, c := range []struct{ question, answer string }{
		{"partial port", "partial port"},
		{"toll free", "toll-free"},
		{"fax machine", "fax"},
		{"managed redis", "Managed Redis"},
		{"can I port the BTN and leave the other numbers", "partial port takes the BTN"},
		{"how do I move an 800 number", "toll-free"},
		{"does the edge verify caller ID signatures", "verify signatures"},
		{"does it work with ElastiCache", "ElastiCache"},
		{"the FOC date changed", "reschedule"},
		{"FOC date changed", "cutoverctl reschedule"},
		{"verify flip", "flip worked on every edge"},
		{"where number routes", "cutoverctl explain"},
		{"pause all flips during an outage", "pause every scheduled flip"},
		{"the port was rejected because of a wrong PIN", "orders reject"},
		{"how long are CDRs kept", "records.max_bytes"},
		{"force a number to the old provider", "force_legacy"},
		{"which firewall ports do I open", "5060"},
		{"how do I cancel a port", "To cancel a port"},
		{"callers hear that the number is not in service", "disconnects a number"},
		{"add a second edge", "--like edge-1"},
		{"what does settle mean", "a cutover permanent"},
		{"rotate the token key", "rotate the key"},
		{"send alerts to pagerduty", "Alertmanager"},
		{"twilio trunk setup", "Twilio trunk"},
		{"move the cutover to a later time", "later time"},
		{"who changed this number", "logged with its author"},
		{"block a robocaller", "blocked_callers"},
	} {
		results, _ := Find(c.question)
		results = results[:min(3, len(results))]
		if !slices.ContainsFunc(results, func(r Place) bool { return strings.Contains(strings.ToLower(r.Text), strings.ToLower(c.answer)) }) {
			t.Errorf("%q does not find %q:", c.question, c.answer)
			for _, r := range results {
				t.Logf("%s: %s: %s", r.Page, r.Heading, r.Text)
			}
		}
	}
}

func TestLinksToHeadingsResolve(t *testing.T) {
	anchor := strings.NewReplacer(" ", "-", "'", "", ",", "", ":", "", ".", "")
	headings := map[string]bool{}
	for _, p := range places() {
		headings[p.Page+"#"+anchor.Replace(strings.ToLower(p.Heading))] = true
	}
	link := regexp.MustCompile(`\]\((?:([a-z-]+)\.md)?(#[^)]+)\)`)
	for _, p := range Pages() {
		source, _ := Markdown(p.Name) // TestPagesAreListedAndLinked reports a missing page
		for _, m := range link.FindAllStringSubmatch(string(source), -1) {
			if !headings[cmp.Or(m[1], p.Name)+m[2]] {
				t.Errorf("%s.md: %s does not lead to a heading", p.Name, m[0])
			}
		}
	}
}
