package egress

import (
	"reflect"
	"testing"
)

func FuzzDecode(f *testing.F) {
	f.Add((&Dialog{Caller: []byte("<sip:a@b>"), Gateway: 7, Host: "pbx.example", Authenticates: true, CSeq: 9, Retries: 2}).Append(nil))
	f.Fuzz(func(t *testing.T, b []byte) {
		d, ok := Decode(b)
		if again, _ := Decode(d.Append(nil)); ok && !reflect.DeepEqual(d, again) {
			t.Errorf("%+v came back as %+v", d, again)
		}
	})
}

func TestGatewayCSeqLeavesRoomForEveryRetry(t *testing.T) {
	for _, first := range []uint32{0, 1, 1<<31 - 1000} {
		d := Dialog{Authenticates: true, CSeq: first, Retries: MaxRetries}
		last := d.GatewayCSeq(first)
		for cseq := first + 1; cseq < first+100; cseq++ {
			next := d.GatewayCSeq(cseq)
			if next <= last {
				t.Fatalf("CSeq %d maps to %d, after %d", cseq, next, last)
			}
			last = next + MaxRetries
		}
	}
}
