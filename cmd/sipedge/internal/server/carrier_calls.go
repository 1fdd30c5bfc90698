package server

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/cutover/runner/office"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/testcall"
)

// carrierRing is long because a call through a carrier crosses several networks.
const carrierRing = 20 * time.Second

// Callers implements office.CarrierCaller.
func (t *testCaller) Callers() (carrier string, numbers []routing.PublicNumber) {
	cfg := t.config()
	if cfg.Cutover.TestCarrier == nil {
		return "", nil
	}
	for _, text := range cfg.Cutover.TestCarrier.Callers {
		if n, err := e164.Parse(text); err == nil { // the configuration was checked
			numbers = append(numbers, n)
		}
	}
	return cfg.Cutover.TestCarrier.Title(), numbers
}

// CallOut implements office.CarrierCaller.
func (t *testCaller) CallOut(ctx context.Context, number, caller routing.PublicNumber) (result office.CarrierCall) {
	call, err := newCarrierCall(t.config())
	if err != nil {
		result.Wrong = err.Error()
		return result
	}
	call.To, call.From = number.String(), caller.String()
	report, err := testcall.Place(ctx, call)
	return carrierCallResult(report, err, time.Until(t.clock.Now().Mid()))
}

// carrierCallResult summarizes a call report. clockOffset is store time minus this host's time.
func carrierCallResult(r *testcall.Report, err error, clockOffset time.Duration) (result office.CarrierCall) {
	if r == nil {
		result.Wrong = err.Error()
		return result
	}
	result.Code = r.Code
	for _, m := range r.Messages {
		switch code, _, _ := strings.Cut(m.What, " "); {
		case m.Out || !result.Answered.IsZero():
		case code == "180" || code == "181" || code == "182": // a 183 can be the carrier's own announcement
			result.Rang = true
		case r.Answered() && len(code) == 3 && code[0] == '2':
			result.Answered = m.At.Add(clockOffset)
		}
	}
	switch {
	case err != nil:
		result.Wrong = err.Error()
	case !r.Answered():
		result.Wrong = strings.Join(r.Routing(testcall.Want{}), "; ")
	default:
		problems := r.Listening(testcall.Want{})
		if len(problems) == 0 && isSilent(r) {
			problems = []string{silenceProblem}
		}
		result.Wrong = strings.Join(problems, "; ")
	}
	return result
}

// newCarrierCall returns a call to cutover.test_carrier, without the caller and called numbers.
func newCarrierCall(cfg *configs.Edge) (call testcall.Call, err error) {
	t := cfg.Cutover.TestCarrier
	if t == nil {
		return call, errors.New("cutover.test_carrier is no longer set")
	}
	hop, err := configs.ParseHop(t.URI)
	if err != nil {
		return call, err
	}
	call = testcall.Call{
		Edge: net.JoinHostPort(hop.Host, strconv.Itoa(int(hop.PortOrDefault()))), Transport: testcall.Transport(hop.Transport), Domain: hop.Host, Username: t.Username, Password: t.Password.Reveal(), Ring: carrierRing, Talk: probeTalk,
	}
	if hop.Transport == "tls" {
		var tlsConfig *tls.Config
		if tlsConfig, err = t.TLS.Config(); tlsConfig != nil && tlsConfig.ServerName == "" {
			tlsConfig.ServerName = hop.Host
		}
		call.TLS = tlsConfig
	}
	if m := cfg.Media; m.Bind.IsValid() {
		call.Local, call.Advertise = m.Bind, m.Address // the host is behind NAT
	}
	return call, err
}
