package main

import (
	"context"
	"fmt"
	"slices"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// maxExplained is the API's limit on the numbers of one explain request.
const maxExplained = 1000

// noteRouting warns about records whose routing_authority is not the side that gets their calls
// now, such as those of a flipped cutover that has not settled. It is best effort: the records were
// what the operator asked for.
func (d *desk) noteRouting(ctx context.Context, edge *client.Client, records []admin.NumberRecord) {
	if d.JSON {
		return
	}
	var differing []admin.Explanation
	for chunk := range slices.Chunk(records, maxExplained) {
		questions := make([]admin.Question, len(chunk))
		for i := range chunk {
			questions[i].Number = chunk[i].PublicNumber
		}
		answers, err := edge.ExplainAll(ctx, questions)
		if err != nil || len(answers) != len(chunk) {
			break
		}
		for i, a := range answers {
			if x := a.Explanation; x != nil && x.Authority != "" && x.Authority != chunk[i].RoutingAuthority {
				differing = append(differing, *x)
			}
		}
	}
	if len(differing) > 0 {
		x := &differing[0]
		fmt.Fprintf(d.Err, "note: for %s, live routing differs from the routing_authority shown. %s is routed to %s. For details: cutoverctl explain %[2]s\n",
			count(len(differing), "number"), printable(x.PublicNumber), printable(x.Authority))
	}
}
