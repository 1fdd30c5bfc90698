package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/netip"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/testcall"
)

// exitSound says that a test call went where it should and did not sound so.
const exitSound = 6

type testcallCmd struct {
	Number string `arg:"" placeholder:"NUMBER" help:"Phone number or test line extension to dial. Use the number format that the carrier sends on this trunk, such as +12025550100."`

	Via       string     `required:"" placeholder:"HOST:PORT" help:"SIP address of the edge (default port: ${sip_port}, or ${sips_port} for TLS)."`
	Transport string     `enum:"udp,tcp,tls" default:"udp" placeholder:"TRANSPORT" help:"SIP transport: udp, tcp or tls (default: ${default})."`
	CA        string     `name:"ca" type:"existingfile" group:"Signaling" placeholder:"FILE" help:"CA certificate for verifying the edge (default: system roots)."`
	Cert      string     `type:"existingfile" group:"Signaling" placeholder:"FILE" help:"Client certificate, for trunks with tls_subject."`
	Key       string     `type:"existingfile" group:"Signaling" placeholder:"FILE" help:"Private key for --cert."`
	Server    string     `name:"server-name" group:"Signaling" placeholder:"NAME" help:"Name to expect in the edge's certificate (default: the host in --via)."`
	Local     netip.Addr `group:"Signaling" placeholder:"ADDRESS" help:"Local IP address to call from. The edge identifies trunks by source address."`
	User      string     `group:"Signaling" placeholder:"NAME" help:"Username, for trunks that require digest authentication."`
	Password  string     `env:"TESTCALL_PASSWORD" group:"Signaling" placeholder:"PASSWORD" help:"Password for --user. Prefer the environment variable, because other users can see command lines."`

	From     string            `default:"+12025550199" placeholder:"NUMBER" help:"Calling number (default: ${default})."`
	Domain   string            `group:"Signaling" placeholder:"HOST" help:"Host part of the Request-URI (default: the edge's address)."`
	Override string            `enum:"legacy,speakops," default:"" placeholder:"SIDE" help:"Force the call to legacy or speakops with the X-SpeakOps-Route header. Requires trust.test_override on the trunk."`
	Header   map[string]string `group:"Signaling" placeholder:"NAME=VALUE" help:"Add a SIP header. Can be repeated."`
	Ring     time.Duration     `default:"30s" placeholder:"TIME" help:"Time to wait for an answer (default: ${default})."`
	Talk     time.Duration     `default:"4s" placeholder:"TIME" help:"Call duration after answer (default: ${default})."`

	Codec     string     `enum:"PCMU,PCMA,pcmu,pcma," default:"" group:"Audio" placeholder:"NAME" help:"Offer only PCMU or PCMA (default: both)."`
	SRTP      bool       `name:"srtp" group:"Audio" help:"Encrypt media with SRTP, using SDES keys."`
	DTMF      string     `name:"dtmf" group:"Audio" placeholder:"DIGITS" help:"Send these digits as RFC 4733 events after 1.5 seconds."`
	Advertise netip.Addr `group:"Audio" placeholder:"ADDRESS" help:"Media address to advertise in SDP (default: the local address)."`
	Silent    bool       `group:"Audio" help:"Send no media, to simulate one-way audio."`

	Code     string        `name:"expect-code" group:"Expectations" placeholder:"CODE" help:"Expect this final response, such as 486 or 4xx (default: 2xx)."`
	Side     string        `name:"expect-side" enum:"legacy,speakops,none," default:"" group:"Expectations" placeholder:"SIDE" help:"Expect the call to be routed to legacy, speakops or none."`
	Because  string        `name:"expect-because" group:"Expectations" placeholder:"WORD" help:"Expect this routing reason."`
	Gateway  string        `name:"expect-gateway" group:"Expectations" placeholder:"GATEWAY" help:"Expect this gateway to handle the call."`
	Tone     int           `name:"expect-tone" group:"Expectations" placeholder:"HERTZ" help:"Expect a tone at this frequency, such as 1004 for a milliwatt line."`
	Echo     bool          `name:"expect-echo" group:"Expectations" help:"Expect the test tone to be echoed."`
	Digits   bool          `name:"expect-dtmf" group:"Expectations" help:"Expect the --dtmf digits to be echoed."`
	MaxLoss  float64       `default:"1" group:"Expectations" placeholder:"PERCENT" help:"Maximum packet loss in either direction (default: ${default})."`
	MaxJit   time.Duration `name:"max-jitter" default:"30ms" group:"Expectations" placeholder:"TIME" help:"Maximum mean jitter of received audio (default: ${default})."`
	MinMOS   float64       `name:"min-mos" default:"0" group:"Expectations" placeholder:"SCORE" help:"Minimum MOS of received audio, from 1 to 4.4."`
	MaxDelay time.Duration `group:"Expectations" placeholder:"TIME" help:"Maximum post-dial delay."`

	Count    int           `short:"c" default:"1" placeholder:"N" help:"Number of calls to place, up to ${most_calls}."`
	Every    time.Duration `default:"0s" placeholder:"TIME" help:"Interval between calls. With 0s, each call starts when the previous one ends."`
	Messages bool          `short:"m" help:"Show the SIP messages."`
}

// maxSeries bounds a series, and atOnceSeries the calls of it that are up together.
const (
	maxSeries    = 10_000
	atOnceSeries = 100
)

// Help implements kong.HelpProvider.
func (testcallCmd) Help() string {
	return `Calls NUMBER through an edge as a carrier trunk would. Once the call is answered, testcall plays a test tone with a
unique marker every second, sends the --dtmf digits and hangs up. It reports who answered, the setup time and the audio
quality in both directions. Outbound audio is measured only if the far end sends RTCP or echoes the tone.

This host's IP address must be listed in trunks[].sources on the edge. The routing decision is shown if that trunk has
trust.diagnostics, or if you provide a token for the admin API (--token and --edge).

  cutoverctl testcall +12025550100 --via 203.0.113.10
  cutoverctl testcall +12025550100 --via 203.0.113.10 --override speakops --expect-side speakops --expect-echo
  cutoverctl testcall 1004 --via edge.example.com --transport tls --ca ca.crt --srtp --expect-tone 1004
  cutoverctl testcall +12025550100 --via 203.0.113.10 --count 20 --every 500ms --json | jq .summary

Exit codes:

  0  all expectations met
  1  call rejected, routed to the wrong side or too slow
  2  invalid command line
  3  edge unreachable or not responding
  6  call connected but failed an audio check

With --count, the command exits with the most severe code of any call. From most to least severe, the codes are 3, 1 and 6.`
}

// Run implements the command.
func (c *testcallCmd) Run(ctx context.Context, d *desk) error {
	call, err := c.call()
	if err != nil {
		return badUsage{err}
	}
	if err := call.Check(); err != nil {
		return badUsage{err}
	}
	if c.Count < 1 || c.Count > maxSeries {
		return badUsage{fmt.Errorf("--count must be between 1 and %d", maxSeries)}
	}
	asks, err := d.asker()
	if err != nil {
		return err
	}
	if c.Count > 1 {
		return c.series(ctx, d, call, asks)
	}
	one := c.place(ctx, call, asks)
	if err := d.show(one, func(p *paper) { drawTestcall(p, &one, c.Messages) }); err != nil {
		return err
	}
	return one.exit()
}

// tested is a report and what is to be said of it.
type tested struct {
	*testcall.Report
	Error  string   `json:"error,omitempty"`
	Wrong  []string `json:"wrong,omitempty"`       // with the call
	Sounds []string `json:"wrong_sound,omitempty"` // with its sound
	Passed bool     `json:"passed"`
	failed error
}

func (c *testcallCmd) place(ctx context.Context, call testcall.Call, asks asker) tested {
	r, err := testcall.Place(ctx, call)
	t := tested{Report: r, failed: err}
	if r == nil {
		t.Report = &testcall.Report{Edge: c.Via, To: c.Number}
	}
	if err != nil {
		t.Error = err.Error()
		return t
	}
	if asks != nil && r.Decision == nil {
		asks(ctx, r)
	}
	want := c.want()
	t.Wrong, t.Sounds = r.Routing(want), r.Listening(want)
	t.Passed = len(t.Wrong)+len(t.Sounds) == 0
	return t
}

func (c *testcallCmd) want() testcall.Want {
	return testcall.Want{
		Code: c.Code, Side: c.Side, Because: c.Because, Gateway: c.Gateway, MaxDelay: c.MaxDelay,
		Tone: c.Tone, Echo: c.Echo, Digits: c.Digits, MaxLoss: c.MaxLoss / 100, MaxJitter: c.MaxJit, MinMOS: c.MinMOS,
	}
}

// exit is the code of one call.
func (t *tested) exit() error {
	switch {
	case errors.Is(t.failed, testcall.ErrUnreachable), errors.Is(t.failed, testcall.ErrSilent):
		return silent(exitUnreachable)
	case t.failed != nil || len(t.Wrong) > 0:
		return silent(exitFailed)
	case len(t.Sounds) > 0:
		return silent(exitSound)
	}
	return nil
}

func (c *testcallCmd) call() (testcall.Call, error) {
	call := testcall.Call{
		Edge: c.Via, Transport: testcall.Transport(c.Transport), Local: c.Local,
		To: c.Number, From: c.From, Domain: c.Domain, Username: c.User, Password: c.Password, Override: c.Override,
		Ring: c.Ring, Talk: c.Talk,
		Sound: testcall.Sound{Codec: c.Codec, SRTP: c.SRTP, Advertise: c.Advertise, DTMF: c.DTMF, Silent: c.Silent},
	}
	for name, value := range c.Header {
		if strings.ContainsAny(name+value, "\r\n") || name == "" {
			return call, fmt.Errorf("invalid --header %q; use NAME=VALUE without line breaks", name)
		}
		call.Headers = append(call.Headers, testcall.Header{Name: name, Value: value})
	}
	if c.Transport != "tls" {
		if c.CA+c.Cert+c.Key+c.Server != "" {
			return call, errors.New("--ca, --cert, --key and --server-name require --transport tls")
		}
		return call, nil
	}
	var s settings
	secure, err := s.tls(place{CA: c.CA, Cert: c.Cert, Key: c.Key})
	if secure == nil {
		secure = &tls.Config{MinVersion: tls.VersionTLS12}
	}
	secure.ServerName = c.Server
	call.TLS = secure
	return call, err
}
