package rewrite

import (
	"bytes"
	"net/netip"
	"slices"

	"github.com/speakops/sipedge/sipedge/message"
)

// A trunk with Hide never sees an address of the inside: Contact and the gateways'
// Record-Routes leave as one Contact of ours whose user part seals them, and come back
// as the Request-URI of the trunk's own requests. No state is kept for it.

// sealedMark tells a sealed Contact from a route token.
var sealedMark = []byte("v-")

func isSealed(user []byte) bool { return bytes.HasPrefix(user, sealedMark) }

// RouteSet is the way to the callee that a dialog began with, in the order of use.
type RouteSet struct {
	Values [][]byte
	Sips   bool // the caller has called a sips: URI
}

// hide hides Contact, foreign Record-Routes and all other addresses of the inside in a
// message that leaves towards the trunk by listener out. What is sealed is the contact
// URI, and the route set in the order in which the trunk's requests need it: that of the
// message, or inside of a dialog the one that it began with, which no later message
// changes (RFC 3261 section 12.2).
func (w *Writer) hide(b *Border, t *Trunk, m *message.Message, out int, e *message.Edit, begun *RouteSet) {
	w.hideURIs(b, t, m, out, e, begun)
	inner, rest := b.splitRoutes(m)
	rest, joint := b.joinOwn(rest, out)
	if len(inner) > 0 || joint {
		joined := bytes.Join(rest, commaBlank)
		if len(e.SwapOld) > 0 {
			joined = bytes.ReplaceAll(joined, e.SwapOld, e.SwapNew)
		}
		e.DropRecordRoute = true
		if len(rest) > 0 {
			e.PushRecordRoute = joined
		}
	}
	if !m.Has(message.KContact) {
		return
	}
	sips := slices.ContainsFunc(rest, isSipsRoute)
	if begun != nil {
		sips = begun.Sips
	}
	opening, tail := b.Listeners[out].opening(sips), b.Listeners[out].contact
	na, err := FirstContact(m)
	if err != nil { // what cannot be read cannot be sealed, and must not be seen
		w.contact = append(append(w.contact[:0], opening...), tail[1:]...)
		e.Contact = w.contact
		return
	}
	slices.Reverse(inner)
	if begun != nil {
		inner = begun.Values
	}
	plain := append(w.plain[:0], na.URI...)
	for _, value := range inner {
		plain = append(append(plain, 0), value...)
	}
	w.plain = plain
	text := append(append(w.contact[:0], opening...), sealedMark...)
	text = b.Ring.SealText(text, plain, m.CallID)
	text = append(text, tail...)
	text = append(text, na.Params...)
	w.contact = text
	e.Contact = text
}

// splitRoutes parts the Record-Routes of a message: those of the inside, and
// ours with what the trunk's side recorded below it.
func (b *Border) splitRoutes(m *message.Message) (inner, rest [][]byte) {
	for value := range m.Values(message.KRecordRoute) {
		if _, own := b.OwnRoute(value); own >= 0 || len(rest) > 0 {
			rest = append(rest, value)
		} else {
			inner = append(inner, value)
		}
	}
	return inner, rest
}

// joinOwn makes one of our Record-Routes where there are two (RFC 5658): the other one
// names the listener towards the inside.
func (b *Border) joinOwn(routes [][]byte, out int) (list [][]byte, joint bool) {
	user, dialog, n := []byte(secondRoute), []byte(nil), 0
	for ; n < len(routes); n++ {
		u, own := b.OwnRoute(routes[n])
		if own < 0 {
			break
		}
		if len(u.User) >= minToken {
			user = u.User
			_, dialog, _ = CutDialogParam(u.Raw)
		}
	}
	if n < 2 {
		return routes, false
	}
	l := &b.Listeners[out]
	one := slices.Concat([]byte(l.opening(slices.ContainsFunc(routes[:n], isSipsRoute))), user, l.route)
	if dialog != nil {
		one = slices.Concat(one[:len(one)-len(">")], DialogParam, dialog, []byte(">"))
	}
	return append([][]byte{one}, routes[n:]...), true
}

func isSipsRoute(value []byte) bool { return IsSips(FirstURI(value)) }

// IsSips says whether a URI is a sips: URI.
func IsSips(uri []byte) bool { return len(uri) > 5 && bytes.EqualFold(uri[:5], []byte("sips:")) }

// FirstContact is the one Contact that is of use in a dialog; of several, which
// only redirections have, nobody upstream is to follow any.
func FirstContact(m *message.Message) (message.NameAddr, error) {
	for value := range m.Values(message.KContact) {
		return message.ParseNameAddr(value)
	}
	return message.ParseNameAddr(m.Value(message.KContact))
}

// unseal opens a hidden Contact in the Request-URI: the URI that was hidden, and the
// routes behind it.
func (w *Writer) unseal(b *Border, m *message.Message) (uri []byte, routes [][]byte, ok bool) {
	user := m.Target.User
	if !isSealed(user) || b.Own(m.Target.Host, m.Target.Port) < 0 {
		return nil, nil, false
	}
	plain, err := b.Ring.OpenText(w.plain[:0], user[len(sealedMark):], m.CallID)
	if err != nil {
		return nil, nil, false
	}
	w.plain = plain
	parts := bytes.Split(plain, []byte{0})
	return parts[0], parts[1:], true
}

// sealedRoutes is the route set in the hidden Contact that a request of the trunk's
// was sent to, nil when there is none.
func (w *Writer) sealedRoutes(b *Border, raw []byte) *RouteSet {
	if err := w.earlier.Parse(raw); err != nil {
		return nil
	}
	_, routes, ok := w.unseal(b, &w.earlier)
	if !ok {
		return nil
	}
	kept := make([][]byte, len(routes)) // what is sealed next lies where they do
	for i, r := range routes {
		kept[i] = bytes.Clone(r)
	}
	return &RouteSet{kept, bytes.EqualFold(w.earlier.Target.Scheme, []byte("sips"))}
}

// restoreVias puts the Vias of the inside back on a response of the trunk's side, which
// were taken off its request, complete as a response of our own would have them; and the
// From, which may have been hidden in it.
func (w *Writer) restoreVias(raw []byte, source netip.AddrPort, e *message.Edit) {
	if err := w.earlier.Parse(raw); err != nil {
		return
	}
	w.vias = w.earlier.AppendVias(w.vias[:0], source)
	// PushVia writes the first line's name and the last one's end.
	_, lines, _ := bytes.Cut(w.vias, []byte(":"))
	e.PushVia = bytes.TrimSpace(lines)
	e.From = w.earlier.Value(message.KFrom)
}
