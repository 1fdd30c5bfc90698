//go:build linux

package manual

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/speakops/sipedge/integration/internal/lab"
)

// script is what a page assumes has already happened, or happens between its commands.
type script struct {
	bare   bool     // the page starts without Redis and an edge
	config []string // additions to edge.yaml
	setup  func(*site)

	before, after hooks
}

// hooks maps the start of a command line to a function that runs at its first occurrence.
type hooks map[string]func(*site)

// scripts has an entry for each page that needs more than a running edge with the example numbers.
var scripts = map[string]script{
	"README":     {bare: true},
	"first-call": {bare: true},

	"api": {setup: func(s *site) {
		s.env = append(s.env, "CUTOVERCTL_TOKEN="+strings.TrimSpace(read(s.t, s.path("operator.token"))))
		s.write(".curlrc", "fail-with-body\nsilent\n") // so that an HTTP error sets the exit code
	}},
	"backup": {
		before: hooks{"cutoverctl store status": func(s *site) {
			s.emptyRedis()
			s.await("cutoverctl numbers lost --limit 1000", "12025550199")
			s.ready()
		}},
		after: hooks{"cutoverctl numbers reapply": runs("sipedge numbers get +12025550143 --config edge.yaml")},
	},
	"calls": {setup: (*site).called},
	"carriers": {
		config: []string{telnyxConfig},
		setup: func(s *site) {
			s.telnyx("f1486bae-f067-460c-ad43-73a92848f902", "second")
			s.submitted("o-1008", "+12025550030")
		},
	},
	"emergency": {setup: (*site).armed},
	"customers": {
		config: []string{customersConfig},
		setup: func(s *site) {
			s.serve("127.0.0.1:9002", http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
			s.planned()
		},
	},
	"cutoverctl": {
		setup: (*site).planned,
		after: hooks{"sipedge token": func(s *site) {
			s.useToken()
			s.run("cutoverctl reload")
		}},
	},
	"cutovers": {
		config: []string{telnyxConfig},
		setup:  func(s *site) { s.telnyx("on-demand") },
		before: hooks{
			"cutoverctl cancel": func(s *site) {
				s.write("duplicate.yaml", s.orderFile(8, "+12025550010 - +12025550019", "cust-2"))
				s.run("cutoverctl plan duplicate.yaml")
				s.arm("c-8")
			},
			"cutoverctl arm o-1010": func(s *site) {
				s.try("cutoverctl orders import telnyx:on-demand --order o-1010") // fails for its warnings
				s.approve("o-1010")
			},
		},
		after: hooks{
			"cutoverctl flip":     inPhase("c-7", "flipped"),
			"cutoverctl rollback": routed("+12025550000", "rolled_back"),
		},
	},
	"daily": {
		setup: func(s *site) {
			_, sample, _ := strings.Cut(read(s.t, filepath.Join(lab.Root(), "cmd", "manual", "daily.md")), "```csv\n")
			sample, _, _ = strings.Cut(sample, "```")
			s.write("ports.csv", sample)
		},
		before: hooks{
			"cutoverctl request": (*site).planned,
			"cutoverctl flip":    runs("cutoverctl approve c-7 --as approver"),
		},
		after: hooks{
			"cutoverctl switch":   func(s *site) { s.capture("sw-1a2b3c4d", `sw-[0-9a-f]+`) },
			"cutoverctl flip":     inPhase("c-7", "flipped"),
			"cutoverctl rollback": routed("+12025550000", "rolled_back"),
		},
	},
	"edge": {bare: true, after: hooks{"cutoverctl store init": (*site).ready}},
	"evidence": {setup: func(s *site) {
		s.armed()
		s.called()
		s.run("cp edge.yaml edge.new.yaml")
		s.addEdge(2)
		s.joined(2)
	}},
	"findings": {
		setup: (*site).planned,
		before: hooks{
			"cutoverctl orders clear": runs("cutoverctl orders jeopardy o-1007 --reason test"),
			"cutoverctl reschedule c-7 --at": func(s *site) { // a time without a date is not moved, so the FOC must match it
				s.run(fmt.Sprintf(`cutoverctl orders foc o-1007 "%s 22:00 America/Chicago"`, s.began.In(s.zone).Format(time.DateOnly)))
			},
			"cutoverctl lookup": func(s *site) {
				s.lookupSource()
				s.edit("\nadmin:", "\n"+lookupConfig+"\nadmin:")
				s.restart()
			},
			"cutoverctl edges declare-off": func(s *site) { s.lostEdge(2) },
		},
	},
	"first-port": {
		before: hooks{"cutoverctl orders activated": flipped("o-1007")},
		after:  hooks{"cutoverctl orders activated": inState("o-1007", "ported")},
	},
	"history": {
		before: hooks{
			"cutoverctl numbers set":      (*site).armed,
			"cutoverctl numbers withdraw": runs("cutoverctl numbers set +12025550001 speakops_route=backup --request --reason test"),
		},
		after: hooks{"cutoverctl override set": routed("+12025550143", "override_force_legacy")},
	},
	"leaving": {
		setup:  func(s *site) { s.write("pin.txt", "1234\n") },
		before: hooks{"cutoverctl orders release": runs("cutoverctl orders port-out o-10 --carrier plivo --gaining south --numbers +12025550192")},
	},
	"lookups": {config: []string{lookupConfig}, setup: (*site).lookupSource},
	"numbers": {setup: func(s *site) {
		s.writeWorkbook("portal.xlsx", []string{"Phone Number"}, []string{"(202) 555-0210"})
	}},
	"orders": {
		setup: func(s *site) {
			s.writeOrder()
			s.write("77.pdf", "%PDF")
			s.writeWorkbook("ports.xlsx", []string{"Number", "FOC", "Port Time", "LOA Date", "E911 Status", "Customer", "Losing Carrier"},
				[]string{"202-555-0200", "2026-03-04", "10:00", "2026-02-20", "yes", "acme", "north"})
			s.submitted("o-1008", "+12025550030")
			s.submitted("o-1009", "+12025550040")
		},
	},
	"qa": {setup: func(s *site) {
		s.run("openssl req -x509 -config /dev/null -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=edge -addext subjectAltName=DNS:edge.example.com -keyout tls.key -out ca.crt")
		s.edit("  listen:\n", "  listen:\n    - { transport: tls, address: \"127.0.0.1:5061\", cert: ca.crt, key: \"file:tls.key\" }\n")
		s.restart()
		s.echoGateways()
	}, before: hooks{
		// The edge itself stands in for the carrier, and the number has been ported.
		"TESTCALL_PASSWORD": func(s *site) {
			s.run("cutoverctl override set +12025550100 force_speakops --reason test")
			routed("+12025550100", "override_force_speakops")(s)
		},
		"sipp -sf": func(s *site) {
			s.run("cutoverctl override end +12025550100")
			routed("+12025550100", "port_pending")(s)
		},
	}},
	"records": {setup: func(s *site) {
		s.addEdge(2)
		s.joined(2)
		s.called()
	}},
	"stuck": {
		setup: (*site).planned,
		before: hooks{
			"cutoverctl edges declare-off": func(s *site) { s.lostEdge(2) },
			"cutoverctl edges replace": func(s *site) {
				s.lostEdge(3)
				s.check(os.RemoveAll("/srv/edge-3"))
				s.addEdge(3)
			},
		},
		after: hooks{"cutoverctl edges replace": func(s *site) { s.joined(3) }},
	},
	"toll-free": {
		before: hooks{"cutoverctl orders activated": flipped("o-3001")},
		after:  hooks{"cutoverctl orders activated": inState("o-3001", "cpr_active")},
	},
	"trouble": {
		setup: func(s *site) {
			s.armed()
			s.called()
		},
		after: hooks{"cutoverctl override set": routed("+12025550143", "override_force_speakops")},
	},
	"upgrade": {
		bare: true,
		after: hooks{
			"apt-get install": func(s *site) {
				s.run("cp integration/packaging/edge.yaml .")
				s.write("token.key", strings.Repeat("0f", 32))
				s.write("numbers.csv", exampleNumbers())
				s.startRedis("redis-server --appendonly no")
			},
			"sipedge token":         (*site).useToken,
			"systemctl enable":      func(s *site) { s.startEdge("sipedge serve --config /etc/sipedge/edge.yaml") },
			"cutoverctl store init": (*site).ready,
			"systemctl kill":        func(s *site) { s.edge.stop(syscall.SIGUSR2) },
			"systemctl restart": func(s *site) {
				s.startEdge("sipedge serve --config /etc/sipedge/edge.yaml")
				s.ready()
			},
		},
	},
}
