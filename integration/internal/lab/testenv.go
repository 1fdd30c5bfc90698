package lab

import (
	"os"
	"time"

	"github.com/speakops/sipedge/integration/testenv"
)

// The parts of package testenv that every lab test uses.
type (
	Process = testenv.Process //nolint:revive // documented there
	Place   = testenv.Place   //nolint:revive // documented there
	Redis   = testenv.Redis   //nolint:revive // documented there
)

// See package testenv.
var (
	Need       = testenv.Need
	Until      = testenv.Until
	FreePort   = testenv.Port
	HasIPv6    = testenv.HasIPv6
	NewRedis   = testenv.NewRedis
	NewRedisAt = testenv.NewRedisAt
	Sentinel   = testenv.Sentinel
	SentinelAt = testenv.SentinelAt

	start = testenv.Start
)

// patience limits the wait for something that must happen, however busy the machine is.
const patience = time.Minute

func readAll(name string) string {
	text, _ := os.ReadFile(name)
	return string(text)
}
