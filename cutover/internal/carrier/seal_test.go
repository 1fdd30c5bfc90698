package carrier

import (
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/integration/carriersim"
)

// A webhook is taken as its carrier signs it. One changed letter, another key, another
// carrier's way or an old signature are refused.
func TestWebhooksAreTheCarriersOwn(t *testing.T) {
	now := time.Now()
	private := ed25519.NewKeyFromSeed([]byte(strings.Repeat("k", 32)))
	public := base64.StdEncoding.EncodeToString(private.Public().(ed25519.PublicKey))
	const url = "https://edge.example.net/v1/carriers/x/webhook"
	for name, c := range map[string]struct {
		hook carriersim.Hook
		seal Seal
	}{
		"telnyx":          {carriersim.Hook{Kind: "telnyx", Private: private}, Seal{Kind: "telnyx", Key: public}},
		"bandwidth":       {carriersim.Hook{Kind: "bandwidth", Key: "s3"}, Seal{Kind: "bandwidth", Key: "s3"}},
		"bandwidth basic": {carriersim.Hook{Kind: "bandwidth", Key: "s3", User: "bw"}, Seal{Kind: "bandwidth", Key: "s3", User: "bw"}},
		"sinch":           {carriersim.Hook{Kind: "sinch", Key: "s3", User: "si"}, Seal{Kind: "sinch", Key: "s3", User: "si"}},
		"sinch url":       {carriersim.Hook{Kind: "sinch", Key: "s3"}, Seal{Kind: "sinch", Key: "s3"}},
		"sinch bearer":    {carriersim.Hook{Kind: "other", Key: "s3"}, Seal{Kind: "sinch", Key: "s3"}},
		"twilio":          {carriersim.Hook{Kind: "twilio", Key: "s3"}, Seal{Kind: "twilio", Key: "s3", URL: url}},
	} {
		t.Run(name, func(t *testing.T) {
			check := func(seal Seal, at time.Time, change func([]byte) []byte) error {
				r, err := c.hook.Request(url, "77", at)
				if err != nil {
					t.Fatal(err)
				}
				body, err := io.ReadAll(r.Body)
				if err != nil {
					t.Fatal(err)
				}
				return seal.Check(&Call{Header: r.Header.Get, Query: r.URL.RawQuery, Body: change(body)}, now)
			}
			same := func(b []byte) []byte { return b }
			if err := check(c.seal, now, same); err != nil {
				t.Error(err)
			}
			for what, seal := range map[string]Seal{
				"another key": {Kind: c.seal.Kind, Key: base64.StdEncoding.EncodeToString(make([]byte, 32)), User: c.seal.User, URL: url}, "no key": {Kind: c.seal.Kind, User: c.seal.User, URL: url},
			} {
				if check(seal, now, same) == nil {
					t.Errorf("taken with %s", what)
				}
			}
			changed := func(b []byte) []byte { return []byte(strings.Replace(string(b), "77", "78", 1)) }
			if signed := c.hook.User == "" && c.seal.Kind != "sinch"; signed && check(c.seal, now, changed) == nil {
				t.Error("taken with another body")
			}
			if c.seal.Kind == "telnyx" {
				for _, at := range []time.Time{now.Add(-tolerance - 2*time.Second), now.Add(tolerance + 2*time.Second)} {
					var stale *StaleError
					if err := check(c.seal, at, same); !errors.As(err, &stale) {
						t.Errorf("with the signature of %s: %v", at, err)
					}
				}
				if err := check(c.seal, now.Add(-10*time.Minute), same); err == nil || !strings.Contains(err.Error(), "dated 10m0s ago") {
					t.Errorf("a clock that is 10 minutes off: %v", err)
				}
			}
		})
	}
}
