package client

import (
	"context"

	"github.com/speakops/sipedge/sipedge/admin"
)

// PreviewBatch returns what an action would do to many cutovers.
func (c *Client) PreviewBatch(ctx context.Context, q admin.BatchQuery) (p admin.BatchPreview, err error) {
	return p, c.post(ctx, "/v1/batches/preview", q, &p)
}

// RunBatch runs an action on previewed cutovers. Failures of single cutovers are in the report.
func (c *Client) RunBatch(ctx context.Context, b admin.Batch) (r admin.BatchReport, err error) {
	return r, c.post(ctx, "/v1/batches", b, &r)
}

// PlanSwitch plans a routing change that is not a port.
func (c *Client) PlanSwitch(ctx context.Context, s admin.Switch) (p admin.PlannedSwitch, err error) {
	return p, c.post(ctx, "/v1/switches", s, &p)
}
