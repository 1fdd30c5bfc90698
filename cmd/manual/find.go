package manual

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/yuin/goldmark/ast"
	extast "github.com/yuin/goldmark/extension/ast"
)

// Place is a sentence, a row of a table or a line of code, and where it stands.
type Place struct {
	Page, Heading, Text string

	own, near map[string]bool // stems in its text, and in what stands around and above it
	topic     map[string]bool // stems in the description of its page
	title     []string        // stems of its heading, without stop words
	defines   []string        // terms in the first cell, if it is a table row
}

// So many places a search shows, and of one page.
const (
	shown        = 8
	shownOfAPage = 3
)

// alike are words that people use for the same, where the pages use only some of them.
var alike = [][]string{
	{"spreadsheet", "excel", "xlsx", "csv"},
	{"shutdown", "graceful", "shut", "stop", "drain"},
	{"encrypt", "tls", "srtp"},
	{"block", "ban", "blacklist", "deny", "refuse"},
	{"silence", "sound", "audio", "hear", "heard", "mute"},
	{"undo", "revert", "rollback", "roll"},
	{"gone", "away", "lost", "silent", "unreachable", "unavailable", "down"},
	{"yesterday", "past", "since"},
	{"password", "credential", "login"},
	{"user", "people", "person", "colleague"},
	{"broken", "fail", "failure", "error", "wrong"},
	{"flood", "spam", "attack", "limit"},
	{"address", "ip", "addresses"},
	{"cert", "certificate"},
	{"config", "configuration"},
	{"graph", "dashboard", "grafana"},
	{"docker", "container", "podman"},
	{"k8s", "kubernetes", "helm"},
	{"disk", "folder", "directory"},
	{"delete", "remove"},
	{"crash", "panic", "kill"},
	{"early", "soon"},
	{"metric", "metrics", "counter"},
	{"ntp", "clock"},
	{"change", "new"},
	{"install", "package"},
	{"force", "override"},
	{"setup", "add", "connect", "configure"},
	{"robocaller", "spammer", "caller"},
	{"retention", "keep", "kept"},
	{"reject", "rejection", "refuse", "decline"},
	{"cancel", "canceled", "cancelled"},
	{"postpone", "pause", "hold", "delay"},
	{"log", "message", "ladder", "trace"},
}

// idle are words that say nothing of what is looked for.
var idle = stemsOf("a an the and or but of to in on at by for from with is are was do does did how what when where why who which i my me we our you your it its can must should not no be there this that if while up will any one may mean")

// stem is a word without its ending, so that "carriers" finds "carrier".
func stem(w string) string {
	for _, end := range []string{"ing", "ies", "ed", "es", "s"} {
		if short, ok := strings.CutSuffix(w, end); ok && len(short) > 2 && !strings.HasSuffix(w, "ss") {
			w = short
			break
		}
	}
	if len(w) > 3 {
		w = strings.TrimSuffix(w, "e")
	}
	return w
}

func stemsOf(text string) []string {
	words := strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	for i := range words {
		words[i] = stem(words[i])
	}
	return words
}

func setOf(texts ...string) map[string]bool {
	set := map[string]bool{}
	for _, text := range texts {
		for _, w := range stemsOf(text) {
			set[w] = true
		}
	}
	return set
}

// places are all of the manual, read once.
var places = sync.OnceValue(func() (all []Place) {
	for _, p := range Pages() {
		source, _ := files.ReadFile(p.Name + ".md") // a test reads every page
		heading := ""
		add := func(texts ...string) {
			near, topic, title := setOf(heading, p.Name, p.About), setOf(p.About), queryStems(heading)
			for _, text := range texts {
				all = append(all, Place{Page: p.Name, Heading: heading, Text: text, own: setOf(text), near: near, topic: topic, title: title})
			}
		}
		for n := parsed(source).FirstChild(); n != nil; n = n.NextSibling() {
			switch n := n.(type) {
			case *ast.Heading:
				heading = plain(n, source)
			case *ast.FencedCodeBlock:
				for _, line := range codeOf(n, source) {
					if strings.TrimSpace(line) != "" {
						add(strings.Join(strings.Fields(line), " "))
					}
				}
			case *extast.Table:
				for _, row := range rowsOf(n)[1:] {
					cells := make([]string, len(row))
					for i, cell := range row {
						cells[i] = plain(cell, source)
					}
					terms := strings.Split(cells[0], ", ")
					add(strings.Join(slices.DeleteFunc(cells, func(s string) bool { return s == "" }), " | "))
					all[len(all)-1].defines = terms
				}
			case *ast.List:
				for item := n.FirstChild(); item != nil; item = item.NextSibling() {
					add(sentences(plain(item, source))...)
				}
			default:
				add(sentences(plain(n, source))...)
			}
		}
	}
	return all
})

// sentences are the parts of a text that can be understood by themselves; a short one goes with
// the one before it.
func sentences(text string) (list []string) {
	for one := range strings.SplitSeq(strings.ReplaceAll(text, ". ", ".\x00 "), "\x00 ") {
		if last := len(list) - 1; last >= 0 && (len(one) < 60 || len(list[last]) < 60) {
			list[last] += " " + one
			continue
		}
		list = append(list, one)
	}
	return list
}

// Find is the places that speak most of what somebody looks for, the best first; whole says
// whether one of them has all of it.
func Find(text string) (best []Place, whole bool) {
	wanted := queryStems(text)
	type hit struct {
		at    Place
		score float64
		has   int
	}
	var hits []hit
	weights := make([]float64, len(wanted))
	for i, w := range wanted {
		weights[i] = rarity(w)
	}
	for _, p := range places() {
		h := hit{at: p}
		for i, w := range wanted {
			if strength := p.has(w); strength > 0 {
				h.has++
				h.score += strength * weights[i]
			}
		}
		h.score *= 1 + p.titleMatch(wanted)
		if h.has == len(wanted) && p.isDefinition(text) {
			h.score *= 2
		}
		if h.has > 0 {
			hits = append(hits, h)
		}
	}
	slices.SortStableFunc(hits, func(a, b hit) int { return cmp.Compare(b.score, a.score) })
	of := map[string]int{} // places of each page
	for _, h := range hits {
		if of[h.at.Page]++; of[h.at.Page] <= shownOfAPage && len(best) < shown {
			best = append(best, h.at)
		}
	}
	return best, slices.ContainsFunc(hits, func(h hit) bool { return h.has == len(wanted) })
}

// queryStems returns the stems of a query without its stop words. An acronym such as DID is
// not a stop word, and neither is the only word of a query.
func queryStems(query string) (stems []string) {
	words := strings.Fields(query)
	for _, word := range words {
		keep := len(words) == 1 || len(word) > 1 && word == strings.ToUpper(word)
		stems = append(stems, slices.DeleteFunc(stemsOf(word), func(w string) bool { return !keep && slices.Contains(idle, w) })...)
	}
	return stems
}

// titleMatch returns how closely a query matches p's heading, from 0 (no word in common) to 1
// (the same words). Headings name tasks, so a close match is usually the answer.
func (p *Place) titleMatch(query []string) float64 {
	shared := 0
	for _, w := range query {
		if slices.Contains(p.title, w) {
			shared++
		}
	}
	return float64(shared*shared) / float64(max(1, len(query)*len(p.title)))
}

// isDefinition reports whether p is the table row for exactly the term in a query.
func (p *Place) isDefinition(query string) bool {
	return slices.ContainsFunc(p.defines, func(term string) bool { return slices.Equal(stemsOf(term), queryStems(query)) })
}

// has says how well a place speaks of a word: by itself more than by what stands around it, and
// by the same word more than by one that means much the same.
func (p *Place) has(word string) float64 {
	// The page's topic only breaks ties.
	score := func(in map[string]bool, same, much float64) float64 {
		switch {
		case in[word]:
			return same
		case slices.ContainsFunc(others(word), func(w string) bool { return in[w] }):
			return much
		}
		return 0
	}
	return score(p.own, 3, 2) + score(p.near, 2, 1) + score(p.topic, 0.1, 0)
}

// rarity is more for a word that few places have.
func rarity(word string) float64 {
	n := 1
	for _, p := range places() {
		if p.own[word] {
			n++
		}
	}
	return math.Log(float64(len(places())) / float64(n))
}

// others are the words that mean much the same.
func others(word string) []string { return synonyms()[word] }

// synonyms maps each stem in alike to the stems of its groups.
var synonyms = sync.OnceValue(func() map[string][]string {
	all := map[string][]string{}
	for _, group := range alike {
		stems := stemsOf(strings.Join(group, " "))
		for _, w := range stems {
			all[w] = append(all[w], stems...)
		}
	}
	return all
})
