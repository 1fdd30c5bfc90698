package admin

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/speakops/sipedge/sipedge/observe"
)

// Backups writes down all that the fleet shares, and takes it in again. Errors of its
// methods: *Problem.
type Backups interface {
	// Backup reads what must be of one instant. What it returns writes the file.
	Backup(context.Context) (write func(context.Context, io.Writer) error, err error)
	PlanRestore(context.Context, RestoreOf) (RestorePlan, error)
	RestoreNumbers(ctx context.Context, rows string) (RestoredNumbers, error)
	RestoreChain(context.Context, Person, RestoreOf) (RestorePlan, error)
	RestoreDocuments(context.Context, RestoringDocuments) (RestoredDocuments, error)
}

// RestoreOf is the head of a backup.
type RestoreOf struct {
	At         time.Time       `json:"at" doc:"When the backup was created."`
	Generation uint64          `json:"generation" doc:"The value, at the time of the backup, of a counter that increases whenever Redis restarts or fails over."`
	Committed  json.RawMessage `json:"committed" doc:"The fleet's cutover schedule at the time of the backup."`
	Journal    string          `json:"journal,omitempty" maxLength:"128" doc:"The ID and hash of the last journal entry in the backup."`
}

// RestorePlan is what a restore would do to the chain of the store as it is now.
type RestorePlan struct {
	Chain string `json:"chain" enum:"restored,replaced,kept,resumed" doc:"How the restore affects the fleet's cutover schedule. restored: the schedule was lost and is loaded from the backup. replaced: the backup overwrites a newer, empty schedule. kept: the edges already have the same schedule or a later version. resumed: an interrupted restore of this backup continues."`
	Says  string `json:"says" doc:"A human-readable summary."`
}

// RestoredNumbers is what became of some number records.
type RestoredNumbers struct {
	Written int             `json:"written"`
	Kept    int             `json:"kept" doc:"How many number records were skipped because Redis or this edge has a newer version."`
	Differ  []DifferentSide `json:"differ" nullable:"false" doc:"The number records that were skipped and whose current routing_authority differs from the value in the backup."`
}

// DifferentSide is a number that another side holds than in the backup.
type DifferentSide struct {
	PublicNumber string `json:"public_number"`
	Here         string `json:"here"`
	Backup       string `json:"backup"`
}

// RestoringNumbers are number records as lines of JSON.
type RestoringNumbers struct {
	Rows string `json:"rows" doc:"Number records in JSON Lines format, as written by the command sipedge numbers export --revisions."`
}

// RestoringDocuments are what the chain needs beside it.
type RestoringDocuments struct {
	Revision  string              `json:"revision" doc:"The revision ID of the cutover schedule in the backup."`
	Lists     [][]byte            `json:"lists,omitempty" doc:"The number lists of active cutovers, with one number per line."`
	Documents []RestoringDocument `json:"documents,omitempty"`
	Last      bool                `json:"last,omitempty" doc:"True for the final request of a restore."`
}

// RestoringDocument is one document.
type RestoringDocument struct {
	Kind     string `json:"kind" example:"orders"`
	ID       string `json:"id"`
	Bytes    []byte `json:"bytes"`
	Revision uint64 `json:"revision,omitempty" doc:"The document's revision in the backup. If omitted, the document is treated as newly edited."`
}

// RestoredDocuments counts them.
type RestoredDocuments struct {
	Written int `json:"written"`
	Kept    int `json:"kept" doc:"How many documents were skipped because their IDs already exist in Redis."`
}

// Bounds of a part of a backup.
const (
	maxRestore    = 32 << 20
	restoreWithin = 2 * time.Minute
)

// BackupBy lets people back up what the fleet shares, and restore it.
func BackupBy(b Backups) Resource {
	return func(a *API) {
		a.backup(b)
		op := func(id, path, summary string) Op {
			return Op{ID: id, Method: http.MethodPost, Path: "/v1/restore/" + path, Tag: "backup", Summary: summary, Errors: []int{409, 422, 503}, MaxBody: maxRestore, Within: restoreWithin}
		}
		plan := op("plan-restore", "plan", "Preview a restore without changing Redis")
		plan.Reads, plan.Role = true, Operator
		handle(a, plan, func(ctx context.Context, in *struct{ Body RestoreOf }) (RestorePlan, error) {
			return b.PlanRestore(ctx, in.Body)
		})
		handle(a, op("restore-numbers", "numbers", "Restore number records from a backup without overwriting newer records"),
			func(ctx context.Context, in *struct{ Body RestoringNumbers }) (RestoredNumbers, error) {
				out, err := b.RestoreNumbers(ctx, in.Body.Rows)
				out.Differ = some(out.Differ)
				return out, err
			})
		handle(a, op("restore-chain", "chain", "Restore the cutover schedule if every edge has lost it"),
			func(ctx context.Context, in *struct{ Body RestoreOf }) (RestorePlan, error) {
				return b.RestoreChain(ctx, Asker(ctx), in.Body)
			})
		handle(a, op("restore-documents", "documents", "Restore number lists, orders, plans and approvals"),
			func(ctx context.Context, in *struct{ Body RestoringDocuments }) (RestoredDocuments, error) {
				return b.RestoreDocuments(ctx, in.Body)
			})
	}
}

func (a *API) backup(b Backups) {
	op := a.operation(Op{ID: "get-backup", Method: http.MethodGet, Path: "/v1/backup", Tag: "backup", Errors: []int{503},
		Summary: "Download a backup of the fleet's shared data",
		Text:    "The file contains number records, orders, plans, approvals, the cutover schedule and the journal. Restore it with cutoverctl restore."})
	r := op.Metadata[ruleKey].(rule)
	r.stream = true
	op.Metadata[ruleKey] = r
	op.Responses = map[string]*huma.Response{"200": {Description: "The backup file", Content: map[string]*huma.MediaType{
		"application/gzip": {Schema: &huma.Schema{Type: huma.TypeString, Format: "binary"}}}}}
	huma.Register(a.huma, op, func(ctx context.Context, _ *struct{}) (*huma.StreamResponse, error) {
		write, err := b.Backup(ctx)
		if err != nil {
			return nil, problemOf(err)
		}
		return &huma.StreamResponse{Body: func(ctx huma.Context) {
			_, w := humago.Unwrap(ctx)
			w.Header().Set("Content-Type", "application/gzip")
			if err := write(ctx.Context(), &patient{w, http.NewResponseController(w)}); err != nil {
				a.server.log.Warn("backup download interrupted", observe.KeyError, err)
				panic(http.ErrAbortHandler) // whoever reads must not take it for whole
			}
		}}, nil
	})
}

// patient gives each write of a long answer time of its own.
type patient struct {
	w io.Writer
	c *http.ResponseController
}

// Write implements io.Writer.
func (p *patient) Write(b []byte) (int, error) {
	_ = p.c.SetWriteDeadline(time.Now().Add(streamWrite)) // a recorder of a test has none
	return p.w.Write(b)
}
