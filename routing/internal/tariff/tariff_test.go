package tariff

import (
	"fmt"
	"testing"

	"github.com/nyaruka/phonenumbers"

	"github.com/speakops/sipedge/routing/e164"
)

func parse(t *testing.T, s string) e164.Number {
	t.Helper()
	n, err := e164.Parse(s)
	if err != nil {
		t.Fatalf("%s: %v", s, err)
	}
	return n
}

func TestPremiumAgreesWithLibphonenumber(t *testing.T) {
	checked := 0
	for region := range phonenumbers.GetSupportedRegions() {
		for kind, want := range map[phonenumbers.PhoneNumberType]bool{phonenumbers.PREMIUM_RATE: true, phonenumbers.FIXED_LINE: false, phonenumbers.MOBILE: false} {
			example := phonenumbers.GetExampleNumberForType(region, kind)
			if example == nil {
				continue
			}
			n, err := e164.Parse(phonenumbers.Format(example, phonenumbers.E164))
			if err != nil {
				continue // too short to be a public number
			}
			if checked++; Premium(n) != want {
				t.Errorf("Premium(%s) = %t in %s", n, !want, region)
			}
		}
	}
	if checked < 500 {
		t.Errorf("checked only %d numbers", checked)
	}
}

func TestAreaCodesAgreeWithLibphonenumber(t *testing.T) {
	for areaCode := 200; areaCode < 1000; areaCode++ {
		text := fmt.Sprintf("+1%d4620100", areaCode)
		theirs, err := phonenumbers.Parse(text, "")
		if err != nil {
			t.Fatal(err)
		}
		if want, got := phonenumbers.GetRegionCodeForNumber(theirs), nanpCountry(parse(t, text)); want != "" && got != want {
			t.Errorf("%s is in %s, want %s", text, got, want)
		}
	}
}

func TestDomestic(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"+12025550143", "+14155550100", true},
		{"+12025550143", "+18765550100", false},
		{"+12025550143", "+14165550100", false},
		{"+18005550143", "+14165550100", true},
		{"+18005550143", "+18765550100", false},
		{"+442079460113", "+447700900123", true},
		{"+442079460113", "+12025550143", false},
	} {
		if got := Domestic(parse(t, c.a), parse(t, c.b)); got != c.want {
			t.Errorf("Domestic(%s, %s) = %t", c.a, c.b, got)
		}
	}
}
