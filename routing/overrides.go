package routing

// numberSet is behind a pointer, so that Table stays comparable.
type numberSet struct{ members map[PublicNumber]struct{} }

// indexOverride records whether e has an override. The caller holds s.mu.
func (s *shard) indexOverride(e *Entry, r record) {
	switch {
	case !r.dead() && r.label&labelPlain == 0 && e.Shared.override().Kind != OverrideNone:
		if s.overridden == nil {
			s.overridden = &numberSet{map[PublicNumber]struct{}{}}
		}
		s.overridden.members[e.PublicNumber] = struct{}{}
	case s.overridden != nil:
		delete(s.overridden.members, e.PublicNumber)
	}
}

// Overrides yields the override of every record that has one, expired or not, in no order. It does
// not visit other records.
func (t *Table) Overrides(yield func(PublicNumber, Override) bool) {
	var numbers []PublicNumber
	for i := range t.shards {
		s := &t.shards[i]
		s.mu.Lock()
		if s.overridden != nil {
			for n := range s.overridden.members {
				numbers = append(numbers, n)
			}
		}
		s.mu.Unlock()
	}
	for _, n := range numbers {
		if b, ok := t.Brief(n); ok {
			if o := b.override(); o.Kind != OverrideNone && !yield(n, o) {
				return
			}
		}
	}
}
