package main

import (
	"io"
	"maps"
	"net/http"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin/client"
)

func TestDevHasADesk(t *testing.T) {
	noLeaks(t)
	out, _, end := dev(t, "--cutover", "1h")
	loaded := regexp.MustCompile(`desk +36 sample orders.*\n  http://\S+/port/`)
	for deadline := time.Now().Add(5 * time.Minute); !loaded.MatchString(out.String()); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(deadline) || strings.Contains(out.String(), "could not be loaded") {
			t.Fatalf("the desk was not loaded:\n%s", out)
		}
	}
	settings, err := os.ReadFile(out.shows(t, `export CUTOVERCTL_CONFIG=(\S+)`)[1])
	if err != nil {
		t.Fatal(err)
	}
	edge := regexp.MustCompile(`url: "(.+)", token: (\w+) }`).FindStringSubmatch(string(settings))
	api, err := client.New(client.Options{Edge: edge[1], Token: edge[2]})
	if err != nil {
		t.Fatal(err)
	}
	defer api.Close()
	orders, err := api.Orders(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	titles := map[string]string{"draft": "We", "submitted": "sent your request", "rejected": "need a correction", "foc_confirmed": " on ", "armed": " on ",
		"jeopardy": "delayed", "settled": "complete", "cancelled": "canceled"}
	states := map[string]int{}
	for _, o := range orders {
		if o.Order == "o-demo" {
			continue
		}
		if states[o.PortingState]++; o.Kind != "port_in" {
			continue
		}
		link, err := api.StatusLink(t.Context(), o.Order)
		if err != nil {
			t.Fatal(err)
		}
		res, err := http.Get(link.URL)
		if err != nil {
			t.Fatal(err)
		}
		page, _ := io.ReadAll(res.Body)
		res.Body.Close()
		if title := regexp.MustCompile(`<h1>.*</h1>`).Find(page); res.StatusCode != http.StatusOK || !strings.Contains(string(title), titles[o.PortingState]) {
			t.Errorf("%s is %s, and its page is %s: %s", o.Order, o.PortingState, res.Status, title)
		}
	}
	if want := map[string]int{"draft": 5, "submitted": 5, "rejected": 3, "foc_confirmed": 9, "armed": 4, "jeopardy": 2, "settled": 5, "cancelled": 2, "port_out_pending": 1}; !maps.Equal(states, want) {
		t.Errorf("orders by state: %v, want %v", states, want)
	}
	if code := end(); code != exitOK || strings.Contains(out.String(), "porting alert") {
		t.Errorf("exit code %d\n%s", code, out)
	}
}
