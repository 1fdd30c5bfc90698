package e164

import "fmt"

// Dialable says why nobody can dial n: no country has its code, no number of that
// code has so many digits, an emergency number stands behind the code, or it
// breaks the form of the North American Numbering Plan (NXX-NXX-XXXX, N from 2
// to 9). Whether a number that could be dialled is in use it cannot know.
func (n Number) Dialable() error {
	var room [20]byte
	code, national := split(n.AppendDigits(room[:0]))
	switch {
	case code == nil && everyCountrys(n):
		return nil
	case code == nil:
		return fmt.Errorf("%s does not start with a valid country code", n)
	case everywhere(national) || code.urgent(national):
		return fmt.Errorf("%s is a country code followed by an emergency number", n)
	case !code.isPossible(national):
		return fmt.Errorf("%s is not a valid number for country code %d", n, code.Code)
	case code.Code == 1 && (national[3] < '2' || national[1] == '1' && national[2] == '1'):
		return fmt.Errorf("%s does not match NXX-NXX-XXXX, where N is 2 to 9 and the area code does not end in 11", n)
	}
	return nil
}

// everyCountrys says that n begins with a code that belongs to no one country:
// freephone and shared cost, satellites, networks, premium rate (ITU-T E.164.1).
func everyCountrys(n Number) bool {
	for n > 999 {
		n /= 10
	}
	switch n {
	case 800, 808, 870, 878, 881, 882, 883, 888, 979:
		return true
	}
	return false
}
