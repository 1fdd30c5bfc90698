package routing

// Meaning says a reason in half a sentence. One that has none stands for itself.
func (b Because) Meaning() string {
	if m, ok := meanings[b]; ok {
		return m
	}
	return string(b)
}

var meanings = map[Because]string{
	NotANumber:            "what was dialled names no public number",
	NumberUnknown:         "no such number here",
	TableStale:            "the table is too old to know this number",
	Record:                "its record says so, no port is in flight",
	PortPending:           "its port is not active yet",
	PortActive:            "its port is active, settling is ahead",
	PortSuspended:         "its port is suspended",
	PortCancelled:         "its port is cancelled",
	PortOut:               "its customer leaves",
	SnapbackWaits:         "going back was asked for and not yet seen",
	SnappedBackTo:         "it is back where it came from",
	RecordOverState:       "its record and its porting state disagree, the record is followed",
	NoAuthority:           "its record says that nobody carries it",
	BeforeCut:             "its cutover is still ahead",
	Cut:                   "its cutover has happened",
	RolledBack:            "its cutover was rolled back",
	ClockUncertain:        "the clock cannot tell yet on which side of a cutover it stands",
	ClockTooWide:          "the clock is too uncertain to decide here",
	RevisionUnresolved:    "a change of its cutover is under way, and where old and new disagree nobody answers yet",
	SettledOverRecord:     "its record contradicts a cutover that is settled, and the cutover holds",
	OverrideBlock:         "an operator has blocked it",
	OverrideForceLegacy:   "an operator sends it to legacy",
	OverrideForceSpeakOps: "an operator sends it to SpeakOps",
	TestOverride:          "the caller asked for this side with X-SpeakOps-Route",
	LoopGuard:             "this call has been here before",
	PSAP:                  "an emergency call-back",
	RescueEarlyDisconnect: "the losing carrier let go before the cut",
	FallbackAfterCut:      "SpeakOps is down after the cut",
	NoRoute:               "its holder has no route",
	WrongRoute:            "its route belongs to the other side",
	PSTNComesBack:         "the network would bring it back to us",
	DestinationRefused:    "its route does not allow its destination",
	DestinationLoop:       "its destination leads back to it",
}
