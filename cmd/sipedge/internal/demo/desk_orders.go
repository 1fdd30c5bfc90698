package demo

import (
	"fmt"
	"regexp"
	"strings"
	"time"
)

// stage is how far a sample order is taken.
type stage int

const (
	unsigned stage = iota
	signed
	submitted
	rejected
	confirmed // has an FOC date and a planned cutover
	jeopardy
	awaitingApproval
	armed
	completed
	canceled
	portOut
)

// sample is one order of the demo's porting desk. Customers and people are fictional.
type sample struct {
	stage             stage
	customer, contact string
	carrier           string // the losing provider; of a port-out, the gaining one
	areaCode, count   int
	zone              string
	due               time.Duration // from now to the FOC date
	reason            string
	partial           bool
}

const (
	eastern  = "America/New_York"
	central  = "America/Chicago"
	mountain = "America/Denver"
	pacific  = "America/Los_Angeles"

	day = 24 * time.Hour
)

var samples = []sample{
	{armed, "Northgate Dental", "Maria Alvarez", "Lumen", 312, 3, central, 2 * time.Hour, "", false},
	{rejected, "Harbor Law Group", "David Chen", "Verizon", 617, 12, eastern, 0, "Account number does not match the CSR", false},
	{unsigned, "Bluebird Bakery", "Priya Nair", "Comcast", 503, 1, pacific, 0, "", false},
	{awaitingApproval, "Summit Orthopedics", "Karen Walsh", "Lumen", 303, 24, mountain, 4 * time.Hour, "", true},
	{jeopardy, "Lakeside Auto", "Tom Becker", "AT&T", 414, 6, central, 5 * time.Hour, "Pending disconnect order on the account", false},
	{submitted, "Redwood Realty", "Elena Petrova", "Frontier", 707, 8, pacific, 0, "", false},
	{completed, "Maple Street Vet", "Sam Okafor", "Spectrum", 614, 2, eastern, -2 * day, "", false},
	{confirmed, "Pioneer Credit Union", "Grace Kim", "Windstream", 402, 60, central, 3 * day, "", true},
	{portOut, "Cedar Insurance", "", "RingCentral", 919, 4, eastern, 0, "", false},
	{canceled, "Ironworks Gym", "Luis Ortega", "Cox", 702, 2, pacific, 0, "The customer is closing this location", false},
	{armed, "Parkview Pediatrics", "Hannah Cole", "AT&T", 214, 9, central, 2 * time.Hour, "", false},
	{armed, "Golden Gate Movers", "Victor Tran", "Comcast", 415, 5, pacific, 3 * time.Hour, "", false},
	{armed, "Beacon Title", "Nora Fitzgerald", "Verizon", 215, 14, eastern, 3 * time.Hour, "", true},
	{awaitingApproval, "Riverbend Plumbing", "Carl Jensen", "Mediacom", 515, 2, central, 4 * time.Hour, "", false},
	{awaitingApproval, "Sunrise Senior Living", "Denise Howard", "Frontier", 813, 32, eastern, day, "", false},
	{confirmed, "Copper Canyon HVAC", "Ray Begay", "Lumen", 505, 4, mountain, day, "", false},
	{confirmed, "Elm City Books", "Joan Whitaker", "Frontier", 203, 1, eastern, 2 * day, "", false},
	{confirmed, "Trinity Freight", "Marcus Reed", "AT&T", 817, 40, central, 2 * day, "", true},
	{confirmed, "Cascade Eye Care", "Amy Sato", "Ziply", 425, 7, pacific, 4 * day, "", false},
	{confirmed, "Magnolia Hotel", "Andre Baptiste", "Cox", 504, 85, central, 6 * day, "", false},
	{jeopardy, "Granite Accounting", "Paul Lavoie", "Consolidated", 603, 5, eastern, 2 * day, "The carrier cannot meet the FOC date", false},
	{rejected, "Desert Bloom Spa", "Rosa Medina", "Cox", 520, 2, mountain, 0, "Transfer PIN is incorrect", false},
	{rejected, "Keystone Staffing", "Bill Novak", "Windstream", 717, 18, eastern, 0, "Service address does not match the CSR", true},
	{submitted, "Prairie Farm Supply", "Janet Olson", "Midco", 701, 3, central, 0, "", false},
	{submitted, "Bayview Marina", "Greg Sullivan", "Verizon", 410, 2, eastern, 0, "", false},
	{submitted, "Aspen Architects", "Leah Stein", "Comcast", 970, 11, mountain, 0, "", false},
	{submitted, "Union Pharmacy", "Omar Haddad", "Spectrum", 718, 4, eastern, 0, "", true},
	{signed, "Foothill Charter School", "Monica Diaz", "AT&T", 626, 45, pacific, 0, "", false},
	{signed, "Old Mill Brewing", "Jake Turner", "Brightspeed", 828, 2, eastern, 0, "", false},
	{unsigned, "Clearwater Pools", "Tina Brooks", "Spectrum", 727, 3, eastern, 0, "", false},
	{unsigned, "Highland Roofing", "Ian Fraser", "Lumen", 801, 6, mountain, 0, "", false},
	{completed, "Liberty Tax Partners", "Ruth Adler", "Verizon", 201, 10, eastern, -day, "", false},
	{completed, "Orchard Family Clinic", "Ben Yoder", "Frontier", 509, 16, pacific, -3 * day, "", true},
	{completed, "Metro Locksmith", "Ali Karimi", "AT&T", 313, 1, eastern, -5 * day, "", false},
	{completed, "Twin Lakes Resort", "Sue Lindqvist", "Lumen", 218, 22, central, -6 * day, "", false},
	{canceled, "Main Street Florist", "Wendy Park", "Comcast", 865, 1, eastern, 0, "Duplicate order", false},
}

const firstSampleID = 1001

func sampleID(i int) string { return fmt.Sprint("o-", firstSampleID+i) }

var sampleAlert = regexp.MustCompile(`msg="porting alert".* order=o-10\d\d `)

// IsSampleAlert reports whether a log line is an alert about a sample order, such as its jeopardy.
func IsSampleAlert(line []byte) bool { return sampleAlert.Match(line) }

// numbers returns the order's numbers, from the range that is reserved for fiction.
func (s *sample) numbers() []string {
	all := make([]string, s.count)
	for i := range all {
		all[i] = fmt.Sprintf("+1%d555%04d", s.areaCode, 101+i)
	}
	return all
}

func (s *sample) email() string {
	first, _, _ := strings.Cut(s.contact, " ")
	return strings.ToLower(first + "@" + strings.ReplaceAll(s.customer, " ", "") + ".example")
}

// DeskNumbers returns the records of the sample orders.
func DeskNumbers() (all []Number) {
	for _, s := range samples {
		n := Number{NumberType: "local", PortingState: "draft", RoutingAuthority: "legacy", CurrentServingProvider: s.carrier, CustomerAssignment: s.customer}
		if s.stage == completed || s.stage == portOut {
			n.PortingState, n.RoutingAuthority, n.CurrentServingProvider = "settled", "speakops", "speakops"
		}
		for _, n.PublicNumber = range s.numbers() {
			all = append(all, n)
		}
	}
	return all
}
