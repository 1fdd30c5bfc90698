package lookup

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/speakops/sipedge/cutover/internal/docstore"
	"github.com/speakops/sipedge/cutover/ledger"
	"github.com/speakops/sipedge/cutover/order"
	"github.com/speakops/sipedge/routing"
)

var errLeaseLost = errors.New("another edge has taken over the lookups")

// surveyOrders looks up the numbers of the orders that await their port.
func (s *Service) surveyOrders(ctx context.Context, pass *docstore.Pass) error {
	open, err := s.cfg.Orders.Open(ctx)
	if err != nil {
		return err
	}
	var ids []string
	for i := range open {
		if awaitsPort(&open[i].Value.Order) {
			ids = append(ids, open[i].ID)
		}
	}
	docs, err := s.surveys.Lookup(ctx, ids)
	if err != nil {
		return err
	}
	set := s.current.Load()
	query := s.asker(ctx, set, ordinaryShare)
	ask := func(n routing.PublicNumber, avoid string) (Answer, error) {
		if !pass.Held(ctx) {
			return Answer{}, errLeaseLost
		}
		return query(n, avoid)
	}
	for i := range docs {
		doc, stored := docs[i], docstore.Find(open, docs[i].ID)
		if doc.Value.Revision == uint64(stored.Revision) && doc.Value.PerOrder == set.PerOrder && !pass.Due(doc.Value.Next, s.now()) {
			continue
		}
		if !pass.Held(ctx) || len(set.sources) == 0 {
			return nil
		}
		doc.Value = doc.Value.update(&stored.Value.Order, &set.Settings, s.now(), ask)
		doc.Value.Revision = uint64(stored.Revision)
		var note ledger.Note
		if lrns := doc.Value.lrns(); !maps.EqualFunc(lrns, docs[i].Value.lrns(), slices.Equal) {
			note = ledger.Note{Kind: "lrns_recorded", Who: author, Order: doc.ID, Detail: docstore.Detail(docstore.Fields{"lrns": lrns})}
		}
		if _, err := s.surveys.Put(ctx, doc, note); err != nil {
			return err
		}
		pass.At(doc.Value.Next)
	}
	return nil
}

// lrns returns the surveyed numbers by their LRN.
func (s *survey) lrns() map[routing.PublicNumber]order.Numbers {
	byLRN := map[routing.PublicNumber]order.Numbers{}
	for i := range s.Entries {
		if e := &s.Entries[i]; e.Answer.LRN != 0 {
			byLRN[e.Answer.LRN] = append(byLRN[e.Answer.LRN], e.Number)
		}
	}
	return byLRN
}

// Facts returns what lint compares with an order, or nil if lookups do not apply to it. It reads the
// stored survey and costs no lookup.
func (s *Service) Facts(ctx context.Context, o *order.Order, p *order.Plan) (*order.Lookups, error) {
	if !s.enabled() || p.Purpose != order.Arrive || !awaitsPort(o) {
		return nil, nil
	}
	id := []string{string(o.ID)}
	stored, err := s.cfg.Orders.Lookup(ctx, id)
	if err != nil || !stored[0].Exists() { // a dry run is not surveyed
		return nil, err
	}
	docs, err := s.surveys.Lookup(ctx, id)
	if err != nil {
		return nil, err
	}
	return docs[0].Value.facts(o, p, &s.current.Load().Settings), nil
}
