package client

import (
	"context"

	"github.com/speakops/sipedge/sipedge/admin"
)

// EmergencySwitches lists the emergency switches in effect on the edge.
func (c *Client) EmergencySwitches(ctx context.Context) ([]admin.EmergencySwitch, error) {
	var list admin.EmergencyList
	err := c.Get(ctx, "/v1/emergency", nil, &list)
	return list.Switches, err
}

// SwitchEmergency starts an emergency switch. If r.To is empty, it ends the switches of the targets.
func (c *Client) SwitchEmergency(ctx context.Context, r admin.EmergencyRequest) (result admin.EmergencyResult, err error) {
	if r.To == "" {
		err = c.post(ctx, "/v1/emergency/end", r.EmergencyTargets, &result)
	} else {
		err = c.post(ctx, "/v1/emergency", r, &result)
	}
	return result, err
}
