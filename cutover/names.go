package cutover

import (
	"fmt"
	"regexp"
	"strings"
)

// Name is the edge.id that people gave the edge.
func (m MemberID) Name() string {
	name, _, _ := strings.Cut(string(m), "~")
	return name
}

// OffCommand is what people type when the edge is stopped for good.
func (m MemberID) OffCommand() string {
	return fmt.Sprintf(`cutoverctl edges declare-off %s --reason "permanently stopped"`, m)
}

// identity is a MemberID with the nonce of a journal. A generation has a number for
// its name.
var identity = regexp.MustCompile(`[\w.-]*[A-Za-z_.-][\w.-]*~[A-Z2-7]{26}`)

// ShortNames makes texts for people name edges as people do. Where text speaks of two
// identities of one name, both stay whole.
func ShortNames(text string) *strings.Replacer {
	meant := map[string]string{}
	for _, id := range identity.FindAllString(text, -1) {
		name := MemberID(id).Name()
		if other, ok := meant[name]; ok && other != id {
			id = ""
		}
		meant[name] = id
	}
	var pairs []string
	for name, id := range meant {
		if id != "" {
			pairs = append(pairs, id, name)
		}
	}
	return strings.NewReplacer(pairs...)
}
