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
	Record:                "routed by its record, with no port in progress",
	PortPending:           "the number's port is not active yet",
	PortActive:            "the number's port is active but not yet settled",
	PortSuspended:         "the number's port is suspended",
	PortCancelled:         "the number's port was canceled",
	PortOut:               "the customer is porting out",
	SnapbackWaits:         "a snapback was requested but has not completed",
	SnappedBackTo:         "the number was snapped back to the previous carrier",
	RecordOverState:       "the number's routing_authority overrides its conflicting porting_state",
	NoAuthority:           "the number's routing_authority is none",
	BeforeCut:             "its cutover has not flipped yet",
	Cut:                   "its cutover has flipped",
	RolledBack:            "its cutover was rolled back",
	ClockUncertain:        "the call is too close to the flip, given this edge's clock error",
	ClockTooWide:          "this edge's clock error is too large to route the call",
	RevisionUnresolved:    "an unconfirmed cutover change would affect this call",
	SettledOverRecord:     "a settled cutover takes precedence over the conflicting number record",
	OverrideBlock:         "an override blocks the number",
	OverrideForceLegacy:   "an override forces the number to legacy",
	OverrideForceSpeakOps: "an override forces the number to SpeakOps",
	Emergency:             "an emergency switch selects this side",
	TestOverride:          "the caller selected this side with X-SpeakOps-Route",
	LoopGuard:             "the call looped back to the edge",
	PSAP:                  "the call is an emergency callback",
	RescueEarlyDisconnect: "the losing carrier disconnected the number before the flip",
	FallbackAfterCut:      "SpeakOps is down after the flip",
	NoRoute:               "the number's side has no route",
	WrongRoute:            "the number's route belongs to the other side",
	PSTNComesBack:         "the PSTN would route the call back to the edge",
	DestinationRefused:    "the route does not allow the number's destination",
	DestinationLoop:       "the destination loops back to the number",
}
