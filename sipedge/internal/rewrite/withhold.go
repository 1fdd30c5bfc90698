package rewrite

import (
	"bytes"
	"slices"

	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/profile"
)

// withhold keeps from the far side who has sent a message, where the sender wants that
// and the far side is not trusted with it.
func (w *Writer) withhold(b *Border, trusted, withheld bool, m *message.Message, e *message.Edit) {
	if trusted {
		return
	}
	secret := profile.SecretOf(m, withheld)
	if from := m.Value(message.KFrom); m.Request && secret.NamesSender(from) {
		e.From = w.anonymous(b, m, from)
	}
	e.Drop, e.Replace = secret.Filter(m, e.Strip, w.drops[:0])
	w.drops = e.Drop[:0]
	if e.Contact == nil && m.Has(message.KContact) && secret.Tells(m.Value(message.KContact)) {
		e.Contact = w.sealUser(b, m, &secret)
	}
	body := m.Body
	if e.Body != nil {
		body = e.Body
	}
	if masked := secret.Body(m.Value(message.KContentType), body); masked != nil {
		e.Body = masked
	}
}

// withholdUpstream is withhold towards a trunk.
func (w *Writer) withholdUpstream(b *Border, m *message.Message, e *message.Edit) {
	from := e.From
	w.withhold(b, false, false, m, e)
	e.From = from // which the trunk's side has called
}

// sealedUser tells a sealed user part from a sealed Contact and from a route token.
var sealedUser = []byte("u-")

// sealUser is a message's Contact with its user part sealed: the far side's requests
// bring it back, and openUser writes it as it was. nil where there is none to seal.
func (w *Writer) sealUser(b *Border, m *message.Message, secret *profile.Secret) []byte {
	na, err := FirstContact(m)
	if err != nil {
		return nil
	}
	user, host, ok := userOf(na.URI)
	if !ok {
		return nil
	}
	text := append(append(w.contact[:0], '<'), na.URI[:len(na.URI)-len(host)-len(user)]...)
	text = b.Ring.SealText(append(text, sealedUser...), user, m.CallID)
	text = append(append(text, host...), '>')
	if !secret.Tells(na.Params) {
		text = append(text, na.Params...)
	}
	w.contact = text
	return text
}

// openUser is the URI of a Contact as it was before its user part was sealed, or the URI
// itself.
func (w *Writer) openUser(b *Border, m *message.Message, uri []byte) []byte {
	user, host, ok := userOf(uri)
	if !ok || !bytes.HasPrefix(user, sealedUser) {
		return uri
	}
	plain, err := b.Ring.OpenText(w.plain[:0], user[len(sealedUser):], m.CallID)
	if err != nil {
		return uri
	}
	w.plain = plain
	return slices.Concat(uri[:len(uri)-len(host)-len(user)], plain, host)
}

// userOf cuts a SIP URI into what stands between scheme and host, and the rest from the
// @ on.
func userOf(uri []byte) (user, host []byte, ok bool) {
	colon, at := bytes.IndexByte(uri, ':'), bytes.IndexByte(uri, '@')
	if colon < 0 || at < colon {
		return nil, nil, false
	}
	return uri[colon+1 : at], uri[at:], true
}

// A caller who is not to be known, and whom the carrier names in From all the same, is
// anonymous towards the called side. The URI has the true address sealed in a parameter,
// so that no state is kept: whatever names it on the way back is written as it was.
var (
	nobodyBegin = []byte("\"Anonymous\" <sip:anonymous@anonymous.invalid;sealed=")
	sealedParam = nobodyBegin[bytes.IndexByte(nobodyBegin, '<'):]
)

// anonymous is an address of the caller's, with its tag, as the called side gets it.
func (w *Writer) anonymous(b *Border, m *message.Message, address []byte) []byte {
	named, tag := address, []byte(nil)
	if na, err := message.ParseNameAddr(address); err == nil {
		named, tag = address[:len(address)-len(na.Params)], na.Params
	}
	text := b.Ring.SealText(bytes.Clone(nobodyBegin), bytes.TrimSpace(named), m.CallID)
	return append(append(text, '>'), tag...)
}

// Withheld says whether an address is a caller's that was made anonymous here.
func Withheld(address []byte) bool { return bytes.Contains(address, sealedParam) }

// named is such an address as the caller has written it, nil for any other.
func (w *Writer) named(b *Border, m *message.Message, address []byte) []byte {
	_, rest, ok := bytes.Cut(address, sealedParam)
	if !ok {
		return nil
	}
	sealed, tag, _ := bytes.Cut(rest, []byte(">"))
	plain, err := b.Ring.OpenText(nil, sealed, m.CallID)
	if err != nil {
		return nil
	}
	return append(plain, tag...)
}

// nameCaller writes From and To towards the trunk's side as that side has written them.
func (w *Writer) nameCaller(b *Border, m *message.Message, e *message.Edit) {
	if from := w.named(b, m, m.Value(message.KFrom)); from != nil {
		e.From = from
	}
	if to := w.named(b, m, m.Value(message.KTo)); to != nil {
		e.To = to
	}
}
