package sipedge

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/routing"
)

// Reload puts a new configuration into force, as a whole or not at all. Sockets
// stay, and so does what dialogs have in their routes: a changed listener needs a
// restart, and is refused with that word.
func (e *Edge) Reload(c *configs.Edge) error {
	e.reload.Lock()
	defer e.reload.Unlock()
	old := e.topology.Load()
	if err := sameListeners(old.config, c); err != nil {
		return err
	}
	if err := e.sameMedia(old.config, c); err != nil {
		return err
	}
	top, err := e.compile(c, old)
	if err != nil {
		return err
	}
	if err := e.certs.load(c); err != nil {
		return err
	}
	e.numbers.Set(numberLimits(c.Limits.PerNumber))
	e.callers.Set(numberLimits(c.Limits.PerCaller))
	e.strangers.answers.Set(c.Limits.PerSource.CPS)
	e.queues.configure(c)
	for i, t := range c.Trunks {
		top.trunks[i].limits.Set(trunkLimits(t), time.Now())
	}
	for _, r := range c.Routes {
		if rescues := top.routes[routing.RouteID(r.ID)].rescues; rescues != nil {
			rescues.Set(r.Rescue.CPS, r.Rescue.Burst)
		}
	}
	e.gateways.Install(top.set)
	e.topology.Store(top)
	return nil
}

// sameMedia refuses what only a restart can change about the relay.
func (e *Edge) sameMedia(a, b *configs.Edge) error {
	x, y := a.Media, b.Media
	x.OnInactivity, x.DrainTimeout, y.OnInactivity, y.DrainTimeout = "", 0, "", 0
	switch {
	case e.relay == nil && b.HasMedia() && b.Media.Address.IsValid():
		return errors.New("enabling media anchoring requires a restart (the edge drains calls first)")
	case e.relay != nil && x != y:
		return errors.New("changing a media setting other than on_inactivity or drain_timeout requires a restart (the edge drains calls first)")
	case e.relay != nil && !slices.EqualFunc(a.SIP.Listen, b.SIP.Listen, func(x, y configs.Listener) bool { return x.MediaAddress == y.MediaAddress }):
		return errors.New("changing a listener's media_address requires a restart (the edge drains calls first)")
	}
	return nil
}

func sameListeners(a, b *configs.Edge) error {
	if len(a.SIP.Listen) != len(b.SIP.Listen) {
		return fmt.Errorf("changing sip.listen from %d to %d listeners requires a restart (the edge drains calls first)", len(a.SIP.Listen), len(b.SIP.Listen))
	}
	for i := range a.SIP.Listen {
		x, y := a.SIP.Listen[i], b.SIP.Listen[i]
		if x.Name != y.Name || x.Transport != y.Transport || x.Address != y.Address || x.Advertise != y.Advertise {
			return fmt.Errorf("changing sip.listen[%d] from %s %s (advertised as %s) to %s %s (%s) requires a restart (the edge drains calls first)",
				i, x.Transport, x.Address, x.Advertise, y.Transport, y.Address, y.Advertise)
		}
	}
	if a.Limits.Conns != b.Limits.Conns {
		return fmt.Errorf("changing limits.conns from %d to %d requires a restart (the edge drains calls first)", a.Limits.Conns, b.Limits.Conns)
	}
	return nil
}
