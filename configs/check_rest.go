package configs

import (
	"fmt"
	"maps"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

func (c *checker) redis() {
	r := c.edge.Redis
	if !c.enum("redis.mode", r.Mode, "standalone", "sentinel", "cluster", "embedded") {
		return
	}
	for i, a := range r.Addresses {
		path := at("redis.addresses", i)
		if strings.Contains(a, "@") {
			c.mistake(path, "must not contain credentials", "use host:port, and set redis.username and redis.password separately")
		} else if _, port, err := splitHostPort(a); err != nil {
			c.mistake(path, c.show(path, a)+" "+err.Error(), "use host:port, such as 127.0.0.1:6379")
		} else if port == 0 {
			c.mistake(path, c.show(path, a)+" has no port", "use host:port, such as 127.0.0.1:6379")
		}
	}
	switch {
	case len(r.Addresses) == 0 && r.Mode != "embedded":
		c.mistake("redis.addresses", "is empty", `add an address, such as "127.0.0.1:6379"`)
	case len(r.Addresses) > 1 && r.Mode == "standalone":
		c.mistake("redis.addresses", "standalone mode allows only one address", "remove the others, or set mode to sentinel or cluster")
	}
	if r.Mode == "sentinel" && r.SentinelMaster == "" {
		c.mistake("redis.sentinel_master", "is missing", "set it to the master name configured in Sentinel")
	}
	if r.Mode != "sentinel" && r.SentinelMaster != "" {
		c.mistake("redis.sentinel_master", "applies only when redis.mode is sentinel", "remove it or set mode: sentinel")
	}
	c.between("redis.db", r.DB, 0, 15)
	if r.DB != 0 && r.Mode == "cluster" {
		c.mistake("redis.db", "Redis Cluster supports only database 0", "remove it")
	}
	if !idForm.MatchString(r.Prefix) {
		c.mistake("redis.prefix", c.show("redis.prefix", r.Prefix)+" is not a valid key prefix", "use letters, digits, dots, hyphens and underscores")
	}
	if r.TLS != nil {
		c.clientTLS("redis.tls", *r.TLS)
	}
	if r.Writer != nil && r.Writer.Username == "" && r.Writer.Password.IsZero() && !c.reported("redis.writer.password") {
		c.mistake("redis.writer", "has no credentials", `set writer: { username: NAME, password: "file:PATH" }`)
	}
}

func (c *checker) clientTLS(path string, t ClientTLS) {
	c.pair(path, t.Cert, t.Key)
	c.authorities(under(path, "ca"), t.CA)
	c.cipherSuites(under(path, "cipher_suites"), t.CipherSuites)
	if p := under(path, "server_name"); t.ServerName != "" && !isHost(t.ServerName) {
		c.mistake(p, c.show(p, t.ServerName)+" is not a valid host name", "use the name in the peer's certificate")
	}
}

func (c *checker) egress(path string, e Egress, hop Hop) {
	c.enum(under(path, "number_format"), e.NumberFormat, "e164", "digits", "national")
	c.addressing(path, e)
	for _, name := range slices.Sorted(maps.Keys(e.HeadersAdd)) {
		value := e.HeadersAdd[name]
		p := under(under(path, "headers_add"), name)
		c.header(p, name, false)
		if strings.ContainsFunc(value, func(r rune) bool { return r < ' ' && r != '\t' || r == 0x7f }) {
			c.mistake(p, "contains a line break or other control character", "keep the value on one line")
		}
	}
	for i, name := range e.HeadersStrip {
		c.header(at(under(path, "headers_strip"), i), name, true)
	}
	if tlsPath := under(path, "tls"); c.given(tlsPath) {
		if hop.Transport != "tls" && hop.Transport != "" {
			c.mistake(tlsPath, "applies only to TLS, but the gateway uses "+hop.Transport, "remove the tls section, or add ;transport=tls to the gateway's uri")
		}
		c.clientTLS(tlsPath, e.TLS)
	}
}

var headerForm = regexp.MustCompile("^[A-Za-z0-9.!%_+`'~-]+$")

// structural headers are the call's own bones; taking them off or adding a
// second one breaks it.
var structural = regexp.MustCompile(`(?i)^(via|v|from|f|to|t|call-id|i|cseq|contact|m|route|record-route|max-forwards|content-length|l|content-type|c|rack|rseq|require|proxy-require)$`)

// header checks a header name; a * at its end is a prefix where that is allowed.
func (c *checker) header(path, name string, prefix bool) {
	bare := name
	if prefix {
		bare = strings.TrimSuffix(name, "*")
	}
	switch {
	case !headerForm.MatchString(bare):
		c.mistake(path, c.show(path, name)+" is not a valid header name", "use a name such as X-Customer")
	case structural.MatchString(bare):
		c.mistake(path, c.show(path, name)+" is a core SIP header that the edge manages", "remove it")
	}
}

func (c *checker) timing() {
	e := c.edge
	c.positive("numbers.snapshot_every", e.Numbers.SnapshotEvery)
	c.positive("numbers.max_staleness", e.Numbers.MaxStaleness)
	c.positive("clock.max_error", e.Clock.MaxError)
	c.positive("clock.sample_every", e.Clock.SampleEvery)
	c.between("clock.max_held", e.Clock.MaxHeld, 0, 1_000_000)
	c.positive("cutover.lead", e.Cutover.Lead)
	c.positive("cutover.guard", e.Cutover.Guard)
	c.positive("cutover.prepare_timeout", e.Cutover.PrepareTimeout)
	c.positive("cutover.settle_grace", e.Cutover.SettleGrace)
	if e.Cutover.OverrideMax != 0 {
		c.positive("cutover.override_max", e.Cutover.OverrideMax)
	}
	c.shorter("cutover.guard", "cutover.lead", e.Cutover.Guard, e.Cutover.Lead, "edges cannot acknowledge a change in time")
	c.enum("cutover.init", e.Cutover.Init, "explicit", "auto")
	c.enum("cutover.preflight", e.Cutover.Preflight, "page", "hold")
	c.peers()
	for i, name := range e.Cutover.AcceptedWarnings { // those that describe a site, not one port
		c.enum(fmt.Sprintf("cutover.accepted_warnings[%d]", i), name, "no_replica", "no_rollback_plan", "no_way_back", "checklist_open", "foc_on_weekend", "window_long", "destination_missing")
	}
	c.testTrunk()
	c.testCarrier()
	for i, w := range e.Cutover.Webhooks {
		c.webhook(under(at("cutover.webhooks", i), "url"), w.URL)
	}
}

// testTrunk looks at the trunk that rehearsals call as.
func (c *checker) testTrunk() {
	const path = "cutover.test_trunk"
	id := c.edge.Cutover.TestTrunk
	if id == "" {
		return
	}
	for i := range c.edge.Trunks {
		t := &c.edge.Trunks[i]
		switch {
		case t.ID != id:
			continue
		case !t.Trust.TestOverride:
			c.mistake(path, fmt.Sprintf("trunk %s does not allow test overrides", id), "set trust: { test_override: true } on that trunk, or use a trunk that has this setting")
		case t.Digest != nil || t.TLSSubject != "":
			c.mistake(path, fmt.Sprintf("trunk %s requires a password or client certificate", id), "use a trunk that is identified only by its source addresses")
		}
		return
	}
	c.mistake(path, fmt.Sprintf("unknown trunk %s", id), "use the ID of a trunk listed under trunks")
}

// Admits says whether a trunk's calls may come from an address, whatever the port.
func (t *Trunk) Admits(from netip.Addr) bool {
	return slices.ContainsFunc(t.Sources, func(s Source) bool { return s.Prefix.Contains(from) })
}

func (c *checker) limits() {
	l := c.edge.Limits
	c.positive("limits.setup_deadline", l.SetupDeadline)
	c.positive("limits.max_call_duration", l.MaxCallDuration)
	c.shorter("limits.setup_deadline", "limits.max_call_duration", l.SetupDeadline, l.MaxCallDuration, "a call could reach its maximum duration during setup")
	c.rate("limits.per_number.cps", l.PerNumber.CPS)
	c.between("limits.per_number.concurrent", l.PerNumber.Concurrent, 0, 10_000_000)
	c.rate("limits.per_caller.cps", l.PerCaller.CPS)
	c.between("limits.per_caller.concurrent", l.PerCaller.Concurrent, 0, 10_000_000)
	for i, one := range l.BlockedCallers {
		if _, err := ReadCallers([]string{one}); err != nil {
			c.mistake(at("limits.blocked_callers", i), err.Error(), "list one number or prefix per entry, starting with + and the country code")
		}
	}
	c.rate("limits.unknown_source.cps", l.UnknownSource.CPS)
	c.rate("limits.per_source.cps", l.PerSource.CPS)
	c.between("limits.overload.max_inflight", l.Overload.MaxInflight, 1, 10_000_000)
	c.positive("limits.overload.target_queue_delay", l.Overload.TargetQueueDelay)
	c.between("limits.per_source_conns", l.PerSourceConns, 1, 100_000)
}

func (c *checker) admin() {
	a := c.edge.Admin
	if a.TLS != nil {
		if a.TLS.Cert == "" {
			c.mistake("admin.tls.cert", "is missing", "set it to the path of the PEM certificate")
		} else {
			c.pair("admin.tls", a.TLS.Cert, a.TLS.Key)
		}
		c.authorities("admin.tls.client_ca", a.TLS.ClientCA)
	}
	c.exposed(a)
	c.provider(a.OIDC)
	names, subjects, hashes := map[string]int{}, map[string]int{}, map[string]int{}
	for i, t := range a.Tokens {
		path := at("admin.tokens", i)
		c.id(under(path, "name"), t.Name)
		if first, twice := names[strings.ToLower(t.Name)]; twice && t.Name != "" {
			c.mistake(under(path, "name"), fmt.Sprintf("%s is already used by the token on line %d", quote(t.Name), c.lineOf(at("admin.tokens", first))), "give each token a unique name")
		}
		names[strings.ToLower(t.Name)] = i
		hash := strings.ToLower(strings.TrimPrefix(t.Hash, "sha256:"))
		if first, twice := hashes[hash]; twice && t.Usable() {
			c.mistake(under(path, "hash"), fmt.Sprintf("is already used by the token on line %d", c.lineOf(at("admin.tokens", first))), "give each person a separate token: sipedge token NAME --role ROLE")
		}
		hashes[hash] = i
		if first, twice := subjects[t.OIDC]; twice && t.OIDC != "" {
			c.mistake(under(path, "oidc"), fmt.Sprintf("%s is already used by the token on line %d", quote(t.OIDC), c.lineOf(at("admin.tokens", first))), "list each person only once, so that the two-person rule can be enforced")
		}
		subjects[t.OIDC] = i
		c.enum(under(path, "role"), t.Role, "viewer", "operator", "approver")
		if !t.Usable() && (t.OIDC == "" || t.Hash != "") {
			// Not a mistake: it lets nobody in, and the edge can still carry calls.
			c.warn(under(path, "hash"), "is not a hex-encoded SHA-256 digest, so this token cannot be used; to generate a token and its hash, run sipedge token NAME --role ROLE")
		}
	}
}

func (c *checker) provider(o *OIDC) {
	if o == nil {
		return
	}
	u, err := url.Parse(o.Issuer)
	if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" {
		c.mistake("admin.oidc.issuer", fmt.Sprintf("%s is not a valid URL", quote(o.Issuer)), "use the provider's issuer URL, such as https://id.example.com")
	} else if ip, err := netip.ParseAddr(u.Hostname()); u.Scheme == "http" && u.Hostname() != "localhost" && (err != nil || !ip.IsLoopback()) {
		c.mistake("admin.oidc.issuer", "is not encrypted, so an attacker on the network could log in as any user", "use an https:// URL")
	}
	if o.ClientID == "" {
		c.mistake("admin.oidc.client_id", "is missing", "set it to the client ID that the provider issued for the console")
	}
}

var hashForm = regexp.MustCompile(`^(sha256:)?[0-9a-fA-F]{64}$`)

// Usable says whether the hash can be that of a token at all.
func (t AdminToken) Usable() bool { return hashForm.MatchString(t.Hash) }

// exposed is about an admin API that other machines can reach.
func (c *checker) exposed(a Admin) {
	if !a.Listen.IsValid() || a.Listen.Addr().IsLoopback() || a.TLS != nil && len(a.Tokens) > 0 {
		return
	}
	problem := "without TLS, which exposes tokens"
	if a.TLS != nil {
		problem = "without authentication, because admin.tokens is empty"
	}
	if problem = a.Listen.String() + " is reachable from other hosts " + problem; a.Insecure {
		c.warn("admin.insecure", problem)
		return
	}
	c.mistake("admin.listen", problem, "configure admin.tls and admin.tokens, listen on 127.0.0.1, or set admin.insecure: true")
}

func (c *checker) telemetry() {
	t, r := c.edge.Telemetry, c.edge.Records
	c.enum("telemetry.log.level", t.Log.Level, "debug", "info", "warn", "error")
	c.enum("telemetry.log.format", t.Log.Format, "json", "text")
	if t.OTLP.Sample < 0 || t.OTLP.Sample > 1 {
		c.mistake("telemetry.otlp.sample", fmt.Sprintf("%g is out of range", t.OTLP.Sample), "use a fraction from 0 to 1")
	}
	if a := t.HEP.Address; a != "" {
		if _, port, err := splitHostPort(strings.TrimPrefix(a, "tcp://")); err != nil || port == 0 {
			c.mistake("telemetry.hep.address", c.show("telemetry.hep.address", a)+" is not in host:port format",
				"use an address such as homer.example.net:9060, or tcp://host:port to send over TCP, which is more efficient")
		}
	}
	if e := t.OTLP.Endpoint; e != "" {
		if u, err := url.Parse(e); strings.Contains(e, "://") && (err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "") {
			c.mistake("telemetry.otlp.endpoint", c.show("telemetry.otlp.endpoint", e)+" is not a valid HTTP or HTTPS URL", "use http://host:4318 for OTLP over HTTP, or host:4317 for gRPC")
		} else if _, port, err := splitHostPort(e); !strings.Contains(e, "://") && (err != nil || port == 0) {
			c.mistake("telemetry.otlp.endpoint", c.show("telemetry.otlp.endpoint", e)+" is not in host:port format", "use host:4317 for OTLP over gRPC, or http://host:4318 for HTTP")
		}
	}
	if t.HEP.Agent < 0 || t.HEP.Agent > 1<<32-1 {
		c.mistake("telemetry.hep.agent", fmt.Sprintf("%d is not a valid capture agent ID", t.HEP.Agent), "use a number from 0 to 4294967295")
	}
	if m := t.Ladders.Memory; m != 0 && (m < 1<<20 || m > 4<<30) {
		c.mistake("telemetry.ladders.memory", m.String()+" is out of range", "use a size from 1MiB to 4GiB, or 0 to disable SIP ladder diagrams")
	}
	if n := t.Ladders.PerTrunk; n < 1 || n > 100_000 {
		c.mistake("telemetry.ladders.per_trunk", fmt.Sprintf("%d is out of range", n), "use a number from 1 to 100000")
	}
	c.enum("records.decisions", r.Decisions, "file", "none")
	c.enum("records.cdr", r.CDR, "file", "none")
	if r.MaxBytes < 1<<20 {
		c.mistake("records.max_bytes", r.MaxBytes.String()+" is too small", "use at least 1MiB")
	}
}
