package admin

import (
	"cmp"
	"container/heap"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/feed"
)

type numberListIn struct {
	After     string `query:"after" maxLength:"32" doc:"Start after this number. Use the value of the \"next\" field in the previous response."`
	Limit     int    `query:"limit" minimum:"1" maximum:"1000" default:"100"`
	Prefix    string `query:"prefix" maxLength:"32" doc:"Return only numbers with this prefix, such as +1202."`
	Suffix    string `query:"suffix" maxLength:"15" pattern:"^[0-9]*$" doc:"Return only numbers that end with these digits, such as 0143."`
	State     string `query:"porting_state" maxLength:"40"`
	Authority string `query:"routing_authority" enum:"legacy,speakops,none"`
	Customer  string `query:"customer_assignment" maxLength:"256"`
	Override  bool   `query:"override" doc:"Return only numbers with an override."`
}

// list walks the whole table for a page, one walk at a time: it holds millions.
func (s *numbers) list(_ context.Context, in *numberListIn) (page NumberPage, err error) {
	var after routing.PublicNumber
	if in.After != "" {
		if after, err = parseNumber(in.After); err != nil {
			return page, err
		}
	}
	wants, err := in.wants()
	if err != nil {
		return page, NewProblem(http.StatusUnprocessableEntity, "invalid", "%s", err)
	}
	select {
	case s.one <- struct{}{}:
		defer func() { <-s.one }()
	default:
		return page, NewProblem(http.StatusServiceUnavailable, "busy", "the edge is busy listing numbers for another request; try again shortly").RetryAfter(time.Second)
	}
	least := &lowest{}
	s.table.Range(func(n routing.Number) bool {
		if n.PublicNumber > after && wants(&n) {
			heap.Push(least, n)
			if least.Len() > in.Limit+1 {
				heap.Pop(least)
			}
		}
		return true
	})
	slices.SortFunc(*least, func(a, b routing.Number) int { return cmp.Compare(a.PublicNumber, b.PublicNumber) })
	page.Numbers = []NumberRecord{}
	for i := range *least {
		if i == in.Limit {
			page.Next = page.Numbers[i-1].PublicNumber
			break
		}
		page.Numbers = append(page.Numbers, recordOf(&(*least)[i]))
	}
	return page, nil
}

// wants reads what is asked for as `sipedge numbers list` does: a word that no record
// can say is a mistake, and not an empty answer.
func (in *numberListIn) wants() (func(*routing.Number) bool, error) {
	var says []string
	for name, value := range map[string]string{"porting_state": in.State, "routing_authority": in.Authority, "customer_assignment": in.Customer} {
		if value != "" {
			says = append(says, name+"="+value)
		}
	}
	match, err := feed.ReadMatch(says)
	prefix := ""
	if err == nil && in.Prefix != "" {
		if prefix, err = e164.ReadPart(in.Prefix); err != nil {
			err = fmt.Errorf("prefix: invalid number prefix %q; use the form +1202", in.Prefix)
		}
		prefix = "+" + strings.TrimPrefix(prefix, "+")
	}
	return func(n *routing.Number) bool {
		return (!in.Override || n.Override.Kind != routing.OverrideNone) && in.ofDigits(n, prefix) && match.Holds(n)
	}, err
}

func (in *numberListIn) ofDigits(n *routing.Number, prefix string) bool {
	digits := n.PublicNumber.String()
	return strings.HasPrefix(digits, prefix) && strings.HasSuffix(digits, in.Suffix)
}

// lowest is a heap with the highest number on top.
type lowest []routing.Number

func (l lowest) Len() int           { return len(l) }
func (l lowest) Less(i, j int) bool { return l[i].PublicNumber > l[j].PublicNumber }
func (l lowest) Swap(i, j int)      { l[i], l[j] = l[j], l[i] }

// Push implements heap.Interface.
func (l *lowest) Push(x any) { *l = append(*l, x.(routing.Number)) }

// Pop implements heap.Interface.
func (l *lowest) Pop() any {
	last := len(*l) - 1
	n := (*l)[last]
	*l = (*l)[:last]
	return n
}
