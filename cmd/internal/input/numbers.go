package input

import (
	"errors"
	"fmt"
	"strings"

	"github.com/speakops/sipedge/routing/e164"
)

// maxNumbers limits how many numbers the ranges of one command line expand to.
const maxNumbers = 2_000_000

// Numbers reads numbers and ranges of the command line as people write them; country
// is that of --country, or "". The error names all that are none.
func Numbers(texts []string, country string) ([]e164.Span, error) {
	plan, known := e164.PlanFor(country)
	if !known && country != "" {
		return nil, fmt.Errorf("--country: unknown country %.20q; use a two-letter code, such as US or DE", country)
	}
	all := make([]e164.Span, 0, len(texts))
	var wrong []string
	total := 0
	for _, text := range texts {
		span, err := plan.ReadText(text)
		if errors.Is(err, e164.ErrWhichCountry) {
			err = fmt.Errorf("%w; add --country, such as --country US", err)
		}
		if err != nil {
			wrong = append(wrong, fmt.Sprintf("%.40q is %v", text, err))
		}
		all = append(all, span)
		total += int(span.Last-span.First) + 1
	}
	if total > maxNumbers {
		wrong = append(wrong, fmt.Sprintf("too many numbers: %d; the limit is %d per command", total, maxNumbers))
	}
	if len(wrong) > 0 {
		return nil, errors.New(strings.Join(wrong, "\n"))
	}
	return all, nil
}

// Number is a number in E.164; a text that is none stays as it is, for the edge to
// say why.
func Number(text string) string {
	if span, err := (e164.Plan{}).ReadText(text); err == nil && span.First == span.Last {
		return span.First.String()
	}
	return text
}
