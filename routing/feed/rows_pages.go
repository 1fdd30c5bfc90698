package feed

import (
	"fmt"
	"regexp"
	"strconv"
)

// The squashed keys with which APIs describe their pages.
var (
	nextKey     = regexp.MustCompile(`next|continuation|^(has|is)?more|truncated|^(end)?cursor$|^after$`)
	previousKey = regexp.MustCompile(`^(has)?prev`)
	pagesKey    = regexp.MustCompile(`^(total(number)?(of)?|num|numberof)?pages$|^(total)?pagecount$|^lastpage$`)
	totalKey    = regexp.MustCompile(`^(odata)?count$|^total(count|size|results?|records?|elements|items|entries|rows|numbers)*$|^(records?|results?|items?)(total|count)$`)
)

// pages collects the paging information of the API replies in a file.
type pages struct {
	read     int    // replies
	next     string // key with which the last reply points to another
	previous string // the same for the first reply
	stated   int    // number of pages
	total    int    // number of records
}

// observe records a member of an envelope. It reports whether that is a paging key,
// whose value is then not a phone number.
func (p *pages) observe(m node, depth int) bool {
	key := squashed(m.key)
	text, _ := scalar(m.text)
	count, _ := strconv.Atoi(text)
	set := !isEmptyJSON(m.text) && text != "0" && text != "-1" && m.text[0] != 'n' && m.text[0] != 'f'
	switch {
	case nextKey.MatchString(key), key == "rel" && text == "next":
		if set {
			p.next = m.key
		}
	case previousKey.MatchString(key):
		if set && p.read == 1 {
			p.previous = m.key
		}
	case pagesKey.MatchString(key):
		p.stated = max(p.stated, count)
	case totalKey.MatchString(key):
		p.total = max(p.total, count)
	default:
		if (m.isObject() || m.isList() && key == "links") && depth < maxNesting {
			for child := range m.children {
				p.observe(child, depth+1)
			}
		}
		return false
	}
	return true
}

// checkPages warns if the file holds only some pages of an API reply.
func (r *rowReader) checkPages() {
	var evidence string
	switch p := r.pages; {
	case r.stop != nil:
		return
	case p.total > max(r.added, r.total) && len(r.errs.All) == 0:
		evidence = fmt.Sprintf("it has %d of %d records", r.added, p.total)
	case p.stated > p.read:
		evidence = fmt.Sprintf("it has %d of %d pages", p.read, p.stated)
	case p.next != "":
		evidence = quoted(p.next) + " points to a next page"
	case p.previous != "":
		evidence = quoted(p.previous) + " points to a previous page"
	default:
		return
	}
	r.partial = true
	r.note("%s: warning: the file is only part of a paginated API response (%s); fetch all pages and concatenate them into one file", r.file, evidence)
}
