package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"

	"github.com/speakops/sipedge/sipedge/admin/client"
	"github.com/speakops/sipedge/sipedge/observe/ladder"
)

type ladderCmd struct {
	Call   string `arg:"" optional:"" help:"Call ID from cutoverctl calls, or a prefix of it."`
	Number string `short:"n" placeholder:"NUMBER" help:"Show the most recent call to or from this number. Use instead of a call ID."`
	Bodies bool   `short:"b" help:"Include the full text of each SIP message. Requires the operator role."`
	Pcap   string `placeholder:"FILE" help:"Write the messages to a pcap file for Wireshark. Use - for standard output. Requires the operator role."`
}

// Run implements the command.
func (c *ladderCmd) Run(ctx context.Context, d *desk) error {
	edge, err := d.edge()
	if err != nil {
		return err
	}
	if c.Call == "" {
		if c.Call, err = c.latest(ctx, edge); err != nil {
			return err
		}
	}
	l, err := edge.Ladder(ctx, c.Call, c.Bodies || c.Pcap != "")
	if err != nil {
		return err
	}
	if c.Pcap != "" {
		return c.write(d, &l)
	}
	return d.show(l, func(p *paper) {
		var b bytes.Buffer
		_ = l.Draw(&b, c.Bodies) // a buffer takes everything
		p.write(b.String())
	})
}

// latest is the name of the latest call of a number.
func (c *ladderCmd) latest(ctx context.Context, edge *client.Client) (string, error) {
	if c.Number == "" {
		return "", badUsage{errors.New("specify a call ID or --number; list calls with cutoverctl calls")}
	}
	list, err := edge.Calls(ctx, url.Values{"number": {c.Number}, "limit": {"1"}})
	if err == nil && len(list.Calls) == 0 {
		err = fmt.Errorf("no recent call to or from %s was found on %s", c.Number, edge.Edge())
	}
	if err != nil {
		return "", err
	}
	return list.Calls[0].Call, nil
}

func (c *ladderCmd) write(d *desk, l *ladder.Ladder) error {
	var b bytes.Buffer
	_ = ladder.Pcap(&b, *l) // a buffer takes everything
	if c.Pcap == "-" {
		_, err := d.Out.Write(b.Bytes())
		return err
	}
	if err := os.WriteFile(c.Pcap, b.Bytes(), 0o600); err != nil {
		return err
	}
	_, err := fmt.Fprintf(d.Err, "Wrote %d messages of call %s to %s. To view them, run wireshark %s and choose Telephony > VoIP Calls.\n", l.Messages, l.Call.Call, c.Pcap, c.Pcap)
	return err
}
