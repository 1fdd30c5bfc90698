package client_test

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"net/http/httptest"

	"github.com/speakops/sipedge/sipedge/admin/client"
)

func ExampleClient_Cutover() {
	// This server stands in for an edge's admin API.
	edge := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprint(w, `{"cutover": "c-7", "phase": "armed", "count": 40}`)
	}))
	defer edge.Close()

	c, err := client.New(client.Options{Edge: edge.URL, Token: "sipedge_..."})
	if err != nil {
		log.Panic(err)
	}
	cutover, err := c.Cutover(context.Background(), "c-7")
	if err != nil {
		log.Panic(err)
	}
	fmt.Printf("%s is %s for %d numbers\n", cutover.Cutover, cutover.Phase, cutover.Count)
	// Output: c-7 is armed for 40 numbers
}
