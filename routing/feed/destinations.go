package feed

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"

	"github.com/speakops/sipedge/routing"
)

// Routes finds configured routes; *routing.World is one.
type Routes interface {
	// Route returns the named route, the side's default route if id is empty, or nil.
	Route(id routing.RouteID, side routing.RoutingAuthority) *routing.Route
}

func destination(name string, at func(*routing.Number) *routing.Destination) field {
	return field{name, "an E.164 number such as +12025550177, a SIP URI such as sip:pbx.example.com, or an empty value",
		func(n *routing.Number, s string) (err error) {
			*at(n), err = parseDestination(s)
			return err
		},
		func(n *routing.Number) string { return string(*at(n)) }, trimmed}
}

func parseDestination(s string) (routing.Destination, error) {
	if err := printable(s); err != nil {
		return "", err
	}
	d, err := routing.ParseDestination(s)
	if err != nil {
		return "", fmt.Errorf("%s %w", quoted(s), err)
	}
	return d, nil
}

// isPhoneNumber reports whether the value of a field is read as a phone number, in any of
// the forms accepted for public_number.
func isPhoneNumber(field, value string) bool {
	if field == fieldLegacyDestination || field == fieldSpeakOpsDestination {
		return !strings.ContainsAny(value, "@:") || strings.HasPrefix(value, "tel:")
	}
	return field == fieldLRN
}

// keepDestinations restores the destinations that a writer of an earlier release left out
// of a stream entry. Such a writer cannot change them, so the table's are still current.
func (f *Feed) keepDestinations(s *stored) {
	if s.complete || s.tombstone {
		return
	}
	if b, ok := f.table.Brief(s.number.PublicNumber); ok {
		d := b.Destinations()
		s.number.LegacyDestination, s.number.SpeakOpsDestination = d.Legacy, d.SpeakOps
	}
}

// pathFields are the fields that decide where a side sends a number's calls.
var pathFields = [...]string{fieldLegacyRoute, fieldSpeakOpsRoute, fieldLegacyDestination, fieldSpeakOpsDestination}

// path holds the values of pathFields.
type path [len(pathFields)]string

func (p *path) routes() (legacy, speakops routing.RouteID) {
	return routing.RouteID(p[0]), routing.RouteID(p[1])
}

func (p *path) destinations() routing.Destinations {
	return routing.Destinations{Legacy: routing.Destination(p[2]), SpeakOps: routing.Destination(p[3])}
}

// apply overlays the fields that a row sets, and reports whether it set any to a value.
func (p *path) apply(row *Row) (nonEmpty bool) {
	for name, value := range row.fields.all {
		if i := slices.Index(pathFields[:], name); i >= 0 {
			p[i], nonEmpty = value, nonEmpty || value != ""
		}
	}
	return nonEmpty
}

// checkDestinations checks the records that rows would produce, and returns the refusals by
// row index. Rows that name no route or destination cost no Redis command.
func (s *Store) checkDestinations(ctx context.Context, rows []Row) (refused map[int]error, err error) {
	var checked []int
	var numbers []routing.PublicNumber
	for i := range rows {
		if new(path).apply(&rows[i]) {
			checked, numbers = append(checked, i), append(numbers, rows[i].Number)
		}
	}
	if len(checked) == 0 {
		return nil, nil
	}
	paths := make(map[routing.PublicNumber]path, len(numbers))
	if err := s.readPaths(ctx, numbers, paths); err != nil {
		return nil, err
	}
	for _, i := range checked {
		p := paths[rows[i].Number]
		p.apply(&rows[i])
		paths[rows[i].Number] = p
	}
	// Destinations may be numbers of ours; read them too, one hop per round.
	for len(numbers) > 0 {
		var next []routing.PublicNumber
		for _, n := range numbers {
			p := paths[n]
			d := p.destinations()
			for _, to := range [...]routing.PublicNumber{d.Legacy.Number(), d.SpeakOps.Number()} {
				if _, known := paths[to]; to != 0 && !known {
					paths[to], next = path{}, append(next, to)
				}
			}
		}
		if err := s.readPaths(ctx, next, paths); err != nil {
			return nil, err
		}
		numbers = next
	}
	refused = map[int]error{}
	for _, i := range checked {
		if err := s.checkPath(rows[i].Number, paths); err != nil {
			refused[i] = err
		}
	}
	return refused, nil
}

func (s *Store) readPaths(ctx context.Context, numbers []routing.PublicNumber, into map[routing.PublicNumber]path) error {
	for page := range slices.Chunk(numbers, 4*importPage) {
		cmds := make([]*redis.SliceCmd, len(page))
		_, _ = s.rdb.Pipelined(ctx, func(pipe redis.Pipeliner) error {
			for i, n := range page {
				cmds[i] = pipe.HMGet(ctx, s.keys.record(n), pathFields[:]...)
			}
			return nil
		}) // every command carries its own error
		for i, cmd := range cmds {
			if err := cmd.Err(); err != nil && !wrongType(err) { // the write reports a key of the wrong type
				return s.away(err)
			}
			var p path
			for j, value := range cmd.Val() {
				p[j], _ = value.(string)
			}
			into[page[i]] = p
		}
	}
	return nil
}

func (s *Store) checkPath(n routing.PublicNumber, paths map[routing.PublicNumber]path) error {
	lookup := func(n routing.PublicNumber) routing.Destinations {
		p := paths[n]
		return p.destinations()
	}
	p := paths[n]
	legacy, speakops := p.routes()
	for _, side := range [...]struct {
		authority routing.RoutingAuthority
		route     routing.RouteID
		field     string
	}{{routing.Legacy, legacy, fieldLegacyDestination}, {routing.SpeakOps, speakops, fieldSpeakOpsDestination}} {
		d := p.destinations().Of(side.authority)
		if d == "" {
			continue
		}
		// Without a configuration, assume a route with a gateway and the default policy.
		route, hint := &routing.Route{Authority: side.authority, Gateways: make([]routing.Gateway, 1)}, " (add --config to check it against the configured routes)"
		if s.opts.Routes != nil {
			if route = s.opts.Routes.Route(side.route, side.authority); route == nil || route.Authority != side.authority {
				return &FieldError{side.field, fmt.Sprintf("requires a route, but the %s side has no %s route", side.authority, cmp.Or(side.route, "default"))}
			}
			hint = " (route " + string(route.ID) + ")"
		}
		if err := route.CheckDestination(n, p.destinations(), lookup); err != nil {
			return &FieldError{side.field, fmt.Sprintf("%s %s%s", d, err, hint)}
		}
	}
	return nil
}
