package checklist

import (
	"slices"
	"strings"
)

// Mutation is a rule of the cutover protocol taken away wherever it is kept: by the
// edges (cutover/step.go), by the scripts of the store (cutover/ledger/scripts), and by
// cutover.Store, which the scripts are compared with.
type Mutation struct {
	What  string
	Edits []Edit
	// Tests are those that must go red, each as "folder:Test". Of "folder:Test/" it is
	// the subtest called What.
	Tests []string
}

// EditsFor are the edits that one of the Tests can see: for those of package ledger, the
// ones of the scripts. With the others, each of these tests would build most of the module.
func (m *Mutation) EditsFor(test string) []Edit {
	if !strings.HasPrefix(test, "cutover/ledger:") {
		return m.Edits
	}
	return slices.DeleteFunc(slices.Clone(m.Edits), func(e Edit) bool { return !strings.HasPrefix(e.File, scripts) })
}

const (
	step    = "cutover/step.go"
	store   = "cutover/reference.go"
	scripts = "cutover/ledger/scripts/"

	unsure = "	case s.Pending.id() != p.ID:\n" // the outcome of a prepared revision is not known yet

	fleet   = "cutover:TestOneRuleDecides/"
	evening = "integration/storm:TestOneRuleDecides/"
)

// Rules 1 and 2: what may be proposed.
var (
	removeAny = []Edit{
		{step, "own.Has(e.Self) && s.Committed.number() > own.Number {", "false && own.Has(e.Self) {"},
		{step, "	if err == nil {\n		err = p.Follows(", "	if false {\n		err = p.Follows("},
		{store, "if err := next.Follows(s.Committed, s.IsOff); err != nil {", "if err := error(nil); err != nil {"},
		{scripts + "propose.lua", "if not has(meta.members, member) and not is_off(member) then", "if false then"},
	}
	noOverlap = []Edit{
		{store, "l.Meets(other); meet {", "l.Meets(other); meet && false {"},
		{scripts + "claim.lua", "if overlap > 0 then", "if false then"},
	}
	sameIDs = []Edit{
		{step, "!p.Has(e.Self) || slices.Contains(s.Aborted, p.ID) {", "!p.Has(e.Self) {"},
		{store, "known || next.ID == s.Committed.id() {", "known && false {"},
		{scripts + "propose.lua", "if call('HEXISTS', K.aborted, id) == 1 then", "if false then"},
		{scripts + "ack.lua", "if call('HEXISTS', K.aborted, id) == 1 then", "if false then"},
	}
	noLead = []Edit{
		{store, "d != Never && d.Before(soonest) {", "false {"},
		{scripts + "propose.lua", "elseif differs and differs < earliest then", "elseif false then"},
	}
	dropEarly = []Edit{
		{step, "!at.After(b) {", "!at.After(b) && false {"},
		{store, "now.Before(b.Add(f.Guard)) {", "now.Before(b.Add(f.Guard)) && false {"},
		{scripts + "propose.lua", "if behind and now < behind + tonumber(meta.guard) then", "if false then"},
	}
)

// Rules 3 to 5: what commits, and what aborts.
var (
	noStoreGuard = []Edit{
		{store, "case !now.Before(s.Deadline):", "case false:"},
		{scripts + "ack.lua", "if now >= tonumber(get('deadline')) then", "if false then"},
	}
	majority = []Edit{
		{store, "if missing == 0 && s.witnessed() {", "if (missing == 0 || missing == 1 && len(s.Pending.Members) > 2) && s.witnessed() {"},
		{scripts + "ack.lua", "if #waiting == 0 and witnessed() then", "if (#waiting == 0 or #waiting == 1 and #meta.members > 2) and witnessed() then"},
	}
	joinerAlone = []Edit{
		{store, "if missing == 0 && s.witnessed() {", `joiner := false
	for m := range s.Acked {
		joiner = joiner || s.Committed != nil && !s.Committed.Has(m)
	}
	if missing == 0 || joiner {`},
		{scripts + "ack.lua", "if #waiting == 0 and witnessed() then", `local base = meta_of(get('committed'))
if #waiting == 0 and witnessed() or base and not has(base.members, edge) then`},
	}
	noDeadline = []Edit{
		{store, "case !operator && now.Before(s.Deadline):", "case !operator:"},
		{scripts + "abort.lua", "if right == 'overdue' and now < tonumber(get('deadline')) then", "if right == 'overdue' then"},
	}
	abortAfter = []Edit{
		{scripts + "abort.lua", "if call('HEXISTS', K.bodies, id) == 1 then return answer('committed') end", `local was = meta_of(id)
  if was and get('committed') == id and call('HEXISTS', K.bodies, was.previous) == 1 then
    mark_aborted(id, was.number, 'after all')
    set('committed', was.previous)
    set('committed_number', whole(tonumber(was.number) - 1))
    save()
    return answer('ok', 'why', 'after all')
  end
  if call('HEXISTS', K.bodies, id) == 1 then return answer('committed') end`},
	}
	lateOff = []Edit{
		{store, "s.Pending != nil && now.Before(s.Deadline) {", "s.Pending != nil {"},
		{scripts + "off.lua", "pending ~= '' and now < tonumber(get('deadline')) and", "pending ~= '' and"},
	}
)

// Rules 6 and 7: what a new generation of the store is recovered from.
var (
	unrecovered = []Edit{
		{step, "case !s.Recovered:", "case false:"},
		{store, "if s.Changed() || !s.Recovered {", "if s.Changed() {"},
		{scripts + "common.lua", "if not recovered then return answer('unrecovered') end", ""},
	}
	noBarrier = []Edit{
		{store, "= g, life, false, nil", "= g, life, true, nil"},
		{scripts + "common.lua", "set('recovered', '0')", "set('recovered', '1')"},
		{scripts + "common.lua", "begun, recovered = true, false", "begun, recovered = true, true"},
	}
	oneMissing  = []Edit{{"cutover/recover.go", "len(missing) > 0 {", "len(missing) > 1 || len(missing) > len(b.Reports) {"}}
	blindCommit = []Edit{{"cutover/recover.go", "		default:\n			missing =", "		case true:\n		default:\n			missing ="}}
	blindAbort  = []Edit{{"cutover/recover.go", "		case reported:\n", "		case true:\n"}}
	reprepare   = []Edit{
		{step, "aborted := e.Aborted[p.ID]; aborted {", "aborted := e.Aborted[p.ID]; aborted && false {"},
		{step, "case e.Pair.Prepared != nil, aborted:", "case e.Pair.Prepared != nil, aborted && false:"},
	}
	noAbortedReport = []Edit{{step, "	slices.Sort(r.Aborted)\n", "	r.Aborted = nil\n"}}
)

// Rule 8: how an edge prepares a revision and acknowledges it.
var (
	noEdgeGuard = []Edit{
		{step, "if !before(at.Latest, e.Pair.D()) {", "if false {"},
		{step, "func checkClock(p Pair, at routing.Interval) error {", "func checkClock(p Pair, at routing.Interval) error {\n	if true {\n		return nil\n	}"},
	}
	ackFirst = []Edit{{step, "return e.keep(entry, e.publish())", "return e.keep(entry, append(e.acknowledge(at), e.publish())...)"}}
	volatile = []Edit{{step, "return e.keep(entry, e.publish())", "return e, append([]Effect{e.publish()}, e.acknowledge(at)...)"}}
	replaces = []Edit{
		{step, "own.Has(e.Self) && s.Committed.number() > own.Number {", "false && own.Has(e.Self) {"},
		{step, unsure, "	case s.Pending != nil && s.Pending.ID != p.ID:\n		e.Pair.Prepared = nil\n		return e.considerPending(s, at)\n" + unsure},
		{step, "	if err == nil {\n		err = p.Follows(", "	if false {\n		err = p.Follows("},
		{step, "return own, s.Pending.Previous == own.ID", "return own, true"},
		{step, "return s.Committed, s.Pending.Previous == s.Committed.id()", "return e.Pair.Committed, true"},
		{step, "case e.Pair.Prepared != nil, aborted:", "case aborted:"},
		{"cutover/entry.go", "		if prepared != nil {", "		if false {"},
	}
)

// Rules 10 to 12: what an edge believes.
var (
	actFirst = []Edit{{step, "	return e.keep(Entry{Kind: k, ID: e.Pair.Prepared.ID})\n", `	entry := Entry{Kind: k, ID: e.Pair.Prepared.ID}
	if ahead, err := e.applied(entry); err == nil {
		return e.keep(entry, ahead.publish())
	}
	return e.keep(entry)
`}}
	absence = []Edit{{step, unsure, `	case s.Pending.id() != p.ID && s.Committed.number() <= e.Pair.Committed.number():
		return e.keepOutcome(KindAborted)
` + unsure}}
	dropLate = []Edit{{step, unsure, `	case !before(at.Latest, e.Pair.D()):
		return e.keepOutcome(KindAborted)
` + unsure}}
	adopts = `		own := *s.Committed
		if !own.Has(e.Self) {
			own.Members = append(slices.Clone(own.Members), e.Self)
			slices.Sort(own.Members)
		}
		return e.keep(Entry{Kind: KindStanding, Revision: &own})
`
	naive = []Edit{
		{step, "own.Has(e.Self) && s.Committed.number() > own.Number {", "false && own.Has(e.Self) {"},
		{step, "	case s.Pending != nil:\n", "	case s.Committed != nil && s.Committed.ID != e.Pair.Committed.id():\n" + adopts + "	case s.Pending != nil:\n"},
	}
	joinAtOnce    = []Edit{{step, "	case !e.Left && !e.Pair.Committed.Has(e.Self):\n", "	case s.Committed != nil && !e.Pair.Committed.Has(e.Self):\n" + adopts + "	case !e.Left && !e.Pair.Committed.Has(e.Self):\n"}}
	oldGeneration = []Edit{{step, "case s.Generation != e.Generation:", "case false:"}}
)

// The store's clock, as edges read it.
var (
	settledAtOnce = []Edit{{scripts + "time.lua", "'settled', recovered and now > (tonumber(get(latest())) or 0) and '1' or '0'", "'settled', '1'"}}
	zombiesClock  = []Edit{{"cutover/runner/timekeeper.go", "if promised.Above(s.Generation) && !s.Empty {", "if false {"}}
	keepsNoTime   = []Edit{{scripts + "common.lua", "if kept and math.abs(kept - now) > MOST_APART then", "if false then"}}
	hastyClock    = []Edit{{"cutover/runner/timekeeper.go", "if s.Changed && promised != (cutover.Generation{}) {", "if false {"}}
	forgetsClock  = []Edit{{"cutover/runner/timekeeper.go", "		reading.Everybody = *by\n", "		reading.Everybody = s.Store\n"}}
)

// Protocol are the rules of the cutover protocol, and how each is taken away. A rule
// that keeps the same promise as another is taken away together with it.
var Protocol = []Mutation{
	{"rule 1: edges that still run are removed", removeAny, []string{fleet, "cutover/ledger:TestRule1MembersLeaveOnlyWhenOff", evening}},
	{"rule 1: a number is in two cutovers", noOverlap, []string{fleet, "cutover/ledger:TestRule1OverlapIsRefused", evening}},
	{"rule 1: an id is used twice", sameIDs, []string{"cutover:TestRule01IDsAreNeverUsedTwice", "cutover/ledger:TestRule3OnlyMembersInTimeCommit", evening}},
	{"rule 2: what differs at once is proposed", noLead, []string{"cutover:TestRule02OnlyWhatLiesAhead", "cutover/ledger:TestRule2RefusesWhatComesTooSoonOrOutOfOrder"}},
	{"rule 2: a cutover is dropped before it is over", slices.Concat(noLead, dropEarly), []string{fleet, "cutover/ledger:TestRule2RefusesWhatComesTooSoonOrOutOfOrder", evening}},
	{"rule 2: a step that is behind is changed", slices.Concat(noLead, dropEarly, noEdgeGuard, noStoreGuard), []string{evening}},
	{"rule 3: acknowledgements count after the deadline", noStoreGuard, []string{"cutover:TestRule03TheLastAcknowledgementCommits", "cutover/ledger:TestRule3OnlyMembersInTimeCommit", evening}},
	{"rule 3: all but one acknowledgement commit", majority, []string{fleet, "cutover/ledger:TestRule3TheLastOfThreeCommits", evening}},
	{"rule 3: a joiner's acknowledgement is enough", joinerAlone, []string{fleet, "cutover/ledger:TestRule3NothingCommitsWithoutAWitness", evening}},
	{"rule 4: nobody aborts what is overdue", noDeadline, []string{fleet, "cutover/ledger:TestRule3OnlyMembersInTimeCommit", evening}},
	{"rule 4: what is committed is aborted", abortAfter, []string{"cutover/ledger:TestRule2OneAtATimeAndRepeats", evening}},
	{"rule 5: declaring off commits after the deadline", lateOff, []string{"cutover:TestRule05OffCompletesOnlyBeforeTheDeadline", "cutover/ledger:TestRule3OnlyMembersInTimeCommit", evening}},
	{"rule 6: a new generation works at once", unrecovered, []string{fleet, "cutover/ledger:TestRule6ARestartIsNotBelieved", evening}},
	{"rule 7: no barrier", noBarrier, []string{fleet, "cutover/ledger:TestRule6ARestartIsNotBelieved", evening}},
	{"rule 7: the barrier lacks one member", oneMissing, []string{fleet, evening}},
	{"rule 7: an off member's journal is lost: commit", blindCommit, []string{fleet, evening}},
	{"rule 7: an off member's journal is lost: abort", blindAbort, []string{"cutover:TestRule07NothingIsAbortedBlindly", evening}},
	{"rule 7: aborted ids are neither kept nor reported", slices.Concat(reprepare, noAbortedReport), []string{fleet, evening}},
	{"rule 8: no guard at all", slices.Concat(noEdgeGuard, noStoreGuard), []string{fleet, evening}},
	{"rule 8: the store's guard alone", noEdgeGuard, []string{fleet, evening}},
	{"rule 8: the store's guard below its clock's error", noEdgeGuard, []string{fleet}},
	{"rule 8: acknowledged before it is journaled", ackFirst, []string{fleet, evening}},
	{"rule 8: prepared without a journal", volatile, []string{fleet, evening}},
	{"rule 8: a second prepare replaces the first", replaces, []string{fleet, evening}},
	{"rule 10: an outcome is acted on before it is kept", actFirst, []string{fleet, evening}},
	{"rule 10: an unknown id is taken as aborted", absence, []string{fleet, evening}},
	{"rule 10: a prepare is dropped when it is late", dropLate, []string{fleet, evening}},
	{"rule 10: whatever is committed is adopted", slices.Concat(naive, noBarrier), []string{fleet, evening}},
	{"rule 11: lower generations are believed", oldGeneration, []string{fleet, evening}},
	{"rule 12: serving before a revision contains the edge", joinAtOnce, []string{fleet, evening}},
	{"rule 13: a restart forgets the departure", []Edit{{"cutover/runner/standby.go", "if err != nil || text == nil {", "if err != nil || len(text) >= 0 {"}}, []string{evening}},
	{"rule 13: a copy never expires", []Edit{{"cutover/runner/standby.go", "s.Stale = !time.Now().Before(l.until)", "s.Stale = l.until.IsZero()"}}, []string{evening}},
	{"rule 14: a fence is confirmed before it is journaled", []Edit{{"cutover/runner/follow.go", "			d.fencing = true\n			d.step(ctx, store, cutover.Leave{})", "			d.stopped.Store(new(time.Now()))"}}, []string{evening}},
	{"clock: edges without NTP follow a jump", []Edit{{"cutover/runner/clockjump.go", "return 2*votes > len(others)+1", "return votes < 0"}}, []string{evening}},
	{"clock: the old clock is forgotten at once", settledAtOnce, []string{"cutover/ledger:TestAClockIsSettledWhenItIsPastAllAnswers", evening}},
	{"clock: a store that was left behind is asked for the time", zombiesClock, []string{"cutover/runner:TestWhichClockIsRead", evening}},
	{"clock: a store that takes over with a wrong clock is believed", keepsNoTime, []string{"cutover/ledger:TestStoreTimeIsKeptOverAWrongClock"}},
	{"clock: a store is asked for the time before a generation has begun", hastyClock, []string{"cutover/runner:TestAnEmptiedStoreIsNoFirstClock"}},
	{"clock: what it was before it was set is forgotten at once", forgetsClock, []string{"cutover/runner:TestWhichClockIsRead", evening}},
}

// Enough are rules of which another one keeps what they keep: without them alone the
// tests stay green.
var Enough = []Mutation{
	{"rule 2: a step that is behind is changed", slices.Concat(noLead, dropEarly), []string{evening}},
	{"rule 7: aborted ids are neither kept nor reported", reprepare, []string{evening}},
	{"rule 7: aborted ids are neither kept nor reported", noAbortedReport, []string{evening}},
}
