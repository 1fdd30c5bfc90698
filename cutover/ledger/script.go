package ledger

import (
	_ "embed"

	"github.com/redis/go-redis/v9"
)

//go:embed scripts/common.lua
var common string

// Every script is common.lua and one of these.
var (
	//go:embed scripts/abort.lua
	abortSource string
	//go:embed scripts/ack.lua
	ackSource string
	//go:embed scripts/adopt.lua
	adoptSource string
	//go:embed scripts/barrier.lua
	barrierSource string
	//go:embed scripts/beat.lua
	beatSource string
	//go:embed scripts/begin.lua
	beginSource string
	//go:embed scripts/claim.lua
	claimSource string
	//go:embed scripts/doc.lua
	docSource string
	//go:embed scripts/event.lua
	eventSource string
	//go:embed scripts/graft.lua
	graftSource string
	//go:embed scripts/list.lua
	listSource string
	//go:embed scripts/note.lua
	noteSource string
	//go:embed scripts/off.lua
	offSource string
	//go:embed scripts/propose.lua
	proposeSource string
	//go:embed scripts/read.lua
	readSource string
	//go:embed scripts/recover.lua
	recoverSource string
	//go:embed scripts/report.lua
	reportSource string
	//go:embed scripts/status.lua
	statusSource string
	//go:embed scripts/sweep.lua
	sweepSource string
	//go:embed scripts/time.lua
	timeSource string
)

func script(name, source string) step { return step{name, redis.NewScript(common + source)} }

// step is one script under the name that errors give it.
type step struct {
	name string
	*redis.Script
}

var (
	abortStep   = script("aborting a change", abortSource)
	ackStep     = script("acknowledging a change", ackSource)
	adoptStep   = script("adopting the stored schedule", adoptSource)
	barrierStep = script("recovering the schedule", barrierSource)
	beatStep    = script("exchanging heartbeats", beatSource)
	beginStep   = script("starting recovery", beginSource)
	claimStep   = script("reserving the numbers", claimSource)
	docStep     = script("accessing stored data", docSource)
	eventStep   = script("publishing an event", eventSource)
	graftStep   = script("restoring the journal", graftSource)
	listStep    = script("accessing a number list", listSource)
	noteStep    = script("writing to the journal", noteSource)
	offStep     = script("removing an edge from the fleet", offSource)
	proposeStep = script("proposing a change", proposeSource)
	readStep    = script("reading the journal", readSource)
	recoverStep = script("recovering the schedule", recoverSource)
	reportStep  = script("sending this edge's recovery report", reportSource)
	statusStep  = script("reading the fleet status", statusSource)
	sweepStep   = script("cleaning up the number index", sweepSource)
	timeStep    = script("reading the fleet clock", timeSource)
)
