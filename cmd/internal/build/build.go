// Package build answers: what was this program built from, and whose files does it read?
package build

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"runtime"
	"runtime/debug"
	"text/tabwriter"

	"github.com/speakops/sipedge/configs/formats"
)

// ./integration/package sets these with the linker: a package has a version of its own, and the
// compiler notes no commit where the checkout is a worktree.
var version, commit, committed, changed string

// Info is what a program says of itself.
type Info struct {
	Program   string           `json:"program"`
	Version   string           `json:"version"` // a tag, or one made of the commit
	Commit    string           `json:"commit,omitempty"`
	Committed string           `json:"committed,omitempty"`
	Changed   bool             `json:"changed,omitempty"` // the source was not as the commit has it
	Go        string           `json:"go"`
	Platform  string           `json:"platform"`
	Formats   []formats.Format `json:"formats"`
}

// Of reads what the compiler left in the program that runs.
func Of(program string, known ...formats.Format) Info {
	i := Info{Program: program, Version: "(built without module information)", Go: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH, Formats: known}
	if version != "" {
		i.Version, i.Commit, i.Committed, i.Changed = version, commit, committed, changed != ""
		return i
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return i
	}
	i.Version, i.Go = info.Main.Version, info.GoVersion
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			i.Commit = s.Value
		case "vcs.time":
			i.Committed = s.Value
		case "vcs.modified":
			i.Changed = s.Value == "true"
		}
	}
	return i
}

// labels replaces unclear format names in the table. JSON output keeps the names, which scripts read.
var labels = map[string]string{
	"revisions in it": "cutover journal entries",
	"calls in it":     "call journal entries",
	"store clock":     "Redis clock state",
}

// Print writes it as JSON, or for people. Their first line stays as it is: scripts read it.
func (i Info) Print(out io.Writer, first string, asJSON bool) error {
	if asJSON {
		to := json.NewEncoder(out)
		to.SetIndent("", "  ")
		return to.Encode(i)
	}
	t := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(t, "%s %s\n\n", i.Program, first)
	if i.Commit != "" {
		changed := ""
		if i.Changed {
			changed = ", with uncommitted changes"
		}
		fmt.Fprintf(t, "commit\t%s (%s)%s\n", i.Commit, i.Committed, changed)
	}
	fmt.Fprintf(t, "platform\t%s\n\nFORMAT\tREADS\tWRITES\tFILES\n", i.Platform)
	for _, f := range i.Formats {
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\n", cmp.Or(labels[f.Name], f.Name), span(f.Reads), span(f.Writes), f.Files)
	}
	return t.Flush()
}

func span(versions [2]int) string {
	if versions[0] == versions[1] {
		return fmt.Sprint(versions[0])
	}
	return fmt.Sprintf("%d to %d", versions[0], versions[1])
}
