package ledger

import "testing"

func TestAbortReason(t *testing.T) {
	for record, want := range map[string]string{
		"5 946684806737168 overdue edge-1~RDU43LAY2AIO6L3F5FWWQFEWSX: timed out":       "timed out",
		"7 946684831951790 refuse edge-3~3L7VYAPEYBVZW4D5YTGHGPECN5: disk: it is full": "edge-3 rejected it: disk: it is full",
		"7 946684831951790 operator Anna Lee: wrong day":                               "Anna Lee aborted it: wrong day",
		"7 946684831951790 left behind":                                                "Redis was restarted or failed over before every edge had received the change",
		"damaged":                                                                      "damaged",
	} {
		if got := abortReason(record); got != want {
			t.Errorf("abortReason(%q) = %q, want %q", record, got, want)
		}
	}
}
