package console

import (
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/speakops/sipedge/sipedge/admin"
)

func TestLoggingOutEndsTheSessionAtTheEdge(t *testing.T) {
	open, tokens, _, _ := served(t, newDesk())
	b := open()
	b.login(tokens["anna"])
	at, err := url.Parse(b.at + Prefix)
	if err != nil {
		t.Fatal(err)
	}
	cookies := b.Jar.Cookies(at)
	b.post(b.at, "/console/logout", nil)
	b.Jar.SetCookies(at, cookies)
	if _, page, _ := b.get(Prefix); len(cookies) != 1 || !strings.Contains(page, "Log in to edge-1") {
		t.Errorf("with %d cookies from before: %.400s", len(cookies), page)
	}
}

// While the store is away, nobody removes an expired link from the list.
func TestALinkExpiresWhileItIsStillListed(t *testing.T) {
	end := time.Now()
	l := linkList{Links: []admin.ViewLink{{Hash: admin.Hash("secret"), Cutover: "c-7", Until: end}}}
	if before, at := l.cutoverOf("secret", end.Add(-time.Second)), l.cutoverOf("secret", end); before != "c-7" || at != "" {
		t.Errorf("it shows %q before its end and %q at it", before, at)
	}
}
