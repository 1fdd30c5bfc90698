package carrier

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"net/url"
	"time"

	"github.com/speakops/sipedge/cutover/order"
)

// maxComment is what an order takes as one comment, in bytes.
const maxComment = 1000

// commenter is a dialect whose API has what was written at an order, apart from the order.
type commenter interface {
	// comments is where they are.
	comments(r *Reader, id string) string
	readComments(r *Reader, body []byte) ([]order.Comment, error)
}

// FindComments is where the API has the comments of an order, "" when it has none.
func (r *Reader) FindComments(id string) string {
	c, ok := dialects[r.Kind].(commenter)
	if !ok || !idForm.MatchString(id) {
		return ""
	}
	return c.comments(r, url.PathEscape(id))
}

// ReadComments reads what a carrier's port desk and others have written at an order.
func (r *Reader) ReadComments(body []byte) ([]order.Comment, error) {
	c, ok := dialects[r.Kind].(commenter)
	if !ok || len(bytes.TrimSpace(body)) == 0 {
		return nil, nil
	}
	all, err := c.readComments(r, body)
	if err != nil {
		return nil, fmt.Errorf("cannot parse the comments from %s: %w", r.Carrier, err)
	}
	return all, nil
}

// comment adds one to a list. id is the carrier's name of it; by is who wrote it, "" for the port
// desk.
func (r *Reader) comment(all []order.Comment, id, by, text string, at time.Time) []order.Comment {
	if text = cleanTo(text, maxComment); text == "" || id == "" {
		return all
	}
	return append(all, order.Comment{At: at.UTC(), By: clean(r.Carrier + " " + by), Text: text, ID: clean(r.Carrier + ":" + id)})
}

// https://developers.telnyx.com/api-reference/porting-orders/list-all-comments-of-a-porting-order
func (telnyx) comments(_ *Reader, id string) string {
	return "porting_orders/" + id + "/comments?page[size]=250"
}

func (telnyx) readComments(r *Reader, body []byte) (all []order.Comment, err error) {
	var list struct {
		Data []struct {
			ID      string    `json:"id"`
			Body    string    `json:"body"`
			Created time.Time `json:"created_at"`
			By      string    `json:"user_type"` // admin is the port desk
		} `json:"data"`
	}
	err = json.Unmarshal(body, &list)
	for _, c := range list.Data {
		by := ""
		if c.By == "user" {
			by = c.By
		}
		all = r.comment(all, c.ID, by, c.Body, c.Created)
	}
	return all, err
}

// List port-in order notes, at https://dev.bandwidth.com/apis/numbers-apis/porting/. Whether a
// user is one of Bandwidth's port desk, they do not say.
func (bandwidth) comments(r *Reader, id string) string { return bandwidth{}.path(r, id) + "/notes" }

func (bandwidth) readComments(r *Reader, body []byte) (all []order.Comment, err error) {
	var list struct {
		XMLName xml.Name `xml:"Notes"`
		Notes   []struct {
			ID   string `xml:"Id"`
			User string `xml:"UserId"`
			Text string `xml:"Description"`
			At   string `xml:"LastDateModifier"`
		} `xml:"Note"`
	}
	err = xml.Unmarshal(body, &list)
	for _, n := range list.Notes {
		all = r.comment(all, clean(n.ID), n.User, n.Text, instant(n.At))
	}
	return all, err
}

// sinchNote is what was written at an order, which has it in its answer. It has no name there.
type sinchNote struct {
	Text string `json:"note"`
	At   string `json:"createdTime"`
	By   string `json:"createdBy"`
}

func (r *Reader) sinchNotes(notes []sinchNote) (all []order.Comment) {
	for _, n := range notes {
		sum := sha256.Sum256([]byte(n.At + "\x00" + n.By + "\x00" + n.Text))
		all = r.comment(all, hex.EncodeToString(sum[:8]), n.By, n.Text, instant(n.At))
	}
	return all
}
