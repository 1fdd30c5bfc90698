package main

import (
	"context"
	"net/url"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/testcall"
)

// An edge sends the final response of a call first and records it afterward, so a caller can be
// ahead of the admin API.
const (
	recordTimeout = 2 * time.Second
	recordPoll    = 50 * time.Millisecond
)

// recordedCall returns the edge's record of a test call, or nil if there is none. If the caller
// has received a final response, it waits up to recordTimeout for the record to include it.
func recordedCall(ctx context.Context, calls func(context.Context, url.Values) (admin.CallList, error), r *testcall.Report) (*ladder.Call, error) {
	query := url.Values{"number": {r.To}, "since": {r.Begun.Add(-askSlack).UTC().Format(time.RFC3339Nano)}, "limit": {"20"}}
	for deadline := time.Now().Add(recordTimeout); ; time.Sleep(recordPoll) {
		list, err := calls(ctx, query)
		if err != nil {
			return nil, err
		}
		call := nearest(list.Calls, r.From, r.Begun)
		if r.Code == 0 || call != nil && call.State != ladder.Open || time.Now().After(deadline) {
			return call, nil
		}
	}
}
