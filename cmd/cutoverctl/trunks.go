package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/speakops/sipedge/sipedge/admin"
)

type trunksCmd struct{ listFlags }

// Run implements the command.
func (c *trunksCmd) Run(ctx context.Context, d *desk) error {
	var list admin.TrunkList
	if err := c.get(ctx, d, "/v1/trunks", &list); err != nil {
		return err
	}
	return d.show(list, func(p *paper) {
		var rows [][]any
		for _, t := range list.Trunks {
			known := strings.Join(t.Sources, " ")
			if t.TLSSubject != "" {
				known = strings.TrimSpace(known + " tls:" + t.TLSSubject)
			}
			rows = append(rows, []any{t.Trunk, t.Profile, used(t.Up, t.Concurrent), rate(t), known})
		}
		p.table([]string{"TRUNK", "PROFILE", "CALLS", "CALLS/S", "SOURCES"}, rows)
		p.nextPage(list.Paging)
	})
}

// used is how much of a limit is taken; at nine tenths it is worth a look.
func used(up, of int) cell {
	if of == 0 {
		return cell{fmt.Sprint(up), plain}
	}
	c := cell{fmt.Sprintf("%d of %d", up, of), plain}
	switch {
	case up >= of:
		c.shade = bad
	case up*10 >= of*9:
		c.shade = wary
	}
	return c
}

func rate(t admin.Trunk) string {
	if t.CPS == 0 {
		return "no limit"
	}
	return fmt.Sprintf("limit %g, burst %d", t.CPS, t.Burst)
}
