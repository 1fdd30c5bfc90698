package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"golang.org/x/term"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/sipedge/admin/client"
)

// globals are the flags of every command.
type globals struct {
	Edge   string        `env:"CUTOVERCTL_EDGE" placeholder:"EDGE" help:"Edge to connect to: https://host:port, or an edge name from the configuration file."`
	As     string        `env:"CUTOVERCTL_AS" placeholder:"PROFILE" help:"Use the token of this profile from the configuration file."`
	Token  string        `env:"CUTOVERCTL_TOKEN" placeholder:"TOKEN" help:"API token. Prefer the environment variable or the configuration file, because other users can see command lines."`
	Config string        `env:"CUTOVERCTL_CONFIG" type:"path" placeholder:"FILE" help:"Path to the configuration file."`
	JSON   bool          `help:"Print JSON output."`
	Color  string        `enum:"auto,always,never" default:"auto" placeholder:"WHEN" help:"Colorize output: auto, always or never. auto uses color on a terminal unless NO_COLOR is set."`
	Within time.Duration `default:"30s" placeholder:"TIME" help:"Request timeout (default: ${default})."`
}

// desk is what a command works at: the edges it may ask, and the paper it
// writes on.
type desk struct {
	globals
	streams
	asked   []*client.Client
	zone    *time.Location // of the cutover that is changed
	answers *bufio.Reader
}

func (d *desk) close() {
	for _, c := range d.asked {
		c.Close()
	}
}

// edge is the one edge that is asked.
func (d *desk) edge() (*client.Client, error) {
	s, err := d.settings()
	if err != nil {
		return nil, err
	}
	return d.ask(s, s.find(d.Edge))
}

func (d *desk) ask(s *settings, e place) (*client.Client, error) {
	token, err := d.Token, error(nil)
	if token == "" {
		if token, err = s.token(e); err != nil {
			return nil, err
		}
	}
	o := client.Options{Edge: e.URL, Token: token, Within: d.Within}
	if o.TLS, err = s.tls(e); err != nil {
		return nil, err
	}
	c, err := client.New(o)
	if err != nil {
		return nil, badUsage{err}
	}
	d.asked = append(d.asked, c)
	return c, nil
}

// show writes v as JSON, or as draw draws it for people.
func (d *desk) show(v any, draw func(*paper)) error {
	if d.JSON {
		e := json.NewEncoder(d.Out)
		e.SetEscapeHTML(false)
		e.SetIndent("", "  ")
		return e.Encode(v)
	}
	p := d.paper(d.Out, v)
	draw(p)
	return p.err
}

// paper is where people read of v.
func (d *desk) paper(to io.Writer, v any) *paper {
	return &paper{out: to, colour: d.colours(), names: namesIn(v)}
}

// namesIn shortens the identities of edges that v speaks of.
func namesIn(v any) *strings.Replacer {
	text, err := json.Marshal(v)
	if err != nil {
		return nil
	}
	return cutover.ShortNames(string(text))
}

// colours are for people in front of a terminal.
func (d *desk) colours() bool {
	switch d.Color {
	case "always":
		return true
	case "never":
		return false
	}
	return terminal(d.Out) && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
}

func terminal(w any) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// interactive reports whether an operator can answer a question.
func (d *desk) interactive() bool {
	_, isFile := d.In.(*os.File)
	return !isFile || terminal(d.In)
}

// sure asks before something that cannot be taken back; yes answers for the
// person. Without a person to ask, the answer is no.
func (d *desk) sure(yes bool, question string) error {
	if yes {
		return nil
	}
	if !d.interactive() {
		return badUsage{fmt.Errorf("%s Confirmation is required, but standard input is not a terminal; add --yes", question)}
	}
	fmt.Fprintf(d.Err, "%s [y/N] ", question)
	if d.answers == nil {
		d.answers = bufio.NewReader(d.In)
	}
	answer, err := d.answers.ReadString('\n')
	if err != nil && err != io.EOF {
		return err
	}
	switch strings.ToLower(strings.TrimSpace(answer)) {
	case "y", "yes":
		return nil
	}
	fmt.Fprintln(d.Err, "Aborted. Nothing was changed.")
	return silent(exitFailed)
}
