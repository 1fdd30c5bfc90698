package rewrite

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/speakops/sipedge/routing/e164"
	"github.com/speakops/sipedge/sipedge/message"
	"github.com/speakops/sipedge/sipedge/message/token"
	"github.com/speakops/sipedge/sipedge/profile"
)

// The listeners of the edge in these tests.
const (
	outside = iota // TLS at 203.0.113.10:5061, for trunks
	inside         // UDP at 10.20.0.1:5060, for gateways
)

var (
	carrier = netip.MustParseAddrPort("198.51.100.7:5061")
	key     = [32]byte{1}
)

func border(t *testing.T) *Border {
	t.Helper()
	ring, err := token.NewRing(key)
	if err != nil {
		t.Fatal(err)
	}
	return &Border{
		Listeners: []Listener{NewListener("tls", "203.0.113.10", 5061), NewListener("udp", "10.20.0.1", 5060)},
		Ring:      ring, Internal: netip.Addr.IsPrivate,
	}
}

// callToken is the token of one direction of the call in these tests.
func callToken(b *Border, to token.Direction) string {
	return string(b.Ring.Seal(nil, &token.Token{Direction: to, Call: [12]byte{7}, Expires: 1}, []byte("one"), []byte("a")))
}

// read parses a message from its start line and headers. From, Call-ID and Via are
// those of the call in these tests where it has none of its own.
func read(t *testing.T, start string, lines ...string) *message.Message {
	t.Helper()
	for _, usual := range []string{"Via: SIP/2.0/TLS 198.51.100.7:5061;branch=z9hG4bK1", "From: <sip:+14155550123@carrier.example>;tag=a", "To: <sip:+12025550143@203.0.113.10>", "Call-ID: one", "CSeq: 1 INVITE"} {
		name, _, _ := strings.Cut(usual, ":")
		if !strings.Contains("\n"+strings.Join(lines, "\n"), "\n"+name+":") {
			lines = append(lines, usual)
		}
	}
	text := start + "\r\n" + strings.Join(lines, "\r\n") + "\r\nContent-Length: 0\r\n\r\n"
	m := new(message.Message)
	if err := m.Parse([]byte(text)); err != nil {
		t.Fatalf("%v in\n%s", err, text)
	}
	return m
}

// hold says which lines a message must have, and, after a minus, which must not be there.
// What the edge makes by chance or key stands as BRANCH, TOKEN and SEALED.
func hold(t *testing.T, name string, got []byte, want ...string) {
	t.Helper()
	var m message.Message
	if err := m.Parse(got); err != nil {
		t.Fatalf("%s: %v in\n%s", name, err, got)
	}
	var lines []string
	for line := range strings.Lines(string(got)) {
		lines = append(lines, plain(strings.TrimSpace(line)))
	}
	all := "\n" + strings.Join(lines, "\n") + "\n"
	for _, w := range want {
		unwanted, isNot := strings.CutPrefix(w, "-")
		if isNot && strings.Contains(all, unwanted) || !isNot && !strings.Contains(all, "\n"+w+"\n") {
			t.Errorf("%s: want %s\n%s", name, w, all)
		}
	}
}

// plain puts words in the place of what is sealed.
func plain(line string) string {
	for _, c := range []struct{ before, word string }{{"10.20.0.1:5060;branch=", "BRANCH"}, {"203.0.113.10:5061;branch=", "BRANCH"}, {":v-", "SEALED"}, {"<sip:", "TOKEN"}, {"<sips:", "TOKEN"}} {
		_, rest, found := strings.Cut(line, c.before)
		if !found {
			continue
		}
		if end := strings.IndexAny(rest, "@;>"); c.word == "BRANCH" || end > 60 {
			if end < 0 {
				end = len(rest)
			}
			line = strings.Replace(line, c.before+rest[:end], strings.TrimSuffix(c.before, "v-")+c.word, 1)
		}
	}
	return line
}

func trunk(t *testing.T) *Trunk {
	t.Helper()
	spec := profile.Spec{Called: []profile.Place{profile.RequestURI}, Answers: map[profile.Outcome]profile.Answer{}, StripUpstream: []string{"X-*"}, StripUntrusted: []string{"Diversion"}}
	for o := range profile.Relayed {
		spec.Answers[o] = profile.Answer{Code: 500, Reason: "No"}
	}
	p, faults := profile.New(spec)
	if len(faults) > 0 {
		t.Fatal(faults)
	}
	plan, _ := e164.PlanFor("US")
	return &Trunk{Profile: p, Plan: plan, StripIn: p.Inward(false), StripOut: p.Upstream()}
}

func TestToGateway(t *testing.T) {
	b, w := border(t), new(Writer)
	usual := []string{"Max-Forwards: 69", "Max-Breadth: 60", "Via: SIP/2.0/TLS 198.51.100.7:5061;branch=z9hG4bK1"}
	for _, c := range []struct {
		name   string
		uri    string
		lines  []string
		change func(*Trunk, *Invite)
		want   []string
	}{
		{"a call as most are", "sip:+12025550143@203.0.113.10", []string{"Max-Forwards: 70", "Contact: <sip:198.51.100.7>"}, nil, append(usual,
			"INVITE sip:+12025550143@gw.example:5070 SIP/2.0", "Via: SIP/2.0/UDP 10.20.0.1:5060;branch=BRANCH",
			"Record-Route: <sip:TOKEN@10.20.0.1:5060;lr>, <sip:r2@203.0.113.10:5061;transport=tls;lr>", "Contact: <sip:198.51.100.7>", "-Session-Expires")},
		{"the number as the gateway wants it", "sip:+12025550143@203.0.113.10;user=phone;x=1", nil, func(_ *Trunk, i *Invite) { i.Format = e164.National },
			[]string{"INVITE sip:2025550143@gw.example:5070;user=phone SIP/2.0", "Max-Forwards: 70"}},
		{"routing numbers of a trunk trusted for them", "sip:+12025550143;npdi;rn=+12025550100@203.0.113.10", nil, func(t *Trunk, _ *Invite) { t.RoutingNumber = true },
			[]string{"INVITE sip:+12025550143;npdi;rn=+12025550100@gw.example:5070 SIP/2.0"}},
		{"routing numbers of any other", "sip:+12025550143;npdi;rn=+12025550100@203.0.113.10", nil, nil, []string{"INVITE sip:+12025550143@gw.example:5070 SIP/2.0"}},
		{"sips: stays sips:", "sips:+12025550143@203.0.113.10", nil, func(_ *Trunk, i *Invite) { i.Sips, i.Out = true, outside },
			[]string{"INVITE sips:+12025550143@gw.example:5070 SIP/2.0", "Record-Route: <sips:TOKEN@203.0.113.10:5061;transport=tls;lr>"}},
		{"a session timer that nobody has", "sip:+12025550143@203.0.113.10", []string{"Min-SE: 3600"}, func(t *Trunk, _ *Invite) { t.SessionTimer = true }, []string{"Session-Expires: 3600"}},
		{"a session timer that there is", "sip:+12025550143@203.0.113.10", []string{"Session-Expires: 900"}, func(t *Trunk, _ *Invite) { t.SessionTimer = true }, []string{"Session-Expires: 900", "-Session-Expires: 1800"}},
		{"headers of an untrusted trunk", "sip:+12025550143@203.0.113.10", []string{"Diversion: <sip:+12025550100@x>", "Subject: hello"}, func(_ *Trunk, i *Invite) { i.Add = []byte("X-Site: 7\r\n") },
			[]string{"-Diversion", "Subject: hello", "X-Site: 7"}},
		{"a caller who withholds its number", "sip:+12025550143@203.0.113.10", []string{"Privacy: id", "P-Asserted-Identity: <sip:+14155550123@x>"}, nil, []string{"-P-Asserted-Identity", "Privacy: id"}},
		{"the same to a gateway that may know", "sip:+12025550143@203.0.113.10", []string{"Privacy: id", "P-Asserted-Identity: <sip:+14155550123@x>"}, func(_ *Trunk, i *Invite) { i.Trusted = true }, []string{"P-Asserted-Identity: <sip:+14155550123@x>"}},
		{"a test line is called as it was dialled", "sip:echo@203.0.113.10", nil, func(_ *Trunk, i *Invite) { i.Gateway = nil }, []string{"INVITE sip:echo@203.0.113.10 SIP/2.0"}},
		{"a Route that named only us", "sip:+12025550143@203.0.113.10", []string{"Route: <sip:203.0.113.10:5061;lr>"}, nil, []string{"-\nRoute"}},
	} {
		m, one := read(t, "INVITE "+c.uri+" SIP/2.0", c.lines...), trunk(t)
		o := Origin{Via: &m.Via, Source: carrier, CallID: m.CallID, Class: ClassInvite}
		branch, _ := w.Branch(b, &o, 0)
		inv := Invite{Trunk: one, To: 12025550143, Source: carrier, In: outside, Out: inside, Branch: &branch, Token: []byte(callToken(b, token.ToCaller)), Gateway: []byte("gw.example:5070")}
		if c.change != nil {
			c.change(one, &inv)
		}
		hold(t, c.name, w.ToGateway(b, m, &inv, nil), c.want...)
	}
}

// A response that finds no transaction goes on only with a branch that was made of the
// very request below it.
func TestMade(t *testing.T) {
	b, w := border(t), new(Writer)
	m := read(t, "INVITE sip:+12025550143@203.0.113.10 SIP/2.0")
	o := Origin{Via: &m.Via, Source: carrier, Listener: 1, Conn: 77, CallID: m.CallID, Class: ClassInvite, Loop: w.Loop(b, m)}
	branch, key := w.Branch(b, &o, 2)
	d, again, ok := ParseBranch(branch[:])
	if listener, conn := d.Way(); !ok || again != key || listener != 1 || conn != 77 {
		t.Fatalf("%s reads as %v, by listener %d and connection %d", branch, ok, listener, conn)
	}
	other := m.Via
	other.Branch = []byte("z9hG4bK2")
	changed := d
	changed[1] = 0
	for _, c := range []struct {
		name string
		want bool
		made bool
	}{
		{"the request itself", true, w.Made(b, &d, &m.Via, m.CallID, carrier, ClassInvite)},
		{"another branch below", false, w.Made(b, &d, &other, m.CallID, carrier, ClassInvite)},
		{"another call", false, w.Made(b, &d, &m.Via, []byte("two"), carrier, ClassInvite)},
		{"another source", false, w.Made(b, &d, &m.Via, m.CallID, netip.MustParseAddrPort("198.51.100.8:5061"), ClassInvite)},
		{"another method", false, w.Made(b, &d, &m.Via, m.CallID, carrier, ClassOther)},
		{"another listener", false, w.Made(b, &changed, &m.Via, m.CallID, carrier, ClassInvite)},
	} {
		if c.made != c.want {
			t.Errorf("%s: %v", c.name, c.made)
		}
	}
}

// Where a request inside a dialog goes, and what it looks like then.
func TestForward(t *testing.T) {
	b, w := border(t), new(Writer)
	ours := "<sip:" + callToken(b, token.ToCallee) + "@203.0.113.10:5061;transport=tls;lr>"
	second := "<sip:r2@10.20.0.1:5060;lr>"
	for _, c := range []struct {
		name, uri  string
		lines      []string
		next       string // the URI it goes to, "" for none
		want       []string
		noDialogue bool
	}{
		{"to the Contact", "sip:callee@10.20.0.9", []string{"Route: " + ours + ", " + second}, "sip:callee@10.20.0.9", []string{"BYE sip:callee@10.20.0.9 SIP/2.0", "-\nRoute"}, false},
		{"by the next Route", "sip:callee@10.20.0.9", []string{"Route: " + ours, "Route: " + second + ", <sip:10.20.0.8;lr>"}, "sip:10.20.0.8;lr", []string{"BYE sip:callee@10.20.0.9 SIP/2.0", "Route: <sip:10.20.0.8;lr>"}, false},
		{"by a strict router", "sip:callee@10.20.0.9", []string{"Route: " + ours + ", <sip:10.20.0.8>"}, "sip:10.20.0.8", []string{"BYE sip:10.20.0.8 SIP/2.0", "Route: <sip:callee@10.20.0.9>"}, false},
		{"from a strict router", strings.Trim(ours, "<>"), []string{"Route: <sip:callee@10.20.0.9>"}, "sip:callee@10.20.0.9", []string{"BYE sip:callee@10.20.0.9 SIP/2.0", "-\nRoute"}, false},
		{"from a strict router, without a target", strings.Trim(ours, "<>"), nil, "", nil, false},
		{"without a token", "sip:callee@10.20.0.9", []string{"Route: <sip:203.0.113.10:5061;lr>"}, "", nil, true},
		{"with the token of another dialog", "sip:callee@10.20.0.9", []string{"Call-ID: two", "Route: " + ours}, "", nil, true},
	} {
		m := read(t, "BYE "+c.uri+" SIP/2.0", append(c.lines, "CSeq: 2 BYE", "To: <sip:c@d>;tag=b")...)
		var in InDialog
		if found := in.Open(b, m); found == c.noDialogue {
			t.Errorf("%s: a token was found: %v", c.name, found)
		}
		if c.noDialogue {
			continue
		}
		if next := string(w.Next(b, m, &in.Passage)); next != c.next {
			t.Errorf("%s: it goes to %q, want %q", c.name, next, c.next)
		}
		if c.next == "" {
			continue
		}
		in.Trunk, in.Source, in.Out = trunk(t), carrier, inside
		branch, _ := w.Branch(b, &Origin{Via: &m.Via, Source: carrier, CallID: m.CallID, Class: ClassOther}, 0)
		hold(t, c.name, w.Forward(b, m, &in, &branch, nil), append(c.want, "Via: SIP/2.0/UDP 10.20.0.1:5060;branch=BRANCH")...)
	}
}

// A trunk that sees nothing of the inside gets one Contact of ours, and its requests to
// that go where the gateway has said.
func TestHiddenDialog(t *testing.T) {
	b, w, hiding := border(t), new(Writer), trunk(t)
	hiding.Hide = true
	for _, sips := range []bool{false, true} {
		scheme := map[bool]string{false: "sip:", true: "sips:"}[sips]
		callee, caller := callToken(b, token.ToCaller), token.Token{Direction: token.ToCallee, Call: [12]byte{7}, Expires: 1}
		m := read(t, "SIP/2.0 200 OK", "Via: SIP/2.0/UDP 10.20.0.1;branch=z9hG4bKx, SIP/2.0/TLS 198.51.100.7;branch=z9hG4bK1", "To: <sip:c@d>;tag=b", "Path: <sip:10.20.0.9>",
			"Record-Route: <sip:10.20.0.8;lr>, <sip:"+callee+"@10.20.0.1:5060;lr>, <"+scheme+"r2@203.0.113.10:5061;transport=tls;lr>", "Contact: <sip:callee@10.20.0.9>;x=1")
		sw := Swap{Old: []byte(callee), Token: caller, CallerTag: []byte("a")}
		answer := w.ToCaller(b, hiding, m, &sw, []byte("X-Of-Ours: 1\r\n"), nil, outside, nil)
		hold(t, "answer", answer, "X-Of-Ours: 1", "-10.20.0.", "Via: SIP/2.0/TLS 198.51.100.7;branch=z9hG4bK1", "Contact: <"+scheme+"SEALED@203.0.113.10:5061;transport=tls>;x=1",
			"Record-Route: <"+scheme+"TOKEN@203.0.113.10:5061;transport=tls;lr>")

		var got message.Message
		if err := got.Parse(answer); err != nil {
			t.Fatal(err)
		}
		contact, route := string(FirstURI(got.Value(message.KContact))), string(got.Value(message.KRecordRoute))
		again := read(t, "INVITE "+contact+" SIP/2.0", "To: <sip:c@d>;tag=b", "CSeq: 2 INVITE", "Route: "+route)
		in := InDialog{Trunk: hiding, Source: carrier, Out: inside}
		if !in.Open(b, again) || in.Token.Direction != token.ToCallee {
			t.Fatalf("%s is no token of the caller's", route)
		}
		if next := string(w.Next(b, again, &in.Passage)); next != "sip:10.20.0.8;lr" {
			t.Errorf("the next request goes to %s", next)
		}
		branch, _ := w.Branch(b, &Origin{Via: &again.Via, Source: carrier, CallID: again.CallID, Class: ClassInvite}, 0)
		sent := w.Forward(b, again, &in, &branch, nil)
		hold(t, "refresh", sent, "INVITE sip:callee@10.20.0.9 SIP/2.0", "Route: <sip:10.20.0.8;lr>")

		// The answer to the refresh names the route set that the dialog began with.
		m = read(t, "SIP/2.0 200 OK", "Via: SIP/2.0/UDP 10.20.0.1;branch=z9hG4bKx, SIP/2.0/TLS 198.51.100.7;branch=z9hG4bK2", "To: <sip:c@d>;tag=b", "CSeq: 2 INVITE", "Contact: <sip:callee@10.20.0.7>")
		back := w.Back(b, &RequestContext{Trunk: hiding, Source: carrier, Raw: again.Raw, Sent: sent}, m, nil, outside, nil)
		if err := got.Parse(back); err != nil {
			t.Fatal(err)
		}
		last := read(t, "BYE "+string(FirstURI(got.Value(message.KContact)))+" SIP/2.0", "To: <sip:c@d>;tag=b", "CSeq: 3 BYE", "Route: "+route)
		in = InDialog{Trunk: hiding, Source: carrier, Out: inside}
		if next := ""; in.Open(b, last) {
			if next = string(w.Next(b, last, &in.Passage)); next != "sip:10.20.0.8;lr" {
				t.Errorf("after the refresh requests go to %s", next)
			}
		}
	}
}
