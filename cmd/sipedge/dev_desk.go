package main

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/netip"
	"time"

	"github.com/speakops/sipedge/cmd/sipedge/internal/demo"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// deskLead keeps the sample orders out of the demo cutover's way. They are loaded once it is armed,
// or after the flip if that is sooner than this.
const deskLead = 45 * time.Second

// hasDesk reports whether the demo loads sample orders. They need the operators of the cutover.
func (c *devCmd) hasDesk() bool { return c.Cutover > 0 && !c.NoDesk }

// openDesk starts a webhook receiver that discards customer messages, and picks the address of the
// status page.
func (h *house) openDesk() error {
	ip := h.sites[0].Admin.Addr()
	l, err := net.Listen("tcp", netip.AddrPortFrom(ip, 0).String())
	if err != nil {
		return err
	}
	h.receiver = &http.Server{Handler: http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}), ReadHeaderTimeout: time.Minute}
	go func() { _ = h.receiver.Serve(l) }() // until h.close
	page, err := nextFree(h.sites[len(h.sites)-1].Admin)
	for i := range h.sites {
		h.sites[i].Webhook, h.sites[i].StatusPage = "http://"+l.Addr().String(), page
	}
	return err
}

// loadDesk enters the sample orders. A failure does not stop the demo.
func (v *show) loadDesk(ctx context.Context, bo *client.Client) {
	dana, err := client.New(client.Options{Edge: "http://" + v.house.sites[0].Admin.String(), Token: v.house.tokens[demo.Dana]})
	if err == nil {
		defer dana.Close()
		err = (&demo.Desk{Board: v.board, Dana: dana, Bo: bo}).Load(ctx, time.Now())
	}
	if err != nil && ctx.Err() == nil {
		v.board.Say("Some sample orders could not be loaded: " + err.Error())
	}
}

// withoutSampleAlerts keeps the alerts about sample orders out of the terminal, where they would look
// like problems of the demo. Each write is one log line.
type withoutSampleAlerts struct{ io.Writer }

func (w withoutSampleAlerts) Write(line []byte) (int, error) {
	if demo.IsSampleAlert(line) {
		return len(line), nil
	}
	return w.Writer.Write(line)
}
