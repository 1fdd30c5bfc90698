package console

import (
	"context"
	"fmt"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// act makes a change, as it was read on the page before.
func (c *Console) act(v *visit) error {
	id, action := v.r.PathValue("cutover"), v.r.PathValue("action")
	if v.session == nil {
		return admin.NewProblem(403, "no_token", "changes need a person: make a token with `sipedge token` and log in with it")
	}
	if err := v.r.ParseForm(); err != nil {
		return admin.NewProblem(400, "bad_request", "the form did not arrive whole; send it again")
	}
	form := func(name string) string { return strings.TrimSpace(v.r.PostForm.Get(name)) }
	ctx := v.ctx()
	if key := form("key"); key != "" && len(key) <= 64 {
		ctx = client.WithKey(ctx, key) // pressed twice, it is done once
	}
	c.patient(v)
	if action == "share" {
		l, err := v.api.MakeLink(ctx, id, 12)
		if err != nil {
			return err
		}
		scheme := "http"
		if v.r.TLS != nil {
			scheme = "https"
		}
		v.session.tell("Send this link, it is shown once: " + scheme + "://" + v.r.Host + Prefix + "look/" + l.Secret)
		c.redirect(v, cutoverPath(id))
		return nil
	}
	told, err := carry(ctx, v.api, id, action, form, v.r.PostForm["warning"])
	if err != nil {
		return err
	}
	v.session.tell(told)
	c.redirect(v, cutoverPath(id))
	return nil
}

func carry(ctx context.Context, api *client.Client, id, action string, form func(string) string, warnings []string) (told string, err error) {
	acting := admin.Acting{Digest: form("digest"), Reason: form("reason")}
	switch action {
	case "withdraw":
		return "The link has ended. Pages that are open by it close now.", api.WithdrawLink(ctx, form("link"))
	case "acknowledge":
		_, err := api.Acknowledge(ctx, id, admin.Acknowledgement{Warnings: warnings, Because: acting.Reason})
		return "The warnings are yours now.", err
	case "note":
		_, err := api.Note(ctx, id, form("text"))
		return "Written into the journal.", err
	case "rehearse":
		r, err := api.Rehearse(ctx, id)
		if err != nil {
			return "", err
		}
		right := 0
		for _, e := range r.Edges {
			right += e.Right
		}
		if !r.Passed {
			return "The rehearsal failed: " + strings.Join(r.Failures, "; "), nil
		}
		if r.Untested != "" {
			return "The rehearsal " + brief.Passed(r.Untested) + ".", nil
		}
		return fmt.Sprintf("The rehearsal passed: %s, all as planned.", brief.Counted(right, "answer")), nil
	case "approve":
		_, err := api.Approve(ctx, id, admin.Approving{Action: form("for"), Digest: acting.Digest})
		return "Approved.", err
	case "arm", "flip", "cancel", "rollback":
		done, err := api.Act(ctx, id, action, acting)
		return done.Says, err
	case "move":
		done, err := api.Move(ctx, id, admin.Moving{Acting: acting, At: form("at")})
		return done.Says, err
	}
	return "", missing("there is no such action")
}
