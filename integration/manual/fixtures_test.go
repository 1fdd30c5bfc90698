//go:build linux

package manual

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"strings"
	"syscall"
	"time"

	"github.com/xuri/excelize/v2"

	"github.com/speakops/sipedge/integration/carriersim"
	"github.com/speakops/sipedge/integration/internal/lab"
)

// orderFile returns the plan on the cutovers page as order o-100N with cutover c-N, for the
// numbers in a range. The page itself shows o-1007 and c-7.
func (s *site) orderFile(n int, numbers, customer string) string {
	return strings.NewReplacer("o-1007", fmt.Sprintf("o-100%d", n), "c-7", fmt.Sprintf("c-%d", n), exampleRange, numbers, "cust-1", customer).
		Replace(readPages(s.t)["cutovers"].files["order.yaml"])
}

const exampleRange = "+12025550000 - +12025550009"

func (s *site) writeOrder() { s.write("order.yaml", s.orderFile(7, exampleRange, "cust-1")) }

// planned saves the example order o-1007 and its cutover c-7.
func (s *site) planned() {
	s.writeOrder()
	s.run("cutoverctl plan order.yaml")
}

// armed is planned, followed by the steps that arm c-7.
func (s *site) armed() {
	s.planned()
	s.arm("c-7")
}

func (s *site) approve(cutover string) {
	var lint struct {
		Findings []struct{ Name, Severity string }
	}
	out, _ := s.try("cutoverctl lint --json " + cutover) // fails while warnings are open
	s.check(json.Unmarshal([]byte(out), &lint))
	for _, f := range lint.Findings {
		if f.Severity == "warning" && f.Name != "no_replica" && f.Name != "foc_on_weekend" {
			s.try(fmt.Sprintf("cutoverctl lint %s --acknowledge %s --because test", cutover, f.Name))
		}
	}
	s.run("cutoverctl rehearse "+cutover, "cutoverctl approve --as approver "+cutover)
}

func (s *site) arm(cutover string) {
	s.approve(cutover)
	s.run("cutoverctl arm " + cutover)
}

// inPhase returns a hook that waits until a cutover is in a phase.
func inPhase(cutover, phase string) func(*site) {
	return func(s *site) { s.await("cutoverctl cutovers show --json "+cutover, fmt.Sprintf(`"phase": %q`, phase)) }
}

// flipped returns a hook that flips a cutover, instead of waiting for its scheduled time.
func flipped(cutover string) func(*site) {
	return func(s *site) {
		s.run("cutoverctl flip " + cutover)
		inPhase(cutover, "flipped")(s)
	}
}

// inState returns a hook that waits until an order is in a porting state.
func inState(order, state string) func(*site) {
	return func(s *site) {
		s.await("cutoverctl orders show --json "+order, fmt.Sprintf(`"porting_state": %q`, state))
	}
}

// routed returns a hook that waits until calls to a number get a reason code.
func routed(number, because string) func(*site) {
	return func(s *site) { s.await("cutoverctl explain --json "+number, fmt.Sprintf(`"because": %q`, because)) }
}

// runs returns a hook that runs command lines.
func runs(lines ...string) func(*site) { return func(s *site) { s.run(lines...) } }

// submitted saves an order for one number that has been sent to the losing provider.
func (s *site) submitted(order, number string) {
	s.run(fmt.Sprintf("cutoverctl plan --order %s --numbers %s --loa-signed 2026-02-20 --account validated", order, number), "cutoverctl orders submit "+order)
}

// echoGateways starts a gateway on each side that answers and echoes audio.
func (s *site) echoGateways() {
	s.startGateway("sipp -sf integration/sipp/uas_echo.xml -nostdin -i 127.0.0.1 -p 5070 -mp 6000 -rtp_echo -key gateway legacy-a")
	s.startGateway("sipp -sf integration/sipp/uas_echo.xml -nostdin -i 127.0.0.1 -p 5080 -mp 6100 -rtp_echo -key gateway speakops-a")
}

// called places the example call and waits for its decision record.
func (s *site) called() {
	s.echoGateways()
	s.call("cutoverctl testcall +12025550143 --via 127.0.0.1 --talk 1s")
	s.await("cutoverctl calls --json", `"call"`)
	s.capture(exampleCall, `"call": ?"(\w+)"`)
	s.await("cat /srv/edge-1/records/decisions.jsonl", "12025550143")
	s.run("cp /srv/edge-1/records/decisions.jsonl .")
}

// addEdge starts another edge and waits until it has joined the fleet.
func (s *site) addEdge(n int) *job {
	name := fmt.Sprintf("edge-%d", n)
	s.write(name+".yaml", strings.NewReplacer("edge-1", name, "sha256:", "sha256:", // not a port, whatever follows
		":5060", fmt.Sprintf(":%d", 5100+n), ":8080", fmt.Sprintf(":%d", 8100+n)).
		Replace(read(s.t, s.path("edge.yaml"))))
	j := s.begin("sipedge serve --config " + name + ".yaml")
	j.until(listening(fmt.Sprintf("127.0.0.1:%d", 8100+n)))
	return j
}

func (s *site) joined(n int) {
	lab.Until(s.t, patience, "another edge to join", isReady(8100+n))
}

// lostEdge adds an edge to the fleet, kills it, and waits until the fleet has noticed.
func (s *site) lostEdge(n int) {
	j := s.addEdge(n)
	s.joined(n)
	j.stop(syscall.SIGKILL)
	s.await("cutoverctl edges", fmt.Sprintf(`edge-%d .* ([6-9]|\d\d|\d+m\d+)(\.\d+)?s ago`, n)) // no heartbeat for over 5 seconds
}

// useToken does what the output of sipedge token says: it adds the printed line to edge.yaml.
func (s *site) useToken() {
	s.capture(exampleToken, `sipedge_\S+`)
	for line := range strings.Lines(s.last) {
		if strings.Contains(line, "hash:") {
			s.write("edge.yaml", read(s.t, s.path("edge.yaml"))+"    "+strings.TrimLeft(line, " "))
		}
	}
}

func (s *site) writeWorkbook(name string, rows ...[]string) {
	book := excelize.NewFile()
	defer book.Close()
	for i, row := range rows {
		for c := range row {
			row[c] = s.expand(row[c])
		}
		s.check(book.SetSheetRow("Sheet1", fmt.Sprintf("A%d", i+1), &row))
	}
	s.check(book.SaveAs(s.path(name)))
}

// serve runs an HTTP server until the test ends.
func (s *site) serve(address string, h http.Handler) {
	l, err := net.Listen("tcp", address)
	s.check(err)
	s.t.Cleanup(func() { l.Close() })
	go http.Serve(l, h)
}

const telnyxConfig = `carriers: { accounts: [ { name: telnyx, url: "http://127.0.0.1:9000/v2", token: secret, zone: America/Chicago } ] }`

// telnyx simulates a carrier with one confirmed order for each of the IDs. The first order has
// the number +12025550020, the second +12025550021, and so on.
func (s *site) telnyx(ids ...string) {
	carrier := carriersim.New("telnyx", "secret")
	for i, id := range ids {
		carrier.Set(carriersim.Order{ID: id, Status: "foc-date-confirmed", Losing: "North Telecom", Customer: "acme", Partial: true, OnDemand: true,
			Due: s.began.Truncate(time.Second), Numbers: []carriersim.Number{{Number: fmt.Sprintf("+120255500%d", 20+i), Status: "Pending"}}})
	}
	s.serve("127.0.0.1:9000", carrier)
}

const lookupConfig = `lookups: { sources: [ { type: http, url: "http://127.0.0.1:9001/{digits}", rate: 100, fields: { lrn: lrn, spid: spid } } ] }`

func (s *site) lookupSource() {
	s.serve("127.0.0.1:9001", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprint(w, `{"lrn": "12025559000", "spid": "1111"}`)
	}))
}

const customersConfig = `customers:
  webhook: { url: "http://127.0.0.1:9002/", secret: "file:token.key" }
  status_page: { listen: "127.0.0.1:9003", url: "http://127.0.0.1:9003" }`

// emptyRedis restarts Redis without its data.
func (s *site) emptyRedis() {
	s.redis.stop(syscall.SIGKILL)
	s.check(os.RemoveAll("/srv/init/redis"))
	s.check(os.Mkdir("/srv/init/redis", 0o700))
	s.startRedis("redis-server redis.conf")
}
