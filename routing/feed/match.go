package feed

import (
	"fmt"
	"strings"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

// Match is what records must say: a value for each field, as the store has it; empty
// for those that say nothing.
type Match map[string]string

// ReadMatch reads conditions such as porting_state=armed, in the words of files. The
// error names what may stand there.
func ReadMatch(conditions []string) (Match, error) {
	m := Match{}
	for _, c := range conditions {
		name, text, ok := strings.Cut(c, "=")
		f := named[name]
		if !ok || f == nil {
			return nil, fmt.Errorf("invalid filter %.80q; use FIELD=VALUE, such as porting_state=armed; valid fields are %s", c, columns())
		}
		if isPhoneNumber(name, text) {
			text = strictly(e164.Plan{}, text)
		}
		value, err := "", error(nil)
		if strings.TrimSpace(text) != "" {
			value, _, err = cell{name, text}.stored(f)
		}
		if err == nil {
			err = f.read(new(routing.Number), value)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: found %s, expected %s", name, foundOf(text, err), expectedOf(f, err))
		}
		m[name] = value
	}
	return m, nil
}

// Holds says whether a record says all of it. Names are compared as everywhere.
func (m Match) Holds(n *routing.Number) bool {
	for name, want := range m {
		if !routing.SameName(named[name].show(n), want) {
			return false
		}
	}
	return true
}
