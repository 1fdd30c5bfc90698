package backup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/runner"
	"github.com/speakops/sipedge/sipedge/admin"
)

// What a restore does to the chain of the store (see admin.RestorePlan).
const (
	restored = "restored"
	replaced = "replaced"
	kept     = "kept"
	resumed  = "resumed"
)

// mark says in the store that a backup was restored, and whether all of it was.
type mark struct {
	Revision cutover.RevisionID `json:"revision"` // that took the place of the one in the backup
	Done     bool               `json:"done"`
}

// PlanRestore implements admin.Backups.
func (svc *Service) PlanRestore(ctx context.Context, of admin.RestoreOf) (admin.RestorePlan, error) {
	plan, _, _, err := svc.plan(ctx, of)
	return plan, problem(err)
}

// plan finds out whether somebody still knows the chain. Whoever does knows more than a
// backup, and then the chain is left alone.
func (svc *Service) plan(ctx context.Context, of admin.RestoreOf) (plan admin.RestorePlan, rev *cutover.Revision, s ledger.Status, err error) {
	if svc.o.Writer == nil {
		return plan, nil, s, notAWriter()
	}
	if rev, err = cutover.DecodeRevision(of.Committed); err != nil {
		return plan, nil, s, admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "committed: %s", err)
	}
	if s, err = svc.o.Chain.Status(ctx, rev.ID); err != nil {
		return plan, rev, s, err
	}
	beats, err := svc.o.Runner.Fleet(ctx)
	if err != nil {
		return plan, rev, s, err
	}
	if why := known(&s, beats); why != "" {
		return plan, rev, s, admin.NewProblem(http.StatusConflict, "recovering", "cannot restore yet: the edges may still recover their own cutover state, which could be newer than the backup (%s)", why)
	}
	there := false
	if s.Recovered {
		if _, there, err = svc.done.Read(ctx, string(rev.ID)); err != nil {
			return plan, rev, s, err
		}
	}
	switch own := s.Committed; {
	case there:
		plan = admin.RestorePlan{Chain: resumed, Says: "The cutover state was already restored from this backup. Only missing data will be added."}
	case own == nil:
		plan = admin.RestorePlan{Chain: restored, Says: "Neither Redis nor any edge has cutover state. It will be restored from the backup."}
	case own.ID == rev.ID || slices.Contains(s.Passed, rev.ID) || slices.ContainsFunc(rev.Members, func(m cutover.MemberID) bool { return own.Has(m) && !slices.Contains(s.Off, m) }):
		plan, err = svc.keepChain(beats, &s)
	case len(own.Schedule) > 0 && own.Previous != rev.ID:
		err = admin.NewProblem(http.StatusConflict, "other_chain", "cannot restore: cutover %s was armed after Redis was reinitialized; cancel it or let it settle, then restore again", own.Schedule[0].ID)
	default:
		plan = admin.RestorePlan{Chain: replaced, Says: "Redis was reinitialized after this backup and has no active cutovers. " +
			"The backup will replace the cutover state in Redis, and edges will reject calls for a few seconds while they rejoin."}
	}
	if silent := silentMembers(rev, beats, s.Now); err == nil && len(silent) > 0 && (plan.Chain == restored || plan.Chain == replaced) {
		plan.Says += fmt.Sprintf(" Verify that these unresponsive edges are stopped: %s. An edge that is still running with its old data directory would keep routing calls with stale data.", strings.Join(silent, ", "))
	}
	return plan, rev, s, err
}

// silentMembers are the edges of a backup of which nothing is heard, by their names. Those
// that run without their old data folder are heard under the same name.
func silentMembers(rev *cutover.Revision, beats []runner.Beat, now time.Time) (names []string) {
	for _, m := range rev.Members {
		heard := slices.ContainsFunc(beats, func(b runner.Beat) bool { return b.Edge.Name() == m.Name() && now.Sub(b.At) < runner.Missing })
		if !heard && !slices.Contains(names, m.Name()) {
			names = append(names, m.Name())
		}
	}
	return names
}

// known says who may still know a chain while the store does not: an edge that goes by
// one, or one that the store waits for.
func known(s *ledger.Status, beats []runner.Beat) string {
	if s.Recovered {
		return ""
	}
	for i := range beats {
		if b := &beats[i]; b.Number > 0 && s.Now.Sub(b.At) < runner.Missing {
			return fmt.Sprintf("%s still has version %d of the cutover state", b.Edge, b.Number)
		}
	}
	for _, o := range s.Blocked {
		if o.Why == cutover.WhyReport || o.Why == cutover.WhyJournal {
			return s.Blocked.Error()
		}
	}
	if s.Changed && s.Committed != nil {
		return "Redis just restarted with older data; try again in a moment"
	}
	return ""
}

// keepChain leaves the chain to the edges that have it. Another one may have numbers that
// are newer than those of the backup.
func (svc *Service) keepChain(beats []runner.Beat, s *ledger.Status) (admin.RestorePlan, error) {
	for i := range beats {
		if b := &beats[i]; b.Numbers > svc.o.Table.Len() && s.Now.Sub(b.At) < runner.Missing {
			return admin.RestorePlan{}, admin.NewProblem(http.StatusConflict, "newer_elsewhere",
				"%s still has %d numbers and this edge has only %d, so that edge may have records that are newer than the backup. "+
					"Run cutoverctl numbers reapply on that edge, then run the restore there", b.Edge, b.Numbers, svc.o.Table.Len())
		}
	}
	return admin.RestorePlan{Chain: kept, Says: "The edges still have the latest cutover state, orders and plans. These are kept, and only missing numbers will be added."}, nil
}

// RestoreChain implements admin.Backups. Asked again once edges have joined, it takes
// the lost ones out of the fleet.
func (svc *Service) RestoreChain(ctx context.Context, by admin.Person, of admin.RestoreOf) (admin.RestorePlan, error) {
	plan, rev, s, err := svc.plan(ctx, of)
	if err == nil && plan.Chain == resumed && s.Committed.Has(svc.o.Runner.Self()) {
		_, err = svc.o.Runner.Remove(ctx, by.Name)
	}
	if err != nil || plan.Chain == kept || plan.Chain == resumed {
		return plan, problem(err)
	}
	if s.Committed != nil {
		if err := svc.leaveChain(ctx, by, &s); err != nil {
			return plan, problem(err)
		}
	}
	next := successor(rev, s.Committed)
	if err := svc.begin(ctx, by, of, next); err != nil {
		return plan, problem(err)
	}
	text, err := json.Marshal(mark{Revision: next.ID})
	if err == nil {
		detail, _ := json.Marshal(map[string]any{"backup": of.At, "journal": of.Journal, "revision": next.ID, "in_place_of": rev.ID})
		_, err = svc.done.Write(ctx, ledger.Change{ID: string(rev.ID), Bytes: text, Note: ledger.Note{Kind: "restored", Who: by.Name, Detail: string(detail)}})
	}
	return plan, problem(err)
}

// numberGap is how far the number of a restored revision lies above all that is known. An
// edge of the lost fleet that turns up after all may have seen more revisions than the
// backup; it must find itself behind, and join like any other.
const numberGap = 1_000_000

// successor is the revision that takes the place of the backup's. It says the same of
// every number.
func successor(rev, now *cutover.Revision) *cutover.Revision {
	next := *rev
	next.ID, next.Previous, next.Number = runner.NewRevisionID(), rev.ID, rev.Number+numberGap
	if now != nil {
		next.Number = max(next.Number, now.Number+numberGap)
	}
	return &next
}

// begin starts a generation with that revision. All its members are lost, which is the
// word of whoever restores; a report on behalf of one of them brings the revision, and
// the recovery takes it because nobody knows of another.
func (svc *Service) begin(ctx context.Context, by admin.Person, of admin.RestoreOf, next *cutover.Revision) error {
	const tries = 10 // edges begin generations too
	for range tries {
		s, err := svc.o.Chain.Status(ctx)
		if err != nil {
			return err
		}
		beats, err := svc.o.Runner.Fleet(ctx)
		if err != nil {
			return err
		}
		// Above all that any edge has promised: entries of the old journal and of the new
		// one never share a name.
		number := max(of.Generation, s.Generation.Number)
		for i := range beats {
			number = max(number, beats[i].Generation.Number)
		}
		g, err := svc.o.Chain.Begin(ctx, number+1, s.Generation, s.Life)
		var other *ledger.GenerationError
		if errors.As(err, &other) {
			continue
		}
		for i := 0; i < len(next.Members) && err == nil; i++ {
			_, err = svc.o.Chain.DeclareOff(ctx, next.Members[i], by.Name, "the site was rebuilt from a backup", time.Time{})
		}
		if err == nil {
			err = svc.o.Chain.Report(ctx, cutover.Report{Member: next.Members[0], Generation: g, Committed: next}, ledger.Head{})
		}
		if err == nil {
			_, err = svc.o.Chain.Recover(ctx, g, by.Name)
		}
		if err != nil && !errors.As(err, &other) {
			return err
		}
		if s, err = svc.o.Chain.Status(ctx); err != nil || s.Recovered && s.Committed != nil && s.Committed.ID == next.ID {
			return err
		}
	}
	return errors.New("Redis keeps restarting or failing over; check cutoverctl store, then restore again") //nolint:staticcheck // a proper noun
}

// leaveWithin bounds the waiting for edges to leave the chain that is replaced.
const leaveWithin = 20 * time.Second

// leaveChain makes every edge leave the chain that is to be replaced. None may answer by it
// once others answer by the restored one, so each must be heard of under a new identity.
func (svc *Service) leaveChain(ctx context.Context, by admin.Person, s *ledger.Status) error {
	waits := slices.DeleteFunc(slices.Clone(s.Committed.Members), func(m cutover.MemberID) bool { return slices.Contains(s.Off, m) })
	beats, err := svc.o.Runner.Fleet(ctx)
	if err != nil {
		return err
	}
	for _, m := range waits {
		i := slices.IndexFunc(beats, func(b runner.Beat) bool { return b.Edge == m })
		if i < 0 || s.Now.Sub(beats[i].At) > runner.Missing {
			return admin.NewProblem(http.StatusConflict, "edge_missing", "%s is not responding and may still be handling calls; start it, or if it is permanently stopped, run: %s", m, m.OffCommand())
		}
	}
	for _, m := range waits {
		if _, err := svc.o.Chain.DeclareOff(ctx, m, by.Name, "temporarily removed from the fleet for a restore; the edge will rejoin", time.Time{}); err != nil {
			return err
		}
	}
	ctx, cancel := context.WithTimeout(ctx, leaveWithin)
	defer cancel()
	for len(waits) > 0 {
		select {
		case <-ctx.Done():
			return admin.NewProblem(http.StatusServiceUnavailable, "edge_missing", "%s is still using the old cutover state; check its log or stop it, then restore again", waits[0])
		case <-time.After(100 * time.Millisecond):
		}
		if beats, err = svc.o.Runner.Fleet(ctx); err != nil {
			continue
		}
		waits = slices.DeleteFunc(waits, func(m cutover.MemberID) bool {
			return slices.ContainsFunc(beats, func(b runner.Beat) bool { return b.Edge != m && b.Edge.Name() == m.Name() && b.At.After(s.Now) })
		})
	}
	return nil
}

// RestoreDocuments implements admin.Backups.
func (svc *Service) RestoreDocuments(ctx context.Context, in admin.RestoringDocuments) (out admin.RestoredDocuments, err error) {
	of, there, err := svc.done.Read(ctx, in.Revision)
	var m mark
	if err == nil && there {
		err = json.Unmarshal(of.Bytes, &m)
	}
	switch {
	case err != nil:
		return out, problem(err)
	case !there:
		return out, admin.NewProblem(http.StatusConflict, "refused", "cannot restore orders and plans, because the current cutover state did not come from this backup. "+
			"Instead, the edges automatically restore orders and plans from their own copies")
	case m.Done:
		out.Kept = len(in.Documents)
		return out, nil // what people have deleted since stays deleted
	}
	for _, text := range in.Lists {
		sum := sha256.Sum256(text)
		list, err := cutover.DecodeList(cutover.ListID(hex.EncodeToString(sum[:])), text)
		if err == nil {
			err = svc.o.Chain.PutList(ctx, list)
		}
		if err != nil {
			return out, problem(err)
		}
	}
	for _, one := range in.Documents {
		docs := svc.docs[one.Kind]
		if docs == nil {
			return out, admin.NewProblem(http.StatusUnprocessableEntity, "invalid", "documents: unknown kind %.40q", one.Kind)
		}
		var written bool
		if one.Revision != 0 {
			written, err = docs.Restore(ctx, ledger.Document{ID: one.ID, Revision: one.Revision, Bytes: one.Bytes})
		} else { // from an earlier cutoverctl
			_, err = docs.Write(ctx, ledger.Change{ID: one.ID, Expect: ledger.Absent, Bytes: one.Bytes})
			written = err == nil
		}
		switch _, conflict := errors.AsType[*ledger.ConflictError](err); {
		case written:
			out.Written++
		case err == nil || conflict:
			out.Kept++
		default:
			return out, problem(err)
		}
	}
	if in.Last {
		m.Done = true
		text, _ := json.Marshal(m)
		_, err = svc.done.Write(ctx, ledger.Change{ID: in.Revision, Expect: ledger.Expect(of.Revision), Bytes: text})
	}
	return out, problem(err)
}
