package main

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/cmd/internal/progress"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/feed"
)

type listCmd struct {
	Filter []string `arg:"" optional:"" name:"field" placeholder:"FIELD=VALUE" help:"Filter by field value, such as porting_state=armed. FIELD= matches an empty field."`
	RedisFlags
	Starting string `placeholder:"+1202" help:"List only numbers with this prefix."`
	Limit    int    `default:"1000" help:"Maximum number of records to print, sorted by phone number. The reported total includes matches that are not printed."`
	JSON     bool   `name:"json" help:"Print JSON Lines in the same format as the get command, including revisions."`
}

// Run prints a line for each record that matches, in order of numbers, and how
// many there are on standard error.
func (c *listCmd) Run(ctx context.Context, s streams) error {
	match, err := feed.ReadMatch(c.Filter)
	if err != nil {
		return badConfig{err}
	}
	starting := ""
	if c.Starting != "" {
		if starting, err = e164.ReadPart(c.Starting); err != nil {
			return badConfig{fmt.Errorf("--starting: invalid number prefix %.40q; use the form +1202", c.Starting)}
		}
		starting = "+" + strings.TrimPrefix(starting, "+")
	}
	if c.Limit < 1 {
		return badConfig{fmt.Errorf("--limit must be at least 1, not %d", c.Limit)}
	}
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	defer c.noteFlipped(ctx, s.Err)
	var bad unreadable
	shown, matched, all := []routing.Number(nil), 0, 0
	bar := progress.New(-1, s.Err)
	err = store.Each(ctx, func(n *routing.Number) error {
		bar.Add(1)
		all++
		if strings.HasPrefix(n.PublicNumber.String(), starting) && match.Holds(n) {
			if matched++; matched <= c.Limit {
				shown = append(shown, *n)
			}
		}
		return nil
	}, bad.add)
	bar.End()
	bad.tell(s)
	if err != nil {
		return err
	}
	if err := printNumbers(s.Out, shown, c.JSON); err != nil {
		return err
	}
	fmt.Fprint(s.Err, count(matched, "number"))
	if matched > len(shown) {
		fmt.Fprintf(s.Err, ", showing the first %d; raise --limit to see more", len(shown))
	}
	if all == 0 {
		fmt.Fprintf(s.Err, "; %s has no number records at all, so check the Redis address and key prefix", store.Name())
	}
	fmt.Fprintln(s.Err)
	return bad.err()
}

func printNumbers(to io.Writer, all []routing.Number, json bool) error {
	w, err := feed.NewRowWriter(to, ".jsonl", true)
	if err != nil {
		return err
	}
	for i := range all {
		if json {
			err = w.Write(&all[i])
		} else {
			_, err = fmt.Fprintln(to, lineOf(&all[i]))
		}
		if err != nil {
			return err
		}
	}
	return w.Flush()
}

// lineOf is a record as people read it.
func lineOf(n *routing.Number) string {
	var b strings.Builder
	b.WriteString(n.PublicNumber.String())
	for name, value := range feed.Fields(n) {
		if strings.ContainsAny(value, " \"=") {
			value = strconv.Quote(value)
		}
		b.WriteString(" " + name + "=" + value)
	}
	return b.String()
}

type watchCmd struct {
	Numbers []string `arg:"" optional:"" name:"number" placeholder:"NUMBER" help:"Numbers to watch (default: all)."`
	RedisFlags
	countryFlag
	JSON bool `name:"json" help:"Print JSON Lines in the same format as the get command. A deletion is {\"public_number\": ..., \"tombstone\": \"1\"}."`
}

// Run prints every write from now on as it is taken, until it is interrupted.
// When the store goes away it says so and waits for it; what was written
// meanwhile is not told.
func (c *watchCmd) Run(ctx context.Context, s streams) error {
	only, err := c.numbers(c.Numbers)
	if err != nil {
		return err
	}
	store, done, err := c.open(ctx, s)
	if err != nil {
		return err
	}
	defer done()
	w := &watcher{to: s.Out, json: c.JSON, only: only, last: make(map[e164.Number]routing.Number)}
	ready := func() { fmt.Fprintln(s.Err, "watching for changes; press Ctrl-C to stop") }
	for {
		err := store.Watch(ctx, ready, w.change, func(err error) { fmt.Fprintln(s.Err, err) })
		switch {
		case ctx.Err() != nil:
			return nil
		case !feed.IsAway(err):
			return err
		}
		fmt.Fprintln(s.Err, err)
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(time.Second):
		}
	}
}

// maxRemembered bounds the numbers of which the last state is known, to say
// what changed.
const maxRemembered = 100_000

type watcher struct {
	to   io.Writer
	json bool
	only []e164.Number
	last map[e164.Number]routing.Number
}

func (w *watcher) change(c feed.Change) error {
	n := &c.Number
	if len(w.only) > 0 && !slices.Contains(w.only, n.PublicNumber) {
		return nil
	}
	if w.json {
		if c.Deleted {
			_, err := fmt.Fprintf(w.to, "{\"public_number\": %q, \"tombstone\": \"1\", \"revision\": \"%d\"}\n", n.PublicNumber, n.Revision)
			return err
		}
		return printNumbers(w.to, []routing.Number{*n}, true)
	}
	text := lineOf(n)
	if c.Deleted {
		text = n.PublicNumber.String() + " deleted"
	} else if was, ok := w.last[n.PublicNumber]; ok {
		text += changed(&was, n)
	}
	if c.Deleted || len(w.last) >= maxRemembered {
		delete(w.last, n.PublicNumber)
	}
	if !c.Deleted && len(w.last) < maxRemembered {
		w.last[n.PublicNumber] = *n
	}
	_, err := fmt.Fprintln(w.to, c.At.Format("2006-01-02T15:04:05.000Z"), text)
	return err
}

// changed names the fields in which two records differ.
func changed(was, is *routing.Number) string {
	of := make(map[string]string)
	for name, value := range feed.Fields(was) {
		of[name] = value
	}
	var names []string
	for name, value := range feed.Fields(is) {
		if of[name] != value {
			names = append(names, name)
		}
		delete(of, name)
	}
	for name := range of {
		names = append(names, name)
	}
	if len(names) == 0 {
		return ""
	}
	slices.Sort(names)
	return " (changed: " + strings.Join(names, ", ") + ")"
}
