package egress

import (
	"bytes"
	"io"
	"slices"
	"strings"

	"github.com/icholy/digest"

	"github.com/speakops/sipedge/sipedge/internal/rewrite"
	"github.com/speakops/sipedge/sipedge/message"
)

// Credentials answer a gateway's digest challenges (RFC 3261 section 22, RFC 8760).
type Credentials struct{ Username, Password string }

// Authenticator answers the challenges to one request. A nil Authenticator answers none.
type Authenticator struct {
	credentials *Credentials
	answered    []answeredChallenge
	headers     []byte
	retries     uint8
	rejected    bool
}

type answeredChallenge struct {
	header string // Authorization or Proxy-Authorization
	*digest.Challenge
	count int // uses of its nonce
}

// NewAuthenticator returns an Authenticator for one request, or nil if c is nil.
func (c *Credentials) NewAuthenticator() *Authenticator {
	if c == nil {
		return nil
	}
	return &Authenticator{credentials: c}
}

// IsChallenge reports whether a status code asks for credentials.
func IsChallenge(code int) bool { return code == 401 || code == 407 }

// Retries returns the number of times that the request was sent again.
func (a *Authenticator) Retries() uint8 {
	if a == nil {
		return 0
	}
	return a.retries
}

// Headers returns the authorization header lines of the latest retry.
func (a *Authenticator) Headers() []byte {
	if a == nil {
		return nil
	}
	return a.headers
}

// Rejected reports whether a challenge could not be answered: the gateway repeated it, or
// offered no supported algorithm.
func (a *Authenticator) Rejected() bool { return a != nil && a.rejected }

// Retry appends the request sent, with credentials for the challenges in response, the next
// CSeq and a new branch. It returns false if the credentials are rejected.
func (a *Authenticator) Retry(dst []byte, sent, response *message.Message, branch *rewrite.Branch) ([]byte, bool) {
	if a.retries == MaxRetries || !a.accept(response) || !a.sign(sent) {
		a.rejected = true
		return dst, false
	}
	a.retries++
	e := message.Edit{
		MaxForwards: -1, CSeq: cseqValue(sent.CSeq+1, sent), Add: a.headers,
		PopVia: true, PushVia: bytes.Replace(sent.Via.Value, sent.Via.Branch, branch[:], 1),
	}
	for i := range sent.Headers {
		if kind := sent.Headers[i].Kind; kind == message.KAuthorization || kind == message.KProxyAuthorization {
			e.Drop = append(e.Drop, i)
		}
	}
	return sent.Append(dst, &e), true
}

var answerHeaders = map[string]string{"www-authenticate": "Authorization", "proxy-authenticate": "Proxy-Authorization"}

// accept records the topmost supported challenge of each realm (RFC 8760 section 2.4). It
// returns false if there is none, or if a realm asks again although its nonce is not stale.
func (a *Authenticator) accept(response *message.Message) bool {
	var fresh []answeredChallenge
	for i := range response.Headers {
		h := &response.Headers[i]
		header := answerHeaders[strings.ToLower(string(h.Name))]
		if header == "" {
			continue
		}
		c, err := digest.ParseChallenge(string(h.Value))
		if err != nil {
			continue
		}
		for i := range c.QOP {
			c.QOP[i] = strings.TrimSpace(c.QOP[i])
		}
		sameRealm := func(other answeredChallenge) bool { return other.header == header && other.Realm == c.Realm }
		if !digest.CanDigest(c) || slices.ContainsFunc(fresh, sameRealm) {
			continue
		}
		if slices.ContainsFunc(a.answered, sameRealm) && !c.Stale {
			return false
		}
		a.answered = slices.DeleteFunc(a.answered, sameRealm)
		fresh = append(fresh, answeredChallenge{header: header, Challenge: c})
	}
	a.answered = append(a.answered, fresh...)
	return len(fresh) > 0 && len(a.answered) <= maxRealms
}

// maxRealms bounds the credentials in one request.
const maxRealms = 4

// sign answers every challenge so far: a proxy still wants its own after the server behind
// it has challenged too (RFC 3261 section 22.3).
func (a *Authenticator) sign(request *message.Message) bool {
	a.headers = nil
	for i := range a.answered {
		c := &a.answered[i]
		c.count++
		answer, err := digest.Digest(c.Challenge, digest.Options{
			Method: string(request.MethodName), URI: string(request.URI), Count: c.count,
			Username: a.credentials.Username, Password: a.credentials.Password,
			GetBody: func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(request.Body)), nil },
		})
		if err != nil {
			return false
		}
		a.headers = appendHeader(a.headers, c.header, []byte(answer.String()))
	}
	return true
}
