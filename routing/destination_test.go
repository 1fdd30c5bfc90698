package routing

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
)

func TestCheckDestination(t *testing.T) {
	for _, c := range []struct{ allow, destination, want string }{
		{"", "+14155550100", ""},
		{"", "+12025550143", "would loop calls back"},
		{"", "+12029760100", "premium"},
		{"", "+442079460113", "is an international number"},
		{"", "+12029110000", ""},
		{"", "+19112345678", "cannot be dialed"},
		{"+44", "+442079460113", ""},
		{"+44", "+14155550100", "not allowed"},
		{"+1", "+19005550100", "not allowed"},
		{"+1900*", "+19005550100", ""},
		{"example.com", "sips:200@PBX.example.com:5061", ""},
		{"example.com", "sip:badexample.com", "not allowed"},
		{"example.com", "sip:example.com.evil.example", "not allowed"},
		{"example.com", "sip:example.com;maddr=10.0.0.1", "unsupported parameter"},
		{"example.com", "sip:example.com?Route=x", "invalid host"},
		{"example.com", "sip:a@example.com@evil.example", "invalid host"},
		{"example.com", "sip:9-1-1@example.com", "emergency"},
		{"example.com", "sip:%39%31%31@example.com", "invalid user"},
		{"example.com", "sip:+19005550100@example.com", "premium"},
		{"example.com", "sip:edge.example.com", "this edge"},
		{"192.0.2.0/24", "sip:192.0.2.1", "this edge"},
		{"192.0.2.0/24", "sip:192.0.2.1:5070", ""},
		{"10.0.0.0/8", "sip:10.1.2.3", ""},
		{"0.0.0.0/0", "sip:10.1.2.3", "internal"},
		{"0.0.0.0/0", "sip:127.0.0.1", "internal"},
		{"0.0.0.0/0", "sip:0x7f.1", "invalid host"},
		{"::/0", "sip:[::ffff:127.0.0.1]", "invalid host"},
		{"2001:db8::/32", "sip:[2001:db8::1]:5060;transport=tcp", ""},
	} {
		r := Route{Authority: Legacy, Gateways: make([]Gateway, 1)}
		r.Destinations.Self = []string{"192.0.2.1:5060", "edge.example.com:5060"}
		for entry := range strings.FieldsSeq(c.allow) {
			if err := r.Destinations.Allow(entry); err != nil {
				t.Fatal(err)
			}
		}
		err := r.CheckDestination(12025550143, Destinations{Legacy: Destination(c.destination)}, func(PublicNumber) Destinations { return Destinations{} })
		if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s with allow [%s]: %v, want %q", c.destination, c.allow, err, c.want)
		}
	}
}

// An accepted URI is written into a request line, so it must not be able to end one.
func FuzzDestination(f *testing.F) {
	f.Add("sip:200@pbx.example:5060;transport=tcp")
	f.Add("sips:[2001:db8::1];user=phone")
	f.Add("+12025550177")
	f.Fuzz(func(t *testing.T, s string) {
		if _, err := ParseDestination(s); err == nil && (strings.ContainsAny(s, " \t\r\n\x00<>\"?") || strings.Count(s, "@") > 1) {
			t.Errorf("%q is accepted", s)
		}
	})
}

func withDestination(i int, revision uint64) Number {
	return Number{
		PublicNumber: PublicNumber(12020000000 + i), RoutingAuthority: Legacy, Revision: revision, CustomerAssignment: CustomerID(fmt.Sprint("customer-", i)),
		LegacyDestination: Destination(fmt.Sprintf("sip:pbx%d-%d.customers.example.com", i, revision)),
	}
}

func TestRewrittenDestinationsDoNotAccumulate(t *testing.T) {
	const numbers, revisions = 2000, 40
	var table Table
	for revision := uint64(1); revision <= revisions; revision++ {
		for i := range numbers {
			table.Put(withDestination(i, revision))
		}
	}
	for i := range numbers {
		want := withDestination(i, revisions)
		if got, _ := table.Get(want.PublicNumber); got != want {
			t.Fatalf("got %+v, want %+v", got, want)
		}
	}
	if kept := table.current().arena.count.Load(); kept > 4*numbers {
		t.Errorf("%d destinations are kept for %d numbers", kept, numbers)
	}
}

// BenchmarkDestinationMemory reports the bytes per record with its own customer and SIP URI.
// Run it with -benchtime 10000000x.
func BenchmarkDestinationMemory(b *testing.B) {
	used := func() float64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.GC()
		runtime.ReadMemStats(&m)
		return float64(m.HeapAlloc) + float64(mapped.Load())
	}
	before := used()
	var table Table
	table.Reserve(b.N)
	for i := range b.N {
		table.Put(withDestination(i, 1))
	}
	b.ReportMetric((used()-before)/float64(b.N), "B/record")
	runtime.KeepAlive(&table)
}
