package input

import (
	"fmt"
	"strings"

	"github.com/speakops/sipedge/routing/feed"
)

// Flags say what a file of numbers does not say itself.
type Flags struct {
	Country  string   `group:"Input format" placeholder:"US" help:"Two-letter country code for numbers in national format."`
	Map      []string `group:"Input format" sep:"none" placeholder:"COLUMN=FIELD" help:"Map a column of the file to a field. Leave FIELD empty to ignore the column. Can be repeated."`
	Encoding string   `group:"Input format" placeholder:"NAME" help:"Character encoding if the file is not UTF-8, such as windows-1252."`
	Sheet    string   `group:"Input format" placeholder:"NAME" help:"Worksheet to read if more than one contains phone numbers."`
}

// Reader reads a file as the flags say.
func (f *Flags) Reader() (*feed.RowReader, error) {
	r := &feed.RowReader{Country: f.Country, Encoding: f.Encoding, Sheet: f.Sheet, Columns: map[string]string{}}
	for _, m := range f.Map {
		i := strings.LastIndexByte(m, '=') // the name of a column may hold one
		if i <= 0 {
			return nil, fmt.Errorf("--map: invalid mapping %.80q; use COLUMN=FIELD, such as \"Main TN=public_number\"", m)
		}
		r.Columns[m[:i]] = m[i+1:]
	}
	return r, nil
}
