package server

import (
	"errors"
	"testing"
	"time"

	"github.com/speakops/sipedge/configs"
	"github.com/speakops/sipedge/sipedge/testcall"
)

// The result shows how far a call through a carrier got.
func TestCarrierCallResult(t *testing.T) {
	at := time.Date(2026, 3, 3, 16, 0, 0, 0, time.UTC)
	messages := func(texts ...string) (all []testcall.Rung) {
		all = append(all, testcall.Rung{At: at, Out: true, What: "INVITE +12025550100"})
		for i, text := range texts {
			all = append(all, testcall.Rung{At: at.Add(time.Duration(1+i) * time.Second), What: text})
		}
		return all
	}
	heard := &testcall.Media{Heard: testcall.Heard{Packets: 200, Sound: 0.5}}
	for _, c := range []struct {
		name     string
		report   testcall.Report
		err      error
		answered time.Time
		rang     bool
		good     bool
	}{
		{name: "answered and heard", report: testcall.Report{Code: 200, Media: heard, Messages: messages("100 Trying", "180 Ringing", "200 OK", "200 OK")}, answered: at.Add(4 * time.Second), rang: true, good: true},
		{name: "silence", report: testcall.Report{Code: 200, Media: &testcall.Media{Heard: testcall.Heard{Packets: 200}}, Messages: messages("200 OK")}, answered: at.Add(2 * time.Second)},
		{name: "an announcement, and no money", report: testcall.Report{Code: 402, Phrase: "Payment Required", Messages: messages("183 Session Progress", "402 Payment Required")}},
		{name: "nobody picks up", report: testcall.Report{Code: 487, GaveUp: true, Messages: messages("180 Ringing", "200 OK", "487 Request Terminated")}, rang: true},
		{name: "nothing", err: errors.New("no final answer came"), report: testcall.Report{Messages: messages()}},
	} {
		result := carrierCallResult(&c.report, c.err, time.Second)
		if !result.Answered.Equal(c.answered) || result.Rang != c.rang || (result.Wrong == "") != c.good || result.Code != c.report.Code {
			t.Errorf("%s: %+v", c.name, result)
		}
	}
	if result := carrierCallResult(nil, errors.New("nobody to call"), 0); result.Wrong == "" {
		t.Error("a call that was not placed went well")
	}
}

// A call uses the configured address, transport and credentials.
func TestNewCarrierCall(t *testing.T) {
	cfg := configs.Default()
	if _, err := newCarrierCall(cfg); err == nil {
		t.Error("there is no carrier")
	}
	cfg.Cutover.TestCarrier = &configs.TestCarrier{URI: "sip:sip.carrier.example;transport=tls", Username: "acme", Password: configs.NewSecret("x")}
	call, err := newCarrierCall(cfg)
	if err != nil || call.Edge != "sip.carrier.example:5061" || call.Transport != testcall.TLS || call.TLS.ServerName != "sip.carrier.example" || call.Domain != "sip.carrier.example" || call.Username != "acme" || call.Password != "x" {
		t.Errorf("%+v %v", call, err)
	}
}
