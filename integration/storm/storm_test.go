package storm

import (
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/speakops/sipedge/integration/testenv"
)

// TestStorm plays evenings one after the other. STORM_SEED=N plays that one only,
// and tells all of it with -v.
func TestStorm(t *testing.T) {
	from, count := 1, testenv.Count(t, "STORM_SEEDS", 2, 60)
	var log func(string, ...any)
	if os.Getenv("STORM_SEED") != "" {
		from, count = testenv.Count(t, "STORM_SEED", 1, 1), 1
		log = t.Logf
	}
	var figures Figures
	for seed := from; seed < from+count; seed++ {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			weather := storm
			if os.Getenv("STORM_WEATHER") == "squall" {
				weather = squall
			}
			faults, _ := Evening(t, uint64(seed), weather, breaks{}, &figures, log)
			for _, f := range faults[:min(len(faults), 5)] {
				t.Errorf("STORM_SEED=%d: %s", seed, f)
			}
		})
	}
	t.Log(figures.String())
}

// TestStories tells what chance does not come to, with every rule kept. Every run
// tells the short ones once, STORM_TELLINGS=N tells all of them with N seeds.
// STORM_STORY=NAME tells those only whose name has that in it, all of it with -v.
func TestStories(t *testing.T) {
	only := os.Getenv("STORM_STORY")
	var log func(string, ...any)
	if only != "" {
		log = t.Logf
	}
	tellings := testenv.Count(t, "STORM_TELLINGS", 0, 10)
	var figures Figures
	for _, s := range stories {
		if !strings.Contains(s.name, only) || tellings == 0 && only == "" && s.long {
			continue
		}
		t.Run(s.name, func(t *testing.T) {
			for seed := range uint64(max(tellings, 1)) {
				faults, _ := Evening(t, seed+1, s.weather, breaks{}, &figures, log)
				for _, f := range faults[:min(len(faults), 5)] {
					t.Errorf("seed %d: %s", seed+1, f)
				}
			}
		})
	}
	t.Log("stories: " + figures.String())
}

// What a seed printed on failure is worth: it gives the same evening again.
func TestTheSameSeedIsTheSameEvening(t *testing.T) {
	const seed = 4
	_, one := Evening(t, seed, brief, breaks{}, nil, nil)
	_, two := Evening(t, seed, brief, breaks{}, nil, nil)
	if one != two {
		t.Errorf("seed %d came to\n%s\nand then to\n%s", seed, one, two)
	}
}
