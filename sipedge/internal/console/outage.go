package console

import (
	"slices"
	"strings"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// outageWithin bounds how long a page waits to hear of an outage.
const outageWithin = time.Second

// outage is what stands above every page while a side is dark. Pages that say so themselves,
// and keep it up to date, have none; nor have people who are not logged in.
func (c *Console) outage(v *visit, page any) [][]bit {
	switch page.(type) {
	case *boardPage, *cutoverPage, *emergencyPage, *admin.Problem:
		return nil
	}
	if v.api == nil {
		return nil
	}
	edges, err := c.as(watcher, outageWithin).Edges(v.ctx())
	if err != nil {
		return nil // the page itself says what it could not read
	}
	return darkSides(edges)
}

// darkSides says of each side that no call gets through to it, and why.
func darkSides(edges []admin.FleetEdge) (all [][]bit) {
	for _, s := range []side{{Word: "speakops", Name: "SpeakOps"}, {Word: "legacy", Name: "The legacy side"}} {
		if why := brief.DarkOf(edges, s.Word); why != "" {
			all = append(all, []bit{brief.Strong("name", "%s is down:", s.Name), brief.Say(" %s.", why)})
		}
	}
	return all
}

// darkGateways names gateways that do not answer, and the edges that find them so.
func darkGateways(edges []wholeEdge) (all []bit) {
	at := map[string][]string{}
	var names []string
	for i := range edges {
		for _, g := range edges[i].Gateways {
			if g.State != "dark" || slices.Contains(at[g.Gateway], edges[i].Name) {
				continue
			}
			if at[g.Gateway] == nil {
				names = append(names, g.Gateway)
			}
			at[g.Gateway] = append(at[g.Gateway], edges[i].Name)
		}
	}
	for _, name := range names {
		all = append(all, brief.Strong("bad", "Gateway %s is down", name), brief.Say(" on %s. ", strings.Join(at[name], ", ")))
	}
	return all
}
