// Package configs answers: what has the operator asked for, and is it whole?
//
// One YAML file per edge is decoded strictly: an unknown key is an error with
// its line, and every mistake is reported in one go. Secrets are referenced as
// ${ENV} or file:PATH and never printed. The package also carries the shipped
// provider profiles.
package configs

import (
	"net/netip"
	"time"
)

// Edge is one edge's whole configuration.
type Edge struct {
	Edge      Identity  `yaml:"edge"`
	SIP       SIP       `yaml:"sip"`
	Redis     Redis     `yaml:"redis"`
	Trunks    []Trunk   `yaml:"trunks"`
	Profiles  []Profile `yaml:"profiles"` // overrides of shipped profiles and new ones
	Routes    []Route   `yaml:"routes"`
	Defaults  Defaults  `yaml:"defaults"`
	Numbers   Numbers   `yaml:"numbers"`
	Clock     Clock     `yaml:"clock"`
	Cutover   Cutover   `yaml:"cutover"`
	Carriers  Carriers  `yaml:"carriers"`
	Lookups   Lookups   `yaml:"lookups"`
	Customers Customers `yaml:"customers"`
	Limits    Limits    `yaml:"limits"`
	Media     Media     `yaml:"media"`
	Admin     Admin     `yaml:"admin"`
	Telemetry Telemetry `yaml:"telemetry"`
	Records   Records   `yaml:"records"`
}

// Identity names the edge and where it keeps its files.
type Identity struct {
	ID           string         `yaml:"id"`
	DataDir      string         `yaml:"data_dir"`
	TokenKeys    []Secret       `yaml:"token_keys"` // 32 bytes each (raw, hex or base64); the first seals, all open
	DrainTimeout time.Duration  `yaml:"drain_timeout"`
	PeerListen   netip.AddrPort `yaml:"peer_listen"` // for other edges; unset: they use admin.listen
}

// SIP is the signalling side.
type SIP struct {
	Listen []Listener `yaml:"listen"`
	Inside []Source   `yaml:"inside"` // domains and networks that trunks with hide do not see, beside the obvious ones
}

// Listener is one socket the edge listens on.
type Listener struct {
	Name      string         `yaml:"name"` // default: transport-port, made unique
	Transport string         `yaml:"transport"`
	Address   netip.AddrPort `yaml:"address"`
	Advertise string         `yaml:"advertise"` // host:port written into Via, Record-Route, Contact; default: address
	Cert      string         `yaml:"cert"`
	Key       Secret         `yaml:"key"`
	ClientCA  string         `yaml:"client_ca"`
	Sockets   int            `yaml:"sockets"` // UDP sockets sharing the port (SO_REUSEPORT); default 1

	ReceiveBuffer ByteSize `yaml:"receive_buffer"` // of each UDP socket; default 4 MiB

	MediaAddress netip.Addr `yaml:"media_address"` // written into SDP sent through this listener; default: media.address

	// These lists are pointers, so that a Listener stays comparable; nil is none.
	Certificates      *[]Certificate `yaml:"certificates"`        // further ones, chosen by the name that a client asks for (SNI)
	CipherSuites      *[]string      `yaml:"cipher_suites"`       // of TLS 1.2, by IANA name; default: Go's
	ProxyProtocolFrom *[]Source      `yaml:"proxy_protocol_from"` // load balancers whose connections begin with a PROXY header
}

// Certificate is a certificate file with its private key.
type Certificate struct {
	Cert string `yaml:"cert"`
	Key  Secret `yaml:"key"`
}

// Trunk is who may send us calls, and how their provider speaks.
type Trunk struct {
	ID             string      `yaml:"id"`
	Listener       string      `yaml:"listener"`
	Profile        string      `yaml:"profile"`
	Sources        []Source    `yaml:"sources"`
	TLSSubject     string      `yaml:"tls_subject"` // a SIP domain that the client certificate proves (RFC 5922): a DNS name or sip URI in it; the common name if it has neither
	TLS            ClientTLS   `yaml:"tls"`         // towards the trunk, when a request in a dialog has to open a connection
	Digest         *Digest     `yaml:"digest"`
	DefaultCountry string      `yaml:"default_country"`
	Limits         TrunkLimits `yaml:"limits"`
	Media          string      `yaml:"media"`          // direct, anchor
	NAT            bool        `yaml:"nat"`            // signaling and media go to where they come from, not to Via, Contact and SDP
	AsymmetricRTP  bool        `yaml:"asymmetric_rtp"` // send RTP to the address and port in its SDP, not to the source of its RTP
	Hide           bool        `yaml:"hide"`
	SessionTimer   string      `yaml:"session_timer"`
	Trust          Trust       `yaml:"trust"`
}

// Source is a CIDR or a DNS name with an optional port; port 0 is any.
type Source struct {
	Prefix   netip.Prefix
	Port     uint16
	Provider string // of provider:NAME, where no profile NAME lists addresses
	Name     string // a DNS name in lower case, instead of Prefix
}

// TrunkLimits bounds what one trunk may ask of the edge; 0 is no limit.
type TrunkLimits struct {
	CPS        float64 `yaml:"cps"`
	Burst      int     `yaml:"burst"`
	Concurrent int     `yaml:"concurrent"`
}

// Trust says which of a trunk's claims are believed.
type Trust struct {
	Identity      bool `yaml:"identity"`
	RoutingNumber bool `yaml:"routing_number"`
	TestOverride  bool `yaml:"test_override"`
	PSAPCallback  bool `yaml:"psap_callback"`
	Diagnostics   bool `yaml:"diagnostics"`
	Trace         bool `yaml:"trace"` // traceparent of its INVITEs (W3C Trace Context)
}

// Route is where an authority's calls go.
type Route struct {
	ID                    string        `yaml:"id"`
	Authority             string        `yaml:"authority"`
	Target                string        `yaml:"target"`
	Builtin               string        `yaml:"builtin"`
	Line                  string        `yaml:"line"` // of a builtin testline: see package testline
	Listener              string        `yaml:"listener"`
	Media                 string        `yaml:"media"` // "" as the trunk says, or anchor, direct
	Gateways              []Gateway     `yaml:"gateways"`
	NoAnswer              time.Duration `yaml:"no_answer"`
	Progress              time.Duration `yaml:"progress"`
	RingTimeout           time.Duration `yaml:"ring_timeout"`
	FailoverBudget        time.Duration `yaml:"failover_budget"`
	FailoverOn            []int         `yaml:"failover_on"`
	FailoverAfterProgress string        `yaml:"failover_after_progress"` // "" or announcement
	Rescue                Rescue        `yaml:"rescue"`
	Probe                 Probe         `yaml:"probe"`
	Destinations          Destinations  `yaml:"destinations"`
}

// Rescue lets calls go to the other authority's route when every gateway of
// this one has failed, where the port allows it: from legacy while the number
// is about to be ported (the losing carrier let go too soon), from speakops
// once it was (SpeakOps is down, and the losing carrier still answers).
type Rescue struct {
	CPS   float64 `yaml:"cps"`   // calls a second at one edge; 0 is no rescue at all
	Burst int     `yaml:"burst"` // at once; 0 is cps rounded up
	On    []int   `yaml:"on"`    // the finals that count; nil: see Route.RescueOn
}

// RescueOn are the finals that every gateway of a route must have given before
// the other authority is asked. A losing carrier that serves the number no more
// says so; SpeakOps is down when it says so, or nothing.
func (r *Route) RescueOn() []int {
	switch {
	case r.Rescue.On != nil:
		return r.Rescue.On
	case r.Authority == "legacy":
		return []int{404, 410, 604}
	}
	return []int{408, 500, 502, 503, 504}
}

// Gateway is one next hop of a route.
type Gateway struct {
	ID       string `yaml:"id"`
	URI      string `yaml:"uri"`
	Priority int    `yaml:"priority"`
	Weight   int    `yaml:"weight"`
	Egress   Egress `yaml:"egress"`

	Platform string       `yaml:"platform"` // a preset for uri and egress
	Auth     *GatewayAuth `yaml:"auth"`     // nil: challenges are not answered
}

// Egress shapes what a gateway is sent.
type Egress struct {
	NumberFormat string            `yaml:"number_format"` // e164 (default, +), digits, national
	HeadersAdd   map[string]string `yaml:"headers_add"`
	HeadersStrip []string          `yaml:"headers_strip"`
	TLS          ClientTLS         `yaml:"tls"`
	Trace        bool              `yaml:"trace"`   // INVITEs carry a traceparent (W3C Trace Context)
	Trusted      bool              `yaml:"trusted"` // it hears the number of callers who withhold it (RFC 3325)

	ToURI            string `yaml:"to_uri"`            // request_uri or a URI template; default: as received
	FromHost         string `yaml:"from_host"`         // default: as received
	ForwardingHeader string `yaml:"forwarding_header"` // on calls to a destination number: diversion (default), history_info, both, none

	SRTP          string `yaml:"srtp"`           // passthrough (default), required, never
	AsymmetricRTP bool   `yaml:"asymmetric_rtp"` // send RTP to the address and port in its SDP, not to the source of its RTP
}

// ClientTLS is the edge's identity and trust towards one peer.
type ClientTLS struct {
	CA         string `yaml:"ca"`
	Cert       string `yaml:"cert"`
	Key        Secret `yaml:"key"`
	ServerName string `yaml:"server_name"`

	CipherSuites *[]string `yaml:"cipher_suites"` // of TLS 1.2, by IANA name; nil: Go's defaults
}

// Probe asks a gateway for life; Method "" or none turns it off.
type Probe struct {
	Method string        `yaml:"method"`
	Every  time.Duration `yaml:"every"`
	Fall   int           `yaml:"fall"`
	Rise   int           `yaml:"rise"`
}

// Defaults names the route of each authority for numbers that name none.
type Defaults struct {
	Legacy   string `yaml:"legacy"`
	SpeakOps string `yaml:"speakops"`
}

// Numbers is how the near table is kept.
type Numbers struct {
	SnapshotEvery time.Duration `yaml:"snapshot_every"`
	MaxStaleness  time.Duration `yaml:"max_staleness"`
}

// Clock bounds the interval of store time.
type Clock struct {
	MaxError    time.Duration `yaml:"max_error"`
	SampleEvery time.Duration `yaml:"sample_every"`
	MaxHeld     int           `yaml:"max_held"`
}

// Limits bounds the whole edge.
type Limits struct {
	SetupDeadline   time.Duration  `yaml:"setup_deadline"`
	MaxCallDuration time.Duration  `yaml:"max_call_duration"`
	PerNumber       NumberLimits   `yaml:"per_number"`
	PerCaller       NumberLimits   `yaml:"per_caller"` // of one calling number, over all trunks
	BlockedCallers  []string       `yaml:"blocked_callers"`
	UnknownSource   UnknownSource  `yaml:"unknown_source"`
	PerSource       SourceLimits   `yaml:"per_source"` // answers to one address for requests that prove nothing
	Overload        OverloadLimits `yaml:"overload"`
	Shared          bool           `yaml:"shared"`           // trunk limits hold over all edges of the store together
	PerSourceConns  int            `yaml:"per_source_conns"` // TCP and TLS connections of a source address; trunks may have more; default 64
	Conns           int            `yaml:"conns"`            // the same of all addresses together
}

// NumberLimits bounds calls to one public number, or from one caller; 0 is no limit.
type NumberLimits struct {
	CPS        float64 `yaml:"cps"`
	Concurrent int     `yaml:"concurrent"`
}

// UnknownSource bounds answers to strangers; 0 is silence.
type UnknownSource struct {
	CPS float64 `yaml:"cps"`
}

// SourceLimits bounds the answers to one source address, IPv6 by /64, for messages
// that are broken, for requests without the password where any address may try it,
// and TLS handshakes where any address may have a certificate. What is over hears nothing; good calls are never counted. 0 is no limit.
type SourceLimits struct {
	CPS float64 `yaml:"cps"`
}

// OverloadLimits bounds work in progress.
type OverloadLimits struct {
	MaxInflight      int           `yaml:"max_inflight"`
	TargetQueueDelay time.Duration `yaml:"target_queue_delay"`
}
