package ledger

import (
	"context"
	"strconv"
	"strings"

	"github.com/speakops/sipedge/routing"
)

// The methods in this file use no script, so they work for a Redis user that may only read their
// keys. They do not check that the store has recovered.

// Cutovers returns the live or proposed cutover of each number, or "".
func (l *Ledger) Cutovers(ctx context.Context, numbers []routing.PublicNumber) ([]string, error) {
	fields := make([]string, len(numbers))
	for i, n := range numbers {
		fields[i] = n.String()
	}
	owners, err := l.rdb.HMGet(ctx, l.keys.tag+"numbers", fields...).Result()
	if err != nil {
		return nil, misfortune(l.rdb, err)
	}
	cutovers, live := make([]string, len(numbers)), map[string]bool{"": false}
	for i := range owners {
		owner, _ := owners[i].(string) // cutover/list; it stays for some minutes after the cutover
		id, list, _ := strings.Cut(owner, "/")
		if _, known := live[owner]; !known {
			if live[owner], err = l.schedules(ctx, id, list); err != nil {
				return nil, err
			}
		}
		if live[owner] {
			cutovers[i] = id
		}
	}
	return cutovers, nil
}

// schedules reports whether the pending or committed revision has a cutover with that list. It
// reads them in the order in which a commit moves the cutover.
func (l *Ledger) schedules(ctx context.Context, id, listPrefix string) (bool, error) {
	for _, key := range []string{"coming", "live"} {
		lists, err := l.rdb.HMGet(ctx, l.keys.tag+key, id).Result()
		if err != nil {
			return false, misfortune(l.rdb, err)
		}
		if list, ok := lists[0].(string); ok && strings.HasPrefix(list, listPrefix) {
			return true, nil
		}
	}
	return false, nil
}

// Peek returns all documents with one command, in no order. It suits kinds that have only a few.
func (d *Documents) Peek(ctx context.Context) ([]Document, error) {
	stored, err := d.ledger.rdb.HGetAll(ctx, d.ledger.keys.docs(d.kind)).Result()
	if err != nil {
		return nil, misfortune(d.ledger.rdb, err)
	}
	var all []Document
	for id, value := range stored {
		head, text, _ := strings.Cut(value, "\n")
		if revision, err := strconv.ParseUint(head, 10, 64); err == nil {
			all = append(all, Document{id, revision, []byte(text)})
		}
	}
	return all, nil
}
