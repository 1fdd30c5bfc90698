package origin

import (
	"testing"

	"github.com/speakops/sipedge/sipedge/message"
)

func TestVerstat(t *testing.T) {
	for _, c := range []struct {
		from, header, want string
		failed             bool
	}{
		{"<sip:1@a>", "Subject: x", "", false},
		{"<sip:1;verstat=TN-Validation-Passed@a>", "Subject: x", "TN-Validation-Passed", false},
		{`"x;verstat=TN-Validation-Passed" <sip:1@a>`, "Subject: x", "", false},
		{"<sip:1;verstat=TN-Validation-Passed@a>", "P-Asserted-Identity: <tel:1;verstat=TN-Validation-Failed>", "TN-Validation-Failed", true},
		{"<sip:1@a>", "X-Twilio-VerStat: TN-Validation-Failed-B", "TN-Validation-Failed-B", true},
		{"<sip:1@a>", "X-Plivo-Stir-Verification: Not Verified", "Not Verified", true},
	} {
		var m message.Message
		if err := m.Parse([]byte("INVITE sip:2@b SIP/2.0\r\nVia: SIP/2.0/UDP a;branch=z9hG4bK1\r\nFrom: " + c.from +
			";tag=1\r\nTo: <sip:2@b>\r\nCall-ID: 1\r\nCSeq: 1 INVITE\r\n" + c.header + "\r\n\r\n")); err != nil {
			t.Fatal(err)
		}
		if got := Verstat(&m); string(got) != c.want || VerificationFailed(got) != c.failed {
			t.Errorf("%s, %s: %q, failed %t", c.from, c.header, got, VerificationFailed(got))
		}
	}
}
