package admin

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/routing/feed"
)

// NumberTable is what this edge believes; *routing.Table is one.
type NumberTable interface {
	Get(routing.PublicNumber) (routing.Number, bool)
	Range(func(routing.Number) bool)
}

// NumberStore writes number records; *feed.Store is one.
type NumberStore interface {
	Get(context.Context, routing.PublicNumber) (routing.Number, bool, error)
	Import(context.Context, []feed.Row, feed.ImportOptions) (feed.Summary, error)
	Delete(ctx context.Context, operation string, n routing.PublicNumber, expect feed.Expect) (feed.Result, error)
}

// NumberRecord is what is believed about one public_number.
type NumberRecord struct {
	PublicNumber           string     `json:"public_number" example:"+12025550143"`
	NumberType             string     `json:"number_type,omitempty" enum:"local,mobile,toll_free"`
	PortingState           string     `json:"porting_state,omitempty"`
	RoutingAuthority       string     `json:"routing_authority" enum:"legacy,speakops,none"`
	OriginalAssignee       string     `json:"original_assignee,omitempty"`
	CurrentServingProvider string     `json:"current_serving_provider,omitempty"`
	LosingProvider         string     `json:"losing_provider,omitempty"`
	UnderlyingCarrier      string     `json:"underlying_carrier,omitempty"`
	CustomerAssignment     string     `json:"customer_assignment,omitempty"`
	LRN                    string     `json:"lrn,omitempty"`
	LegacyRoute            string     `json:"legacy_route,omitempty"`
	SpeakOpsRoute          string     `json:"speakops_route,omitempty"`
	LegacyDestination      string     `json:"legacy_destination,omitempty" doc:"The destination on the legacy side: an E.164 number or SIP URI."`
	SpeakOpsDestination    string     `json:"speakops_destination,omitempty" doc:"The destination on the SpeakOps side: an E.164 number or SIP URI."`
	Override               string     `json:"override,omitempty" enum:"force_legacy,force_speakops,block"`
	OverrideFrom           *time.Time `json:"override_from,omitempty"`
	OverrideUntil          *time.Time `json:"override_until,omitempty"`
	OverrideReason         string     `json:"override_reason,omitempty"`
	OverrideAuthor         string     `json:"override_author,omitempty"`
	Revision               uint64     `json:"revision" doc:"The record's version: a Redis timestamp in microseconds. Send it in If-Match to update the record only if it has not changed."`
}

func recordOf(n *routing.Number) NumberRecord {
	r := NumberRecord{
		PublicNumber: n.PublicNumber.String(), NumberType: known(n.NumberType.String()), PortingState: n.PortingState.String(),
		RoutingAuthority: n.RoutingAuthority.String(), OriginalAssignee: string(n.OriginalAssignee),
		CurrentServingProvider: string(n.CurrentServingProvider), LosingProvider: string(n.LosingProvider),
		UnderlyingCarrier: string(n.UnderlyingCarrier), CustomerAssignment: string(n.CustomerAssignment), LRN: n.LRN,
		LegacyRoute: string(n.LegacyRoute), SpeakOpsRoute: string(n.SpeakOpsRoute), Revision: n.Revision,
		LegacyDestination: string(n.LegacyDestination), SpeakOpsDestination: string(n.SpeakOpsDestination),
	}
	if o := &n.Override; o.Kind != routing.OverrideNone {
		from, until := o.From.UTC(), o.Until.UTC()
		r.Override, r.OverrideFrom, r.OverrideUntil, r.OverrideReason, r.OverrideAuthor = o.Kind.String(), &from, &until, o.Reason, o.Author
	}
	return r
}

func known(word string) string {
	if word == "unknown" {
		return ""
	}
	return word
}

// NumberPage is a part of the table, in order of numbers.
type NumberPage struct {
	Numbers []NumberRecord `json:"numbers" nullable:"false"`
	Next    string         `json:"next,omitempty" doc:"Pass this value as the \"after\" parameter to get the next page. Omitted on the last page."`
}

// NumberChange sets fields of a record; those it does not name stay.
type NumberChange struct {
	Fields map[string]string `json:"fields" doc:"The fields to set, by name. An empty value clears a field. A new number requires routing_authority. To change the routing_authority of an existing number, use a cutover." example:"{\"legacy_route\":\"old\"}"`
	DryRun bool              `json:"dry_run,omitempty" doc:"Preview the change without applying it."`
	Reason string            `json:"reason,omitempty" maxLength:"256" doc:"The reason to record in the number's history and the journal."`
}

// NumberOutcome is what a change came to.
type NumberOutcome struct {
	PublicNumber string `json:"public_number"`
	Outcome      string `json:"outcome" enum:"created,updated,unchanged,deleted,absent"`
	DryRun       bool   `json:"dry_run,omitempty"`
	Revision     uint64 `json:"revision,omitempty"`
	Warning      string `json:"warning,omitempty" doc:"Present if the record refers to a route that does not exist or is of the wrong type, such as a SpeakOps route in legacy_route."`
}

// NumberPath is the number that a path names.
type NumberPath struct {
	Number string `path:"number" maxLength:"32" doc:"The number in E.164 format." example:"+12025550143"`
}

type numberQuery struct {
	NumberPath
	From string `query:"from" enum:"table,store" default:"table" doc:"Where to read the record from. Use \"table\" for this edge's in-memory copy, or \"store\" for Redis."`
}

type numberWrite struct {
	NumberPath
	Match string `header:"If-Match" maxLength:"32" doc:"Update the record only if it has this revision. Use * to match any existing record."`
	None  string `header:"If-None-Match" enum:"*," doc:"Use * to create the record only if it does not exist."`
	Body  NumberChange
}

type numberDelete struct {
	NumberPath
	Match  string `header:"If-Match" maxLength:"32" doc:"Delete the record only if it has this revision."`
	Reason string `query:"reason" maxLength:"256" doc:"The reason to record in the number's history and the journal."`
}

// numbers is the resource.
type numbers struct {
	table NumberTable
	store NumberStore // nil: this edge writes none
	one   chan struct{}
}

// NumbersIn shows the numbers of a table and, with a store, changes them.
func NumbersIn(table NumberTable, store NumberStore) Resource {
	s := &numbers{table: table, store: store, one: make(chan struct{}, 1)}
	path := "/v1/numbers/{number}"
	return func(a *API) {
		handle(a, Op{ID: "list-numbers", Method: http.MethodGet, Path: "/v1/numbers", Tag: "numbers", Errors: []int{422, 503},
			Summary: "List the numbers on this edge in ascending order"}, s.list)
		handle(a, Op{ID: "get-number", Method: http.MethodGet, Path: path, Tag: "numbers", Errors: []int{404, 422, 503},
			Summary: "Get a number record"}, s.get)
		handle(a, Op{ID: "set-number", Method: http.MethodPatch, Path: path, Tag: "numbers", Errors: []int{409, 412, 422, 503},
			Summary: "Create or update a number record",
			Text: "Without If-Match, the edge reads the current record and updates it. If another client changes the record between those two steps, nothing is written and the response is 409. " +
				"Requires an edge with redis.writer configured."}, s.set)
		handle(a, Op{ID: "delete-number", Method: http.MethodDelete, Path: path, Tag: "numbers", Errors: []int{409, 412, 422, 503},
			Summary: "Delete a number record; succeeds even if the record does not exist"}, s.delete)
	}
}

func parseNumber(text string) (routing.PublicNumber, error) {
	n, err := e164.Parse(text)
	if err != nil {
		return 0, NewProblem(http.StatusUnprocessableEntity, "not_a_number", "%.40q is %s; use a number such as +12025550143", text, err)
	}
	return n, nil
}

func (s *numbers) writer() error {
	if s.store == nil {
		return notAWriter()
	}
	return nil
}

func notAWriter() error {
	return NewProblem(http.StatusForbidden, "not_a_writer", "this edge cannot read or write number records directly in Redis because redis.writer is not configured; use an edge that has this setting, or run `sipedge numbers`")
}

func (s *numbers) get(ctx context.Context, in *numberQuery) (r NumberRecord, err error) {
	n, err := parseNumber(in.Number)
	if err != nil {
		return r, err
	}
	got, ok := s.table.Get(n)
	if in.From == "store" {
		if err = s.writer(); err == nil {
			got, ok, err = s.store.Get(ctx, n)
		}
	}
	switch {
	case err != nil:
		return r, storeProblem(err, false)
	case !ok:
		return r, NewProblem(http.StatusNotFound, "number_unknown", "no record found for %s; create one with `cutoverctl numbers set` or `sipedge numbers import`", n)
	}
	return recordOf(&got), nil
}

// matched reads If-Match; there is what is there now.
func matched(match string, there *routing.Number, ok bool) (feed.Expect, error) {
	switch {
	case match == "" && !ok:
		return feed.Absent, nil
	case match == "", match == "*" && ok:
		return feed.Expect(there.Revision), nil
	case match == "*":
		return 0, NewProblem(http.StatusPreconditionFailed, "conflict", "the If-Match header requires an existing record, but this number has no record")
	}
	revision, err := strconv.ParseUint(strings.Trim(match, `"`), 10, 63)
	if err != nil || revision == 0 {
		return 0, NewProblem(http.StatusUnprocessableEntity, "invalid", "If-Match: %.40q is not a valid revision; use the revision field of the number record", match)
	}
	return feed.Expect(revision), nil
}

func (s *numbers) set(ctx context.Context, in *numberWrite) (NumberOutcome, error) {
	return s.setAs(ctx, AuthorOf(ctx, cmp.Or(in.Body.Reason, in.Body.Fields["override_reason"])), in)
}

func (s *numbers) setAs(ctx context.Context, author feed.Author, in *numberWrite) (out NumberOutcome, err error) {
	n, err := parseNumber(in.Number)
	if err == nil {
		err = s.writer()
	}
	if err != nil {
		return out, err
	}
	was, ok, err := s.store.Get(ctx, n)
	if err != nil {
		return out, storeProblem(err, false)
	}
	row, err := rowOf(author.Who, n, in.Body.Fields, &was, ok)
	if err != nil {
		return out, err
	}
	if row.Expect, err = matched(in.Match, &was, ok); err != nil {
		return out, err
	}
	if in.None == "*" {
		row.Expect = feed.Absent
	}
	sum, err := s.store.Import(feed.WithAuthor(ctx, author), []feed.Row{row}, feed.ImportOptions{DryRun: in.Body.DryRun, Operation: OperationOf(ctx)})
	if err == nil && len(sum.Refused) > 0 {
		err = sum.Refused[0].Err
	}
	if err != nil {
		return out, storeProblem(err, in.Match != "" || in.None != "")
	}
	out = NumberOutcome{PublicNumber: n.String(), Outcome: string(feed.Unchanged), DryRun: in.Body.DryRun}
	for _, w := range sum.Warnings {
		out.Warning = strings.TrimPrefix(out.Warning+"; "+w.Err.Error(), "; ")
	}
	switch {
	case sum.Created > 0:
		out.Outcome = string(feed.Created)
	case sum.Updated > 0:
		out.Outcome = string(feed.Updated)
	}
	if now, ok, err := s.store.Get(ctx, n); err == nil && ok && !in.Body.DryRun {
		out.Revision = now.Revision
	}
	return out, nil
}

// rowOf makes the row that a change asks for. Who sets an override is its author.
func rowOf(actor string, n routing.PublicNumber, fields map[string]string, was *routing.Number, ok bool) (feed.Row, error) {
	var set []string
	for name, value := range fields {
		set = append(set, name+"="+value)
	}
	slices.Sort(set)
	if _, given := fields["routing_authority"]; ok && !given {
		set = append(set, "routing_authority="+was.RoutingAuthority.String())
	}
	if _, given := fields["revision"]; given {
		return feed.Row{}, NewProblem(http.StatusUnprocessableEntity, "invalid", "fields.revision is read-only; send the revision in the If-Match header")
	}
	switch author, given := fields["override_author"]; {
	case fields["override"] == "":
	case given && author != actor:
		return feed.Row{}, NewProblem(http.StatusUnprocessableEntity, "invalid", "fields.override_author is set automatically to the current user (%s); omit it", actor)
	case !given:
		set = append(set, "override_author="+actor)
	}
	row, err := feed.MakeRow(n.String(), set)
	var all *feed.RowErrors
	if errors.As(err, &all) {
		p := NewProblem(http.StatusUnprocessableEntity, "invalid", "the number record is invalid and was not saved; fix the listed errors and try again")
		for _, e := range all.All {
			p.Errors = append(p.Errors, Mistake{"body.fields." + e.Column, "found " + e.Found + ", expected " + e.Expected})
		}
		return row, p
	}
	return row, err
}

func (s *numbers) delete(ctx context.Context, in *numberDelete) (out NumberOutcome, err error) {
	n, err := parseNumber(in.Number)
	if err == nil {
		err = s.writer()
	}
	if err != nil {
		return out, err
	}
	was, ok, err := s.store.Get(ctx, n)
	if err != nil {
		return out, storeProblem(err, false)
	}
	if !ok && in.Match == "" {
		return NumberOutcome{PublicNumber: n.String(), Outcome: string(feed.NotThere)}, nil
	}
	expect, err := matched(in.Match, &was, ok)
	if err != nil {
		return out, err
	}
	r, err := s.store.Delete(feed.WithAuthor(ctx, AuthorOf(ctx, in.Reason)), OperationOf(ctx), n, expect)
	if err != nil {
		return out, storeProblem(err, in.Match != "")
	}
	return NumberOutcome{PublicNumber: n.String(), Outcome: string(r.Outcome), Revision: r.Revision}, nil
}
