package server

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/speakops/sipedge/cmd/internal/input"
	"github.com/speakops/sipedge/cmd/internal/intake"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/feed"
	"github.com/speakops/sipedge/sipedge"
)

// readPorts converts the console's new-port form to order files, with the spreadsheet reader of
// `cutoverctl port --from`.
func readPorts(in sipedge.ConsolePortInput) (drafts []sipedge.ConsolePortDraft, notes []string, err error) {
	base := intake.Flags{Order: in.Order, Customer: in.Customer, Losing: in.Losing, Partial: in.Partial, BTN: in.BTN, NewBTN: in.NewBTN,
		LOASigned: in.LOASigned, FOCDate: in.FOCDate, Zone: in.Zone}
	specs, notes, err := intake.ReadSheet(feed.RowReader{Country: in.Country}, bytes.NewReader(in.Sheet), in.Name, &base)
	if err != nil {
		return nil, notes, err
	}
	var errs []error
	ids := map[string]bool{}
	for i := range specs {
		s := &specs[i]
		if s.Order != "" && ids[s.Order] {
			return nil, notes, fmt.Errorf("%s contains several orders, so they cannot share the ID %s; clear the order ID", in.Name, s.Order)
		}
		ids[s.Order] = true
		err := addDestinations(s, in.Legacy, in.SpeakOps)
		file, fileErr := s.File(in.Country, time.Now())
		if err = cmp.Or(err, fileErr); err != nil {
			errs = append(errs, fmt.Errorf("%s:%d: %w", in.Name, s.Line, err))
		}
		drafts = append(drafts, sipedge.ConsolePortDraft{File: file, Numbers: s.Numbers, BTN: s.BTN, NewBTN: s.NewBTN, Forwarded: len(s.Destinations)})
	}
	return drafts, notes, errors.Join(errs...)
}

// addDestinations gives every number of s the destinations that its row lacks.
func addDestinations(s *intake.Spec, legacy, speakOps routing.Destination) error {
	if legacy == "" && speakOps == "" {
		return nil
	}
	own := map[routing.PublicNumber]order.Destinations{}
	for _, d := range s.Destinations {
		own[d.Number] = d
	}
	spans, err := input.Numbers(s.Numbers, "")
	s.Destinations = nil
	for _, span := range spans {
		for n := span.First; n <= span.Last; n++ {
			s.Destinations = append(s.Destinations, order.Destinations{Number: n, Legacy: cmp.Or(own[n].Legacy, legacy), SpeakOps: cmp.Or(own[n].SpeakOps, speakOps)})
		}
	}
	return err
}
