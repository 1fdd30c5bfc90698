package console

import (
	"fmt"
	"hash/crc32"
	"html/template"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
	"github.com/speakops/sipedge/sipedge/admin/brief"
)

// Pieces of sentences, and the two places that calls go to. Templates escape their text,
// whoever wrote it.
type (
	bit  = brief.Bit
	side = brief.Side
)

// words are the functions of the templates.
var words = template.FuncMap{
	"plain": brief.Plain, "upper": brief.Upper, "phone": brief.Phone, "thousands": brief.Thousands, "asset": assetPath,
	"sides": func() map[string]string {
		return map[string]string{"legacy": "Legacy", "speakops": "SpeakOps", "none": "Rejected by the edge"}
	}, "count": brief.Counted, "role": func(r admin.Role) string { return r.String() },
}

// assetPath returns the URL of a static file. It changes with the file, so that an upgrade
// replaces cached copies.
func assetPath(name string) string { return Prefix + "static/" + name + "?v=" + assetVersion() }

var assetVersion = sync.OnceValue(func() string {
	css, _ := files.ReadFile("static/console.css") // both are embedded
	js, _ := files.ReadFile("static/console.js")
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE(append(css, js...)))
})

// exactText returns a time of day with its milliseconds, if it has any.
func exactText(t time.Time, clk clock) string {
	return strings.Replace(t.In(clk.zone).Format("3:04:05.000 PM "), ".000", "", 1) + clk.label(t)
}

func notableText(n *admin.NotableCall, clk clock) string {
	what := map[string]string{
		"failed": "failed", "refused": "rejected by the edge", "held": "delayed briefly because of clock uncertainty",
		"rescued": "failed over to the other side", "one_way": "one-way audio",
	}[n.What]
	text := clk.at(n.At) + ", " + brief.Phone(n.PublicNumber) + ": " + what
	switch {
	case n.Because != "":
		text += ": " + brief.Because(n.Because)
	case n.Outcome != "":
		text += ": " + brief.Outcome(n.Outcome)
	}
	return text
}

func orderPath(id string) string { return Prefix + "orders/" + url.PathEscape(id) }

func cutoverPath(id string) string { return Prefix + "cutovers/" + url.PathEscape(id) }

func callPath(edge, call string) string {
	return Prefix + "calls/" + url.PathEscape(call) + "?edge=" + url.QueryEscape(edge)
}
