package rewrite

import (
	"bytes"

	"github.com/speakops/sipedge/sipedge/message"
)

// DialogParam starts the parameter of this edge's Via and Record-Route that holds the sealed
// state of package egress.
var DialogParam = []byte(";dlg=")

// CutDialogParam splits a URI or Via value around DialogParam. value is nil if it is absent.
func CutDialogParam(text []byte) (before, value, after []byte) {
	before, value, _ = bytes.Cut(text, DialogParam)
	if end := bytes.IndexAny(value, ";>"); end >= 0 {
		return before, value[:end], value[end:]
	}
	return before, value, nil
}

// TokenURI returns the URI of the first Route or Record-Route value that holds a route token
// of this edge, or nil.
func (b *Border) TokenURI(m *message.Message, kind message.Kind) []byte {
	for value := range m.Values(kind) {
		if u, own := b.OwnRoute(value); own >= 0 && len(u.User) >= minToken {
			return u.Raw
		}
	}
	return nil
}

// retryUnit counts retries in the attempt byte of a branch, above the attempt's number.
const retryUnit = 1 << 5

// RetryBranch returns the branch and key for sending a forwarded request again with
// credentials. Like the first branch, it lets a response be forwarded after a restart.
// ok is false for a request that the edge originated.
func (w *Writer) RetryBranch(b *Border, sent *message.Message) (branch Branch, key uint64, ok bool) {
	first, _, _ := ParseBranch(sent.Via.Branch)
	below, ok := sent.ViaBelow()
	if !ok {
		return branch, 0, false
	}
	o := Origin{Via: &below, CallID: sent.CallID, Class: ClassOther, Loop: Loop(first[6:])}
	o.Source, _ = below.Target()
	o.Listener, o.Conn = first.Way()
	if sent.Method == message.INVITE {
		o.Class = ClassInvite
	}
	branch, key = w.Branch(b, &o, int(first[0])+retryUnit)
	return branch, key, true
}
