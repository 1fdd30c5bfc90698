package runner

import (
	"context"
	"encoding/json"
	"path/filepath"
	"slices"

	"github.com/speakops/sipedge/cutover"
	"github.com/speakops/sipedge/cutover/internal/atomicfile"
)

// maxFormer bounds the reports of identities that this edge had before. A generation that
// needs the report of one of them gets it: no other edge has that journal.
const maxFormer = 8

const formerFile = "former.json"

// remember keeps the report of an identity that is over. It is on the disk when remember
// returns, because the journal it was made from is set aside next.
func (p *storage) remember(r cutover.Report) error {
	all, err := p.former()
	if err != nil {
		return err
	}
	all = append(slices.DeleteFunc(all, func(o cutover.Report) bool { return o.Member == r.Member }), r)
	text, err := json.Marshal(all[max(0, len(all)-maxFormer):])
	if err != nil {
		return err
	}
	return atomicfile.Write(p.essential, filepath.Join(p.dir, formerFile), text)
}

// replace writes a file beside the journal, as a whole or not at all.
func (p *storage) replace(name string, text []byte) error {
	return atomicfile.Write(p.files, filepath.Join(p.dir, name), text)
}

func (p *storage) former() ([]cutover.Report, error) {
	text, err := p.read(formerFile)
	var all []cutover.Report
	if err == nil && text != nil {
		err = json.Unmarshal(text, &all)
	}
	return all, err
}

// read is what replace has written last, nil when there is no such file.
func (p *storage) read(name string) ([]byte, error) {
	return atomicfile.Read(p.files, filepath.Join(p.dir, name))
}

// reportFormer reports to a generation for the identities that are over.
func (d *driver) reportFormer(ctx context.Context, g cutover.Generation) error {
	all, err := d.storage.former()
	if err != nil {
		d.said.once(d.log, "former identities", err)
		return nil
	}
	for _, report := range all {
		report.Generation = g
		if err := d.opts.Chain.Report(ctx, report, d.tail.until(g.Number)); err != nil {
			return err
		}
	}
	return nil
}
