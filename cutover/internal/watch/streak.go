package watch

import (
	"fmt"
	"slices"
	"time"
)

const (
	// doubtfulStreak failures in a row rule out Works.
	doubtfulStreak = 3
	// alarmingAttempts is how often one caller must fail in a row before an operator is paged.
	alarmingAttempts = 10
	// A streak must outlast this many average intervals between answered calls, or maxPatience.
	// Otherwise a robocaller that fails between healthy calls would raise an alarm.
	patienceIntervals = 10
	maxPatience       = 5 * time.Minute
)

// streak describes the customer calls that have failed since the last one that was answered with
// two-way audio. Unlike the change statistic it counts redials: on a small port, one caller's
// redials are all the traffic there is.
type streak struct {
	calls    int           // including redials
	callers  int           // whose first failure is among them
	began    time.Time     // the first of them
	interval time.Duration // average time between answered calls from the flip until then
}

// streakOf returns the streak at the end of after, which is in time order.
func streakOf(flip time.Time, after []Second) (s streak) {
	for i, second := range slices.Backward(after) {
		if second.Answered > second.OneWay {
			answered := 0
			for _, earlier := range after[:i+1] {
				answered += max(0, earlier.Answered-earlier.OneWay)
			}
			s.interval = second.At.Sub(flip) / time.Duration(answered)
			break
		}
		if failed := second.Failed + second.OneWay; failed > 0 {
			s.calls, s.callers, s.began = s.calls+failed, s.callers+second.poor(), second.At
		}
	}
	return s
}

// alarming reports whether a caller keeps failing while no other call gets through. If the average
// caller has reached alarmingAttempts, at least one has.
func (s streak) alarming(now time.Time) bool {
	return s.calls >= alarmingAttempts*max(1, s.callers) && now.Sub(s.began) >= min(patienceIntervals*s.interval, maxPatience)
}

func (s streak) String() string {
	return fmt.Sprintf("the last %d calls all failed, including redials", s.calls)
}
