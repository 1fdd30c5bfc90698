package sipedge

import (
	"time"

	"github.com/speakops/sipedge/sipedge/call"
	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
)

// session is what a dialog knows of its session timer (RFC 4028). Where the trunk
// wants one inserted, a call whose BYE was lost does not count for hours: when
// nobody has refreshed it in time it is hung up.
type session struct {
	insert bool
	until  call.Instant // Never when none was agreed
}

// sessionGrace is how much later than the ends the edge gives a session up: a
// BYE of theirs may be on its way for timer F (RFC 4028 section 10).
const sessionGrace = 40 * time.Second

// refreshed notes what a 2xx of an INVITE or UPDATE says about the session timer: so
// many seconds from now on, or that there is none (section 8.1). What the edge itself
// adds to the 2xx counts too.
func (ds *dialogTable) refreshed(d *dialog, sent []byte, m *message.Message, now call.Instant) {
	if !d.session.insert || m.Status/100 != 2 {
		return
	}
	every := rewrite.SessionExpires(m.Value(message.KSessionExpires))
	if every == 0 {
		_, every = ds.shard.rewrite.Refresher(d.trunk.written(), sent, m)
	}
	d.session.until = call.Never
	if every > 0 {
		d.session.until = now + call.Instant(every+sessionGrace)
	}
	ds.arm(d)
}

// refreshedBy is refreshed for the 2xx of an UPDATE, which refreshes the targets too (RFC 3311 section 5.1).
func (ds *dialogTable) refreshedBy(x *exchange, m *message.Message, now call.Instant) {
	if d := ds.up[x.forCall]; d != nil && x.method == message.UPDATE {
		ds.refreshed(d, x.request.Sent, m, now)
		if request := &ds.shard.spare; x.inDialog && m.Status/100 == 2 && request.Parse(x.request.Raw) == nil {
			ds.refreshTargets(d, x.direction(), contactURI(request), contactURI(m))
		}
	}
}
