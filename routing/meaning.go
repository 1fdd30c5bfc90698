package routing

// Meaning says a reason in half a sentence. One that has none stands for itself.
func (b Because) Meaning() string {
	if m, ok := meanings[b]; ok {
		return m
	}
	return string(b)
}

var meanings = map[Because]string{
	NotANumber:            "the dialed value is not a public number",
	NumberUnknown:         "the number has no record",
	TableStale:            "the number table is too stale to look up this number",
	Record:                "no port is in progress, so the number's record applies",
	PortPending:           "the number's port is not active yet",
	PortActive:            "the number's port is active but not yet settled",
	PortSuspended:         "the number's port is suspended",
	PortCancelled:         "the number's port was canceled",
	PortOut:               "the customer is porting out",
	SnapbackWaits:         "a snapback was requested but has not completed",
	SnappedBackTo:         "the number was snapped back to the previous carrier",
	RecordOverState:       "the number's routing_authority and porting_state conflict, so routing_authority applies",
	NoAuthority:           "the number is not assigned to legacy or SpeakOps",
	BeforeCut:             "the number's cutover has not flipped yet",
	Cut:                   "the number's cutover has flipped",
	RolledBack:            "the number's cutover was rolled back",
	ClockUncertain:        "the call is too close to the flip, given this edge's clock uncertainty",
	ClockTooWide:          "this edge's clock uncertainty is too high to route the call",
	RevisionUnresolved:    "an unconfirmed cutover change would affect this call",
	SettledOverRecord:     "the number's record conflicts with a settled cutover, so the cutover applies",
	OverrideBlock:         "an override blocks the number",
	OverrideForceLegacy:   "an override forces the number to legacy",
	OverrideForceSpeakOps: "an override forces the number to SpeakOps",
	Emergency:             "an emergency switch routes the number to this side",
	TestOverride:          "the caller selected this side with X-SpeakOps-Route",
	LoopGuard:             "the call looped back to the edge",
	PSAP:                  "the call is an emergency callback",
	RescueEarlyDisconnect: "the losing carrier disconnected the number before the flip",
	FallbackAfterCut:      "SpeakOps is down after the flip",
	NoRoute:               "no route is configured for the number's side",
	WrongRoute:            "the number's route belongs to the other side",
	PSTNComesBack:         "the PSTN would route the call back to the edge",
	DestinationRefused:    "the route does not allow the number's destination",
	DestinationLoop:       "the destination would loop calls back to the same number",
}
