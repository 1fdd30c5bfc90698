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
			"telnyx returned 401 Unauthorized (Authentication failed) in response to the request for port order 77; check the credentials in carriers.accounts and their permissions at the carrier",
			"telnyx declined the request with 401 Unauthorized (Authentication failed); check the credentials in carriers.accounts and their permissions at the carrier"},
		{404, "", "<html>nginx</html>",
			"telnyx has no port order 77; check the ID, and that the order belongs to the configured account",
			"telnyx declined the request with 404 Not Found; check that the URL in carriers.accounts points to the carrier's API"},
		{422, "", `{"errors":[{"detail":"one number too many"}]}`,
			"telnyx returned 422 Unprocessable Entity (one number too many) in response to the request for port order 77", "telnyx declined the request with 422 Unprocessable Entity (one number too many)"},
		{302, "/login", "see there",
			"telnyx returned 302 Found (see there) in response to the request for port order 77; check that the URL in carriers.accounts points to the carrier's API",
			"telnyx declined the request with 302 Found (see there); check that the URL in carriers.accounts points to the carrier's API"},
		{503, "", "", "telnyx is temporarily unavailable: 503 Service Unavailable", "telnyx is temporarily unavailable: 503 Service Unavailable"},
		{200, "", "\n<!DOCTYPE html><title>Sign in</title>",
			"telnyx returned a web page; check that the URL in carriers.accounts points to the carrier's API", "telnyx returned a web page; check that the URL in carriers.accounts points to the carrier's API"},
		{200, "", "", "telnyx returned an empty response; try again, and check that the URL in carriers.accounts points to the carrier's API", "telnyx returned an empty response; try again, and check that the URL in carriers.accounts points to the carrier's API"},
		{200, "", `{"data":[{"id`, "telnyx returned a response that was cut off after 13 bytes; try again", "telnyx returned a response that was cut off after 13 bytes; try again"},
		{200, "", `{"data":{"id":"77","status":{"value":"asleep"},"phone_numbers":[{"phone_number":"n/a"}]}}`,
			`port order 77 at telnyx: one of its numbers is not in E.164 format`,
			`telnyx returned an unexpected response (unexpected object at "data"); check the carrier's type and URL in carriers.accounts`},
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
