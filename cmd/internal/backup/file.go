// Package backup answers: how does a fleet whose Redis and data folders are all
// lost get back what it knew?
//
// A backup is one file with the chain of revisions, the lists of numbers that live
// cutovers have, the documents beside the chain (orders, plans, approvals), every
// number record, its history and the journal. A Service writes it, and takes it in again: numbers
// first, then the chain, by which edges begin to take calls, then the documents.
//
// # The file
//
// JSON Lines in gzip, so that people can read it without this program. The first line
// is the Head and names the version. Lists and journal entries are as `cutoverctl
// journal export` writes them, number records as `sipedge numbers export --revisions`
// does. The last line counts them and has the SHA-256 of all lines before it.
package backup

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"time"

	"github.com/speakops/sipedge/configs/formats"
	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/routing"
	"github.com/speakops/sipedge/routing/e164"
)

// Version is that of the file. A reader refuses a higher one.
const Version = formats.Backup

// Head is the first line.
type Head struct {
	Version    int               `json:"sipedge_backup"`
	At         time.Time         `json:"at"`   // store time at which the chain stood so
	Edge       cutover.MemberID  `json:"edge"` // that wrote it
	Numbers    int               `json:"numbers"`
	Generation uint64            `json:"generation"` // of the store
	Committed  *cutover.Revision `json:"committed"`
	Journal    string            `json:"journal"` // its last entry and that entry's hash
}

// Document is one that people and edges agree on beside the chain.
type Document struct {
	Kind     string `json:"document"`
	ID       string `json:"id"`
	Revision uint64 `json:"revision"`
	Bytes    []byte `json:"bytes"`
}

// listLine is a list of numbers.
type listLine struct {
	List    cutover.ListID `json:"list"`
	Numbers []string       `json:"numbers"`
}

// Counts is how many lines of each kind a backup has.
type Counts struct {
	Lists     int `json:"lists"`
	Documents int `json:"documents"`
	Numbers   int `json:"numbers"`
	Entries   int `json:"entries"`
}

type endLine struct {
	End    *Counts `json:"end"`
	SHA256 string  `json:"sha256"`
}

// writer writes the lines of a backup.
type writer struct {
	gzip *gzip.Writer
	sum  hash.Hash
	all  io.Writer // both
}

func newWriter(to io.Writer) *writer {
	w := &writer{gzip: gzip.NewWriter(to), sum: sha256.New()}
	w.all = io.MultiWriter(w.gzip, w.sum)
	return w
}

func (w *writer) line(v any) error {
	text, err := json.Marshal(v)
	if err == nil {
		_, err = w.all.Write(append(text, '\n'))
	}
	return err
}

func (w *writer) end(c Counts) error {
	if err := w.line(endLine{&c, hex.EncodeToString(w.sum.Sum(nil))}); err != nil {
		return err
	}
	return w.gzip.Close()
}

// Contents is a backup that was read to its end, without its numbers and its journal.
type Contents struct {
	Head
	Found     Counts
	Lists     []cutover.List
	Documents []Document

	HistoryPages int    // not included in Found.Entries
	LastEntry    []byte // of the journal
}

// maxLine bounds a line: a document of 1 MiB in base64, or a list of 100,000 numbers.
const maxLine = 16 << 20

// What a line begins with says what it is.
var (
	ofNumber = []byte(`{"public_number"`)
	ofEntry  = []byte(`{"id"`)
	ofList   = []byte(`{"list"`)
	ofDoc    = []byte(`{"document"`)
	ofEnd    = []byte(`{"end"`)
)

// Read reads a backup to its end and checks that it is what was written. Each number
// record goes to number, unless that is nil, as a line that lasts until the next one.
func Read(r io.Reader, number func(line []byte) error) (*Contents, error) {
	return read(r, readers{number: number})
}

// ReadHistory is like Read, but yields the pages of the history of number records.
func ReadHistory(r io.Reader, yield func(page map[string]string) error) error {
	_, err := read(r, readers{history: yield})
	return err
}

// readers receive parts of a backup; each may be nil.
type readers struct {
	number, entry func(line []byte) error
	history       func(map[string]string) error
}

func read(r io.Reader, to readers) (*Contents, error) {
	packed, err := gzip.NewReader(bufio.NewReader(r))
	if err != nil {
		return nil, errors.New("not a cutoverctl backup")
	}
	lines := bufio.NewScanner(packed)
	lines.Buffer(make([]byte, 64<<10), maxLine)
	c, sum := &Contents{}, sha256.New()
	if !lines.Scan() {
		return nil, cutShort(lines.Err())
	}
	if err := json.Unmarshal(lines.Bytes(), &c.Head); c.Version > Version {
		return nil, fmt.Errorf("the backup uses format %d, but this version reads only up to format %d; restore it with the newer version that created it", c.Version, Version)
	} else if err != nil || c.Version == 0 || c.Committed == nil {
		return nil, errors.New("not a cutoverctl backup")
	}
	for {
		sum.Write(lines.Bytes())
		sum.Write([]byte{'\n'})
		if !lines.Scan() {
			return nil, cutShort(lines.Err())
		}
		if bytes.HasPrefix(lines.Bytes(), ofEnd) {
			break
		}
		if err := c.readLine(lines.Bytes(), to); err != nil {
			return nil, err
		}
	}
	var end endLine
	err = json.Unmarshal(lines.Bytes(), &end)
	counted := c.Found
	counted.Entries += c.HistoryPages
	if err != nil || end.SHA256 != hex.EncodeToString(sum.Sum(nil)) || end.End == nil || *end.End != counted {
		return nil, errors.New("the backup is corrupt: checksum mismatch")
	}
	if lines.Scan() {
		return nil, errors.New("the backup is corrupt: unexpected data after the end marker")
	}
	if err := lines.Err(); err != nil {
		return nil, cutShort(err)
	}
	return c, nil
}

// cutShort says why no line follows.
func cutShort(err error) error {
	if err == nil || errors.Is(err, io.ErrUnexpectedEOF) {
		return errors.New("the backup is truncated: it was not completely written or copied")
	}
	return fmt.Errorf("the backup is corrupt: %w", err)
}

func (c *Contents) readLine(line []byte, to readers) error {
	var err error
	switch {
	case bytes.HasPrefix(line, ofNumber):
		if c.Found.Numbers++; to.number != nil {
			return to.number(line)
		}
	case bytes.HasPrefix(line, ofHistory):
		return c.readHistory(line, to.history)
	case bytes.HasPrefix(line, ofEntry):
		c.Found.Entries, c.LastEntry = c.Found.Entries+1, append(c.LastEntry[:0], line...)
		if to.entry != nil {
			return to.entry(line)
		}
	case bytes.HasPrefix(line, ofList):
		c.Found.Lists++
		var l cutover.List
		if l, err = readList(line); err == nil {
			c.Lists = append(c.Lists, l)
		}
	case bytes.HasPrefix(line, ofDoc):
		c.Found.Documents++
		var d Document
		if err = json.Unmarshal(line, &d); err == nil {
			c.Documents = append(c.Documents, d)
		}
	default:
		err = fmt.Errorf("unrecognized line %.40q", line)
	}
	if err != nil {
		return fmt.Errorf("the backup is corrupt: %w", err)
	}
	return nil
}

func lineOf(l cutover.List) listLine {
	line := listLine{List: l.ID(), Numbers: make([]string, 0, l.Len())}
	for n := range l.All {
		line.Numbers = append(line.Numbers, n.String())
	}
	return line
}

func readList(text []byte) (cutover.List, error) {
	var line listLine
	if err := json.Unmarshal(text, &line); err != nil {
		return cutover.List{}, err
	}
	numbers := make([]routing.PublicNumber, len(line.Numbers))
	for i, n := range line.Numbers {
		var err error
		if numbers[i], err = e164.Parse(n); err != nil {
			return cutover.List{}, fmt.Errorf("list %.12s: %w", line.List, err)
		}
	}
	l, err := cutover.NewList(numbers)
	if err == nil && l.ID() != line.List {
		err = fmt.Errorf("number list %.12s does not match its hash", line.List)
	}
	return l, err
}

// Holders is who holds the numbers of live cutovers at an instant, by the chain.
func (c *Contents) Holders(at time.Time) map[routing.PublicNumber]routing.RoutingAuthority {
	lists := map[cutover.ListID]cutover.List{}
	for _, l := range c.Lists {
		lists[l.ID()] = l
	}
	holders := map[routing.PublicNumber]routing.RoutingAuthority{}
	for i := range c.Committed.Schedule {
		live := &c.Committed.Schedule[i]
		for n := range lists[live.List].All {
			holders[n] = live.At(at)
		}
	}
	return holders
}

// Row is the line of a number record with who holds the number by the chain: its record
// says so only once its cutover has settled.
func Row(line []byte, holders map[routing.PublicNumber]routing.RoutingAuthority) ([]byte, error) {
	const from = len(`{"public_number": "`)
	text, _, _ := bytes.Cut(line[min(from, len(line)):], []byte{'"'})
	n, err := e164.Parse(text)
	if err != nil {
		return nil, fmt.Errorf("%.60q has no valid phone number: %w", line, err)
	}
	holder, live := holders[n]
	if !live {
		return line, nil
	}
	fields := map[string]string{}
	if err := json.Unmarshal(line, &fields); err != nil {
		return nil, err
	}
	fields["routing_authority"] = holder.String()
	return json.Marshal(fields)
}
