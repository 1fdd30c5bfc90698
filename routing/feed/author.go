package feed

import (
	"context"
	"strings"
	"unicode"
)

// Author describes who makes a change and why. It is stored in the history of each number.
type Author struct {
	Who    string `json:"who,omitempty"`
	Via    string `json:"via,omitempty"`    // the path: api, console, import, restore, settling...
	Source string `json:"source,omitempty"` // the file or cutover
	Reason string `json:"reason,omitempty"`
	// Approver is the second person. If it is set, changes that need approval are accepted.
	Approver string `json:"approved_by,omitempty"`
}

type authorKey struct{}

// WithAuthor returns a context whose writes are attributed to a.
func WithAuthor(ctx context.Context, a Author) context.Context {
	return context.WithValue(ctx, authorKey{}, a)
}

// author returns the Author of ctx, or the store's default.
func (s *Store) author(ctx context.Context) Author {
	if a, ok := ctx.Value(authorKey{}).(Author); ok {
		return a
	}
	return s.opts.Author
}

// encode returns the author's columns of a history entry.
func (a Author) encode() string {
	columns := []string{a.Via, a.Who, a.Approver, a.Source, a.Reason}
	for i, text := range columns {
		columns[i] = strings.Map(func(r rune) rune {
			if unicode.IsPrint(r) {
				return r
			}
			return ' '
		}, strings.ToValidUTF8(text[:min(len(text), maxValue)], ""))
	}
	return strings.Join(columns, "\t")
}

// Details returns the source, approver and reason as a suffix for a line of text, or "".
func (a Author) Details() (text string) {
	for _, part := range [][2]string{{"; from ", a.Source}, {"; approved by ", a.Approver}, {"; reason: ", a.Reason}} {
		if part[1] != "" {
			text += part[0] + part[1]
		}
	}
	return text
}
