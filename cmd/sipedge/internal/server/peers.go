package server

import (
	"context"
	"log/slog"
	"net/netip"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/runner/office"
)

// diskReserve is the space that is set aside for cutover changes on a full disk. It is enough
// for about a hundred.
const diskReserve = 4 << 20

// peering returns the settings for the direct contact between edges. Without edge.peer_listen,
// other edges use the admin listener.
func peering(cfg *configs.Edge) office.Peering {
	keys, _ := cfg.Edge.Keys() // checked by configs.Load
	scheme, at := "http://", cfg.Edge.PeerListen
	if !at.IsValid() {
		if at = cfg.Admin.Listen; cfg.Admin.TLS != nil {
			scheme = "https://"
		}
	}
	if at.Addr().IsUnspecified() && len(cfg.SIP.Listen) > 0 {
		at = netip.AddrPortFrom(cfg.SIP.Listen[0].Address.Addr(), at.Port())
	}
	return office.Peering{URL: scheme + at.String(), Keys: keys, Remove: cfg.Cutover.SilentEdge == "remove", MaxEmergency: cfg.Cutover.OverrideMax}
}

// depart lets the fleet go on without this edge, which has stopped taking calls.
func (m *member) depart(ctx context.Context, restart bool, log *slog.Logger) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 3*time.Second)
	defer cancel()
	switch err := m.office.Depart(ctx, restart); {
	case err != nil:
		log.Info("this edge remains a fleet member after shutdown", "reason", err)
	case !restart && m.runner.OnStandby():
		log.Info("left the fleet")
	}
}
