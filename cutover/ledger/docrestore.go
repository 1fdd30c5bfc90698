package ledger

import (
	"context"
	"fmt"
)

// Restore writes a copy of a document at the revision that it had, unless Redis has the same or a
// newer one, and reports whether it did. The revision is the time of the last edit, which approvals
// and the automatic rollback compare.
func (d *Documents) Restore(ctx context.Context, doc Document) (bool, error) {
	if err := checkID(doc.ID, ""); err != nil {
		return false, fmt.Errorf("while accessing %s data: %w", d.kind, err)
	}
	if len(doc.Bytes) > MaxDocument || doc.Revision == 0 || doc.Revision >= 1<<53 {
		return false, fmt.Errorf("%s %s: the copy is too large or its revision is invalid", d.kind, doc.ID)
	}
	_, _, err := d.ledger.run(ctx, request{step: docStep, key: d.ledger.keys.docs(d.kind), args: []any{"restore", doc.ID, Expect(doc.Revision).arg(), string(doc.Bytes), "", ""}})
	if refused, ok := spoken(err); ok && refused.word == "conflict" {
		return false, nil
	}
	return err == nil, err
}
