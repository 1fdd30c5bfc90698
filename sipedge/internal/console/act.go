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
	ctx := v.once()
	c.patient(v)
	if action == "share" {
		l, err := v.api.MakeLink(ctx, id, 12)
		if err != nil {
			return err
		}
		return c.done(v, "Copy this link now. It is shown only once: "+schemeOf(v.r)+"://"+v.r.Host+Prefix+"look/"+l.Secret, cutoverPath(id))
	}
	told, err := carry(ctx, v.api, id, action, v.value, v.r.PostForm["warning"])
	if err != nil {
		return err
	}
	return c.done(v, v.clock.sentence(told), cutoverPath(id))
}

func carry(ctx context.Context, api *client.Client, id, action string, form func(string) string, warnings []string) (told string, err error) {
	acting := admin.Acting{Digest: form("digest"), Reason: form("reason")}
	switch action {
	case "withdraw":
		return "Link revoked.", api.WithdrawLink(ctx, form("link"))
	case "acknowledge":
		_, err := api.Acknowledge(ctx, id, admin.Acknowledgement{Warnings: warnings, Because: acting.Reason})
		return "Warnings accepted.", err
	case "note":
		_, err := api.Note(ctx, id, form("text"))
		return "Note added.", err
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
		return fmt.Sprintf("The rehearsal passed: %s checked.", brief.Counted(right, "routing decision")), nil
	case "approve":
		after, err := api.Approve(ctx, id, admin.Approving{Action: form("for"), Digest: acting.Digest})
		if form("for") == "arm" && after.Phase == "armed" {
			return "Approved and armed.", err
		}
		return "Approved.", err
	case "arm", "flip", "cancel", "rollback":
		done, err := api.Act(ctx, id, action, acting)
		return done.Says, err
	case "move":
		done, err := api.Move(ctx, id, admin.Moving{Acting: acting, At: form("at")})
		return done.Says, err
	}
	return "", missing("There is no such action.")
}
