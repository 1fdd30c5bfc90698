package demo

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/sipedge"
)

// Verdict is a decision for people: who takes the call, on which way, and what its
// reason means.
func Verdict(c sipedge.CallLine) (who, way, meaning string) {
	d := c.Decision
	meaning = c.Because.Meaning()
	if d.Kind != routing.KindRoute || c.Outcome != "" {
		return "refused", strconv.Itoa(c.Code), meaning
	}
	via := make([]string, d.Order.N)
	for i, at := range d.Order.At[:d.Order.N] {
		via[i] = string(d.Route.Gateways[at].ID)
	}
	return d.Authority.String(), "via " + strings.Join(via, ", then "), meaning
}

// Ended is a call detail record as far as people want to read it.
type Ended struct {
	Edge         string `json:"edge"`
	PublicNumber string `json:"public_number"`
	Caller       string `json:"caller"`
	Gateway      string `json:"gateway"`
	Outcome      string `json:"outcome"`
	Code         int    `json:"code"`
	HungUpBy     string `json:"hung_up_by"`
	Duration     int64  `json:"duration_ms"`
	Setup        int64  `json:"setup_ms"`
	Invited      string `json:"invited"`
	Ended        string `json:"ended"`
	Attempts     []struct {
		Gateway string `json:"gateway"`
		Code    int    `json:"code"`
	} `json:"attempts"`
}

// ReadEnded reads one line of the call detail records.
func ReadEnded(line []byte) (e Ended, err error) {
	err = json.Unmarshal(line, &e)
	return e, err
}

// Carried says whether the call got as far as a gateway; one that did not has
// ended with its decision.
func (e Ended) Carried() bool { return e.Gateway != "" }

// String is the end of a call in one line.
func (e Ended) String() string {
	if e.Outcome == "answered" {
		return fmt.Sprintf("answered by %s after %s, lasted %s, hung up by the %s", e.Gateway, seconds(e.Setup), seconds(e.Duration), e.HungUpBy)
	}
	var tried []string
	for _, a := range e.Attempts {
		if a.Code == 487 && (e.Outcome == "canceled" || e.Outcome == "no_answer") {
			tried = append(tried, a.Gateway+" rang") // 487 answers the CANCEL of the edge
		} else if a.Code != 0 {
			tried = append(tried, fmt.Sprintf("%s returned %d", a.Gateway, a.Code))
		} else {
			tried = append(tried, a.Gateway+" sent no final response")
		}
	}
	return fmt.Sprintf("%s, sent %d to the caller (%s)", strings.ReplaceAll(e.Outcome, "_", " "), e.Code, strings.Join(tried, "; "))
}

func seconds(ms int64) string {
	return fmt.Sprintf("%.1f s", (time.Duration(ms) * time.Millisecond).Seconds())
}
