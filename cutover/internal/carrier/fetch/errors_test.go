package fetch

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/speakops/sipedge/routing"
)

// Whatever a carrier answers instead of the right thing, people read what came and what to do.
func TestWhatPeopleReadOfBrokenAnswers(t *testing.T) {
	for _, c := range []struct {
		status       int
		header, body string
		order, check string // asked for an order, and whether a number is portable
	}{
		{401, "", `{"errors":[{"code":"10009","title":"Authentication failed"}]}`,
			"telnyx answers 401 Unauthorized (Authentication failed) to port order 77; look at the credentials in carriers.accounts, and at what the carrier lets them do",
			"telnyx declines with 401 Unauthorized (Authentication failed); look at the credentials in carriers.accounts, and at what the carrier lets them do"},
		{404, "", "<html>nginx</html>",
			"telnyx has no port order 77; compare the number, and see whether its account is the configured one",
			"telnyx declines with 404 Not Found; see whether url in carriers.accounts is that of its API"},
		{422, "", `{"errors":[{"detail":"one number too many"}]}`,
			"telnyx answers 422 Unprocessable Entity (one number too many) to port order 77", "telnyx declines with 422 Unprocessable Entity (one number too many)"},
		{302, "/login", "see there",
			"telnyx answers 302 Found (see there) to port order 77; see whether url in carriers.accounts is that of its API",
			"telnyx declines with 302 Found (see there); see whether url in carriers.accounts is that of its API"},
		{503, "", "", "telnyx gives no answer now: 503 Service Unavailable", "telnyx gives no answer now: 503 Service Unavailable"},
		{200, "", "\n<!DOCTYPE html><title>Sign in</title>",
			"telnyx answers with a web page; see whether url in carriers.accounts is that of its API", "telnyx answers with a web page; see whether url in carriers.accounts is that of its API"},
		{200, "", "", "telnyx gives an empty answer; ask again, and see whether url in carriers.accounts is that of its API", "telnyx gives an empty answer; ask again, and see whether url in carriers.accounts is that of its API"},
		{200, "", `{"data":[{"id`, "telnyx breaks off its answer after 13 bytes; ask again", "telnyx breaks off its answer after 13 bytes; ask again"},
		{200, "", `{"data":{"id":"77","status":{"value":"asleep"},"phone_numbers":[{"phone_number":"n/a"}]}}`,
			`port order 77 of telnyx: one of its numbers is no E.164 number`,
			`telnyx answers otherwise than its API is known to (no object is expected at "data"); see whether type and url in carriers.accounts are right`},
	} {
		client := client(t, "telnyx", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			if c.header != "" {
				w.Header().Set("Location", c.header)
			}
			w.WriteHeader(c.status)
			fmt.Fprint(w, c.body)
		}))
		if _, err := client.Port(t.Context(), "77"); err == nil || err.Error() != c.order {
			t.Errorf("%d %s: an order:\n%v, want\n%s", c.status, c.body, err, c.order)
		}
		if _, err := client.Check(t.Context(), []routing.PublicNumber{12025550100}); err == nil || err.Error() != c.check {
			t.Errorf("%d %s: a number:\n%v, want\n%s", c.status, c.body, err, c.check)
		}
	}
}
