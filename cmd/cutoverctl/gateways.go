package main

import (
	"context"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

type gatewaysCmd struct{ listFlags }

// Run implements the command.
func (c *gatewaysCmd) Run(ctx context.Context, d *desk) error {
	var list admin.GatewayList
	if err := c.get(ctx, d, "/v1/gateways", &list); err != nil {
		return err
	}
	return d.show(list, func(p *paper) {
		var rows [][]any
		for _, g := range list.Gateways {
			since := ""
			if g.Since != nil && !g.Since.IsZero() {
				since = instant(*g.Since)
			}
			why := strings.TrimSpace(g.Because + " " + g.Detail)
			rows = append(rows, []any{g.Route, g.Gateway, life(g.State), g.Priority, g.Weight, since, strings.Join(g.Addresses, " "), why})
		}
		p.table([]string{"ROUTE", "GATEWAY", "STATE", "PRIORITY", "WEIGHT", "SINCE", "ADDRESSES", "REASON"}, rows)
		p.nextPage(list.Paging)
	})
}

func life(state string) cell {
	switch state {
	case "up":
		return cell{state, good}
	case "dark":
		return cell{state + " (down)", bad}
	}
	return cell{state, wary}
}
