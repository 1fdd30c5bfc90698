package admin

import (
	"context"
	"net/http"
)

// NoteTaker writes what people have to say into the journal. Errors: *Problem.
type NoteTaker interface {
	Note(ctx context.Context, by Person, cutover string, n Remark) (JournalEntry, error)
}

// Remark is what somebody has to say about a cutover.
type Remark struct {
	Text string `json:"text" minLength:"1" maxLength:"2000" example:"The customer hears the new greeting."`
}

// NotesBy lets people write notes about cutovers.
func NotesBy(t NoteTaker) Resource {
	return func(a *API) {
		handle(a, Op{ID: "note-cutover", Method: http.MethodPost, Path: "/v1/cutovers/{cutover}/notes", Tag: "cutovers", Errors: []int{404, 503},
			Summary: "Add a note about a cutover to the journal"},
			func(ctx context.Context, in *changing[Remark]) (JournalEntry, error) {
				e, err := t.Note(ctx, Asker(ctx), in.Cutover, in.Body)
				e.Fields = some(e.Fields)
				return e, err
			})
	}
}
