package admin

import (
	"context"
	"net/http"
	"time"
)

// NumberLookups queries number portability data. Errors: *Problem.
type NumberLookups interface {
	LookUp(ctx context.Context, in LookupRequest) (Lookups, error)
}

// LookupRequest asks which networks serve some numbers.
type LookupRequest struct {
	Numbers []string `json:"numbers" minItems:"1" maxItems:"10000" doc:"E.164 numbers and ranges, such as \"+12025550100 - +12025550109\". The limit is 100 numbers, or 10,000 in a dry run." example:"[\"+12025550100\"]"`
	Source  string   `json:"source,omitempty" maxLength:"63" doc:"A source name from lookups.sources. Default: the first source that responds."`
	DryRun  bool     `json:"dry_run,omitempty" doc:"Report how many lookups are needed without performing them."`
}

// Lookups is the response to a LookupRequest.
type Lookups struct {
	Count   int            `json:"count" doc:"How many of the numbers need a lookup. Toll-free numbers and numbers outside +1 are skipped."`
	Budgets []LookupBudget `json:"budgets" nullable:"false"`
	Numbers []NumberLookup `json:"numbers" nullable:"false" doc:"The results, sorted by number."`
}

// LookupBudget is how much of a source's daily budget all edges have used.
type LookupBudget struct {
	Source string `json:"source"`
	Used   int    `json:"used" doc:"Lookups made since 00:00 UTC."`
	Limit  int    `json:"limit"`
}

// NumberLookup is the portability data of one number.
type NumberLookup struct {
	PublicNumber  string        `json:"public_number" example:"+12025550100"`
	Status        string        `json:"status" enum:"ported,pooled,ported_or_pooled,not_ported,unknown"`
	Reason        string        `json:"reason,omitempty" doc:"Why the status is unknown."`
	LRN           string        `json:"lrn,omitempty" example:"+12025559000"`
	SPID          string        `json:"spid,omitempty"`
	Carrier       string        `json:"carrier,omitempty" doc:"The carrier that owns the serving network."`
	AltSPID       string        `json:"alt_spid,omitempty"`
	Reseller      string        `json:"reseller,omitempty"`
	PortedAt      *time.Time    `json:"ported_at,omitempty"`
	Source        string        `json:"source,omitempty"`
	At            *time.Time    `json:"at,omitempty" doc:"When the lookup source responded."`
	LRNBeforePort string        `json:"lrn_before_port,omitempty" doc:"The LRN before the port, as recorded for the number's open order."`
	Revision      uint64        `json:"revision,omitempty" doc:"The revision of the number's record, if it has one."`
	Fields        []LookupField `json:"fields,omitempty" doc:"A comparison of the number record's informational fields with the lookup result."`
}

// LookupField is a descriptive field of a number record beside the value from a lookup.
type LookupField struct {
	Name    string `json:"name" enum:"lrn,underlying_carrier,current_serving_provider,original_assignee"`
	Record  string `json:"record,omitempty"`
	Lookup  string `json:"lookup,omitempty"`
	Differs bool   `json:"differs,omitempty" doc:"True if the record should be updated with the value from the lookup."`
}

// Changes returns the fields that would bring the number's record in line with the lookup.
func (n *NumberLookup) Changes() map[string]string {
	changes := map[string]string{}
	for _, f := range n.Fields {
		if f.Differs {
			changes[f.Name] = f.Lookup
		}
	}
	return changes
}

// LookupsBy serves portability lookups.
func LookupsBy(l NumberLookups) Resource {
	return func(a *API) {
		handle(a, Op{ID: "look-up-numbers", Method: http.MethodPost, Path: "/v1/lookups", Tag: "numbers", Errors: []int{409, 422, 503},
			Within: 2 * time.Minute, MaxBody: 512 << 10, Reads: true, Role: Operator,
			Summary: "Look up the LRN, carrier and last port date of numbers",
			Text:    "Requires the operator role because lookups are billed. If a lookup source fails, the number's status is reported as \"unknown\". Lookups do not change number records."},
			func(ctx context.Context, in *struct{ Body LookupRequest }) (Lookups, error) {
				return l.LookUp(ctx, in.Body)
			})
	}
}
