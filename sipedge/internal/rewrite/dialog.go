package rewrite

import (
	"net/netip"

	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
)

// Swap is what the caller's token needs that takes the place of the callee's in a
// response (section 16.7 step 8).
type Swap struct {
	Old       []byte // the callee's token
	Token     token.Token
	CallerTag []byte
}

// ToCaller is a response of the called side to the INVITE that began a call, as the
// trunk gets it: our Via off, the caller's token in the place of the callee's (nil when no
// dialog comes of it), and nothing of the inside that the trunk should not see.
func (w *Writer) ToCaller(b *Border, t *Trunk, m *message.Message, sw *Swap, add, body []byte, listener int, dst []byte) []byte {
	e := message.Edit{PopVia: true, MaxForwards: -1, Body: body, Add: add}
	if sw != nil && m.Has(message.KRecordRoute) {
		w.token = b.Ring.Seal(w.token[:0], &sw.Token, m.CallID, sw.CallerTag)
		e.SwapOld, e.SwapNew = sw.Old, w.token
	}
	return w.upstream(b, t, m, nil, listener, &e, dst)
}

func (w *Writer) upstream(b *Border, t *Trunk, m *message.Message, begun *RouteSet, listener int, e *message.Edit, dst []byte) []byte {
	w.nameCaller(b, m, e)
	if t != nil {
		e.Strip = t.strip(m)
		w.withholdUpstream(b, m, e)
		if t.Hide {
			w.hide(b, t, m, listener, e, begun)
		}
	}
	if m.Status >= 300 { // no dialog comes of it, and its token is the callee's
		e.DropRecordRoute, e.PushRecordRoute = true, nil
	}
	return m.Append(dst, e)
}

// RequestContext is a request inside a dialog, as far as its response depends on it.
type RequestContext struct {
	Trunk   *Trunk // of the dialog, nil when it is gone from the configuration
	Trusted bool   // the called side may know a caller who withholds its number
	Source  netip.AddrPort
	Raw     []byte // as it came
	Sent    []byte // as it left
}

// Back is the response of the called side to a request that the trunk's side has sent
// inside a dialog.
func (w *Writer) Back(b *Border, to *RequestContext, m *message.Message, body []byte, listener int, dst []byte) []byte {
	e := message.Edit{PopVia: true, MaxForwards: -1, Body: body}
	e.Add, _ = w.Refresher(to.Trunk, to.Sent, m)
	var begun *RouteSet
	if to.Trunk != nil && to.Trunk.Hide {
		begun = w.sealedRoutes(b, to.Raw)
	}
	return w.upstream(b, to.Trunk, m, begun, listener, &e, dst)
}

// ToCallee is the response of the trunk's side to a request that the called side has sent
// inside a dialog.
func (w *Writer) ToCallee(b *Border, to *RequestContext, m *message.Message, body, dst []byte) []byte {
	e := message.Edit{PopVia: true, MaxForwards: -1, Body: body}
	e.Add, _ = w.Refresher(to.Trunk, to.Sent, m)
	if to.Trunk != nil {
		e.Strip = to.Trunk.StripIn
		if to.Trunk.Hide {
			w.restoreVias(to.Raw, to.Source, &e)
		}
	}
	withheld := false
	if w.earlier.Parse(to.Raw) == nil {
		if called := w.earlier.Value(message.KTo); Withheld(called) {
			e.To, withheld = called, true
		}
	}
	w.withhold(b, to.Trusted, withheld, m, &e)
	return m.Append(dst, &e)
}

// InDialog is what of a dialog decides how a request in it is forwarded.
type InDialog struct {
	Passage
	Trunk   *Trunk // of the dialog, nil when it is gone from the configuration
	Trusted bool   // the called side may know a caller who withholds its number
	Secret  bool   // the caller has withheld its number when the call began
	Known   bool   // this edge remembers the dialog, and hangs it up when nobody refreshes it
	Begun   *RouteSet
	Source  netip.AddrPort
	Out     int    // the listener it leaves by
	Body    []byte // nil leaves it
}

// Forward is a request inside a dialog as the other side gets it.
func (w *Writer) Forward(b *Border, m *message.Message, in *InDialog, branch *Branch, dst []byte) []byte {
	e := message.Edit{
		URI: in.uri, PushVia: w.Via(b, in.Out, branch), Received: in.Source, MaxForwards: maxForwards(m),
		DropRoutes: in.drop, DropAllRoutes: in.all, Body: in.Body,
	}
	if len(in.push) > 0 {
		e.PushRoute = in.push
	}
	if m.Method == message.INVITE || m.Method == message.UPDATE && in.Known {
		w.lines = appendTimer(w.lines[:0], in.Trunk, m)
		e.Add = w.lines
	}
	if in.Token.Direction == token.ToCallee {
		if in.Trunk != nil {
			e.Strip = in.Trunk.StripIn
		}
		w.withhold(b, in.Trusted, in.Secret, m, &e)
		return m.Append(dst, &e)
	}
	w.nameCaller(b, m, &e)
	if in.Trunk != nil {
		e.Strip = in.Trunk.strip(m)
		w.withholdUpstream(b, m, &e)
		if in.Trunk.Hide {
			e.DropVias = true // restoreVias puts them back on the responses
			w.hide(b, in.Trunk, m, in.Out, &e, in.Begun)
		}
	}
	return m.Append(dst, &e)
}
