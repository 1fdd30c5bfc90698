package admin

import (
	"context"
	"net/http"
	"time"
)

// LinkKeeper keeps links by which people without a token look at one cutover. They are
// the fleet's: every edge knows them all. Errors: *Problem.
type LinkKeeper interface {
	Links(context.Context) ([]ViewLink, error)
	// KeepLink keeps one under the SHA-256 of its secret.
	KeepLink(ctx context.Context, hash string, l ViewLink) error
	WithdrawLink(ctx context.Context, id string) error
}

// ViewLink lets whoever has it look at one cutover, and at nothing else.
type ViewLink struct {
	ID      string    `json:"id" example:"K7QX2M"`
	Cutover string    `json:"cutover"`
	By      string    `json:"by" doc:"The operator who created the link."`
	Until   time.Time `json:"until"`
	Secret  string    `json:"secret,omitempty" doc:"The secret part of the link's URL, returned only when the link is created. Open /console/look/SECRET on any edge."`

	Hash string `json:"-"` // of the secret
}

// ViewLinkList is every link that is in force.
type ViewLinkList struct {
	Links []ViewLink `json:"links" nullable:"false"`
	Paging
}

// MakingLink asks for a link.
type MakingLink struct {
	Hours int `json:"hours" minimum:"1" maximum:"12" default:"12"`
}

// WithdrawnLink says that a link ends: pages that are open by it close within seconds.
type WithdrawnLink struct {
	ID string `json:"id"`
}

type linkPath struct {
	ID string `path:"id" minLength:"1" maxLength:"32"`
}

// LinksBy makes and withdraws links by which people look at a cutover.
func LinksBy(k LinkKeeper) Resource {
	return func(a *API) {
		listOf(a, Op{ID: "list-links", Path: "/v1/links", Tag: "links", Errors: []int{503}, Summary: "List view-only cutover links"},
			func(ctx context.Context) ([]ViewLink, error) { return k.Links(ctx) },
			func(x *ViewLink) string { return x.ID },
			func(page []ViewLink, p Paging) ViewLinkList { return ViewLinkList{page, p} })
		handle(a, Op{ID: "make-link", Method: http.MethodPost, Path: "/v1/cutovers/{cutover}/links", Tag: "links", Errors: []int{503}, Code: http.StatusCreated,
			Summary: "Create a view-only link to a cutover that needs no token and is valid for up to 12 hours"},
			func(ctx context.Context, in *changing[MakingLink]) (ViewLink, error) {
				secret := NewToken()
				l := ViewLink{ID: secret[len(secret)-6:], Cutover: in.Cutover, By: Actor(ctx), Until: time.Now().Add(time.Duration(in.Body.Hours) * time.Hour).UTC().Truncate(time.Second)}
				err := k.KeepLink(ctx, Hash(secret), l)
				l.Secret = secret
				return l, err
			})
		handle(a, Op{ID: "withdraw-link", Method: http.MethodDelete, Path: "/v1/links/{id}", Tag: "links", Errors: []int{503}, Summary: "Revoke a link; succeeds even if the link does not exist"},
			func(ctx context.Context, in *linkPath) (WithdrawnLink, error) {
				return WithdrawnLink{in.ID}, k.WithdrawLink(ctx, in.ID)
			})
	}
}
