package site

import (
	"bufio"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
)

// Number is a public number and whether SpeakOps holds it: the odd ones.
type Number struct {
	Public   string
	SpeakOps bool
}

func (n Number) holder() string {
	if n.SpeakOps {
		return "speakops"
	}
	return "legacy"
}

// some are n distinct North American numbers, the same ones each time, every
// second one odd: the floor, which knows no table, goes by the last digit.
func some(n int) []Number {
	r := rand.New(rand.NewPCG(3261, 6665))
	seen := make(map[uint64]bool, n)
	all := make([]Number, 0, n)
	for len(all) < n {
		npa, nxx, line := 201+r.Uint64N(780), 200+r.Uint64N(800), r.Uint64N(5000)*2+uint64(len(all)&1)
		if npa%100 == 11 || nxx%100 == 11 || npa/10%10 == 9 { // service codes, and area codes that do not exist
			continue
		}
		v := (npa*1000+nxx)*10_000 + line
		if seen[v] {
			continue
		}
		seen[v] = true
		all = append(all, Number{Public: fmt.Sprintf("+1%010d", v), SpeakOps: line&1 == 1})
	}
	return all
}

// callersOfTheirOwn is how many calls have different callers before the first one calls
// again: ten seconds' worth at 10,000 calls a second.
const callersOfTheirOwn = 100_000

// write puts the numbers down for the import and for SIPp.
func (s *Site) write() error {
	s.Records, s.Called = filepath.Join(s.Dir, "records.csv"), filepath.Join(s.Dir, "called.csv")
	err := lines(s.Records, "public_number,routing_authority,porting_state", s.Numbers, func(n Number) string {
		state := "draft"
		if n.SpeakOps {
			state = "settled"
		}
		return n.Public + "," + n.holder() + "," + state
	})
	if err != nil {
		return err
	}
	calls := make([]Number, callersOfTheirOwn)
	for i := range calls {
		calls[i] = s.Numbers[i%s.called]
	}
	call, r := 0, rand.New(rand.NewPCG(3261, 4566))
	return lines(s.Called, "SEQUENTIAL", calls, func(n Number) string {
		call++
		return n.Public + ";" + n.holder() + ";" + caller(call) + ";" + varyingFields(r)
	})
}

// varyingFields returns a caller name (CNAM), a From tag prefix and an SDP session ID of
// random lengths. Real messages differ in size, and an optimization must not profit from equal ones.
func varyingFields(r *rand.Rand) string {
	const name, tag = "WIRELESS CALLER", "gK0c5e81a7d34f96b2e0"
	return fmt.Sprintf("%s;%s;%d", name[:3+r.IntN(len(name)-2)], tag[:1+r.IntN(len(tag))], r.Uint64()>>(1+r.IntN(48)))
}

// caller is the number that a call comes from. Calls of one caller to one number may be
// taken for a loop when many of them wait, and then go elsewhere.
func caller(call int) string { return fmt.Sprintf("+1415%07d", 2_000_000+call%callersOfTheirOwn) }

func lines(name, head string, numbers []Number, line func(Number) string) error {
	f, err := os.Create(name)
	if err != nil {
		return err
	}
	w := bufio.NewWriter(f)
	fmt.Fprintln(w, head)
	for _, n := range numbers {
		fmt.Fprintln(w, line(n))
	}
	if err := w.Flush(); err != nil {
		_ = f.Close()
		return err
	}
	return f.Close()
}
