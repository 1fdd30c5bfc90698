package demo

import (
	"github.com/emiago/sipgo"
	"github.com/emiago/sipgo/sip"
	"github.com/icholy/digest"
)

// Carrier is the demo gateway that behaves like a termination trunk: it accepts only
// forwarded calls, and only with a password.
const Carrier = "carrier"

// The demo's credentials protect nothing; they only show the exchange.
const carrierUsername, carrierPassword = "edge", "demo"

// asCarrier passes an INVITE to next only if it has valid credentials and a Diversion header.
func (g *Gateway) asCarrier(next sipgo.RequestHandler) sipgo.RequestHandler {
	return func(req *sip.Request, tx sip.ServerTransaction) {
		challenge := &digest.Challenge{Realm: Carrier, Nonce: Key(), QOP: []string{"auth"}}
		switch {
		case req.To() != nil && req.To().Params.Has("tag"): // a re-INVITE
			next(req, tx)
		case !authorized(req, *challenge):
			res := sip.NewResponseFromRequest(req, 407, "Proxy Authentication Required", nil)
			res.AppendHeader(sip.NewHeader("Proxy-Authenticate", challenge.String()))
			g.send(tx, res, req.Source())
		case req.GetHeader("Diversion") == nil:
			g.respond(req, tx, 403, "Diversion Required")
		default:
			next(req, tx)
		}
	}
}

// authorized checks the password. It keeps no state, so it accepts any nonce.
func authorized(req *sip.Request, challenge digest.Challenge) bool {
	header := req.GetHeader("Proxy-Authorization")
	if header == nil {
		return false
	}
	got, err := digest.ParseCredentials(header.Value())
	if err != nil {
		return false
	}
	challenge.Nonce = got.Nonce
	want, err := digest.Digest(&challenge, digest.Options{
		Method: req.Method.String(), URI: got.URI, Count: got.Nc, Cnonce: got.Cnonce, Username: carrierUsername, Password: carrierPassword,
	})
	return err == nil && got.Response == want.Response
}
