package gate

import (
	"maps"
	"testing"

	"github.com/speakops/sipedge/integration/torture"
)

// The messages of RFC 4475: what is valid passes, and of what is not, the gate
// finds what can be found by counting and comparing. The rest is the parser's.
func TestTorture(t *testing.T) {
	found := map[string]Reason{
		"baddn": NoEnd, "badvers": Version, "bigcode": BadStartLine, "clerr": ShortBody, "insuf": Missing, "lwsruri": BadStartLine,
		"lwsstart": BadStartLine, "mcl01": BadLength, "mismatch01": CSeqMethod, "mismatch02": CSeqMethod,
		"multi01": Duplicate, "ncl": BadLength, "scalar02": BadCSeq, "scalarlg": BadCSeq, "test": NotSIP, "trws": BadStartLine,
	}
	messages, err := torture.Messages()
	if err != nil || len(messages) < 49 {
		t.Fatalf("%d messages found: %v", len(messages), err)
	}
	maps.Copy(messages, torture.IPv6)
	for name, text := range messages {
		if v := Datagram([]byte(text)); v.Reason != found[name] {
			t.Errorf("%s: %v, want %v", name, v.Reason, found[name])
		}
	}
}
