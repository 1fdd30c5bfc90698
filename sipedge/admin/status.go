package admin

import "time"

// StatusReader gives the whole at a glance.
type StatusReader interface{ Status() Status }

// Status is one edge at one moment.
type Status struct {
	Edge      string     `json:"edge" example:"edge-1"`
	Version   string     `json:"version,omitempty"`
	Started   time.Time  `json:"started"`
	Config    string     `json:"config,omitempty" doc:"The digest or path of the active configuration."`
	LoadedAt  *time.Time `json:"config_loaded,omitempty" doc:"When the configuration was loaded."`
	Draining  bool       `json:"draining"`
	Listeners []Listener `json:"listeners" nullable:"false"`

	InFlight int `json:"in_flight" doc:"INVITEs that are waiting for a final response."`
	Held     int `json:"held" doc:"INVITEs that are delayed while the edge waits for a DNS lookup or determines whether the flip time has passed."`
	Dialogs  int `json:"dialogs"`

	Calls []SideCalls `json:"calls,omitempty" doc:"Call results over the last minute, reported separately for legacy and SpeakOps."`

	Numbers       int     `json:"numbers"`
	TableAge      float64 `json:"table_age_seconds" doc:"The time since the number table was last synced with Redis. A value of one year means that the table has never been synced."`
	ClockError    float64 `json:"clock_error_seconds" doc:"The clock uncertainty: the most that this edge's estimate of the Redis clock can be ahead or behind."`
	RecordsLost   uint64  `json:"records_lost"`
	RecordsFailed string  `json:"records_error,omitempty" doc:"Why the edge currently cannot write call records (CDRs)."`
	Panics        uint64  `json:"panics"`

	OverrideCount int            `json:"override_count,omitempty" doc:"The number of unexpired overrides."`
	Overrides     []NumberRecord `json:"overrides,omitempty" doc:"The 20 overrides that expire soonest."`
}

// Listener is one SIP socket.
type Listener struct {
	Name      string `json:"name"`
	Transport string `json:"transport"`
	Address   string `json:"address"`
	Advertise string `json:"advertise,omitempty"`
}

// StatusOf shows one edge.
func StatusOf(r StatusReader) Resource {
	return func(a *API) {
		show(a, Op{ID: "get-status", Path: "/v1/status", Tag: "status", Summary: "Get the status of this edge"}, func() Status {
			s := r.Status()
			s.Listeners = some(s.Listeners)
			return s
		})
	}
}

// some makes an empty list [] and not null.
func some[T any](items []T) []T {
	if items == nil {
		return []T{}
	}
	return items
}
