package configs

import "embed"

// Kit is what a first real edge needs: templates in deploy/first, the unit and the
// firewall's set in deploy, and what a Prometheus reads in dashboards.
//
//go:embed deploy/first deploy/sipedge.service deploy/sipedge.nft dashboards
var Kit embed.FS
