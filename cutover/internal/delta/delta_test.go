package delta

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
)

func drawRevision(t *rapid.T, number uint64) *cutover.Revision {
	r := &cutover.Revision{
		ID: cutover.RevisionID(fmt.Sprintf("%032x", number)), Previous: cutover.RevisionID(fmt.Sprintf("%032x", number-1)), Number: number,
		Members: []cutover.MemberID{"edge-1~a", "edge-2~b"}[:rapid.IntRange(1, 2).Draw(t, "members")],
		Fleet:   cutover.Fleet{Guard: time.Second, Lead: 2 * time.Second, PrepareTimeout: 5 * time.Second},
	}
	for i := range 8 {
		c := cutover.Cutover{ID: cutover.ID(fmt.Sprint("c-", i)), List: cutover.ListID(strings.Repeat("a", 64)), Count: 1, First: routing.Legacy}
		switch variant := rapid.IntRange(0, 3).Draw(t, "variant"); variant {
		case 0:
			continue
		case 1:
		default:
			c.Turns = []routing.Turn{{At: time.Unix(1_800_000_000+int64(variant), 0), Authority: routing.SpeakOps}}
		}
		r.Schedule = append(r.Schedule, c)
	}
	return r
}

func TestRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		prev, next := drawRevision(t, 7), drawRevision(t, 8)
		encode := func(v any) string {
			text, err := json.Marshal(v)
			if err != nil {
				t.Fatal(err)
			}
			return string(text)
		}
		before := encode(prev)
		var d Delta
		if err := json.Unmarshal([]byte(encode(Between(prev, next))), &d); err != nil {
			t.Fatal(err)
		}
		for _, c := range d.Changes.Schedule {
			if old := prev.Cutover(c.ID); old != nil && equal(old, &c) {
				t.Errorf("unchanged cutover %s is in the delta", c.ID)
			}
		}
		got, err := d.Apply(prev)
		if err != nil || encode(got) != encode(next) {
			t.Fatalf("got %s, %v; want %s", encode(got), err, encode(next))
		}
		if encode(prev) != before {
			t.Error("Apply modified the predecessor")
		}
		if _, err := d.Apply(next); err == nil {
			t.Error("Apply accepted the wrong predecessor")
		}
	})
}
