package main

import (
	"context"
	"net/url"
	"testing"
	"testing/synctest"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
	"github.com/speakops/sipedge/sipedge/testcall"
)

func TestRecordedCallWaitsForTheFinalResponse(t *testing.T) {
	open, failed := []ladder.Call{{State: ladder.Open}}, []ladder.Call{{State: ladder.Failed, Gateway: "legacy-a"}}
	for name, c := range map[string]struct {
		code    int
		replies [][]ladder.Call // the last one repeats
		want    ladder.State
	}{
		"recorded late":     {486, [][]ladder.Call{nil, open, failed}, ladder.Failed},
		"never recorded":    {486, [][]ladder.Call{open}, ladder.Open},
		"no final response": {0, [][]ladder.Call{open, failed}, ladder.Open},
	} {
		synctest.Test(t, func(t *testing.T) {
			n := 0
			calls := func(context.Context, url.Values) (admin.CallList, error) {
				n++
				return admin.CallList{Calls: c.replies[min(n, len(c.replies))-1]}, nil
			}
			got, err := recordedCall(t.Context(), calls, &testcall.Report{Code: c.code})
			if err != nil || got == nil || got.State != c.want {
				t.Errorf("%s: got %+v, %v; want state %s", name, got, err, c.want)
			}
		})
	}
}
