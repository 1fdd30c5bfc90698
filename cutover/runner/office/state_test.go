package office

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// The package comment lists the files through which a cutover can be followed.
func TestTheFilesToReadAreThere(t *testing.T) {
	f, err := parser.ParseFile(token.NewFileSet(), "doc.go", nil, parser.ParseComments|parser.PackageClauseOnly)
	if err != nil {
		t.Fatal(err)
	}
	listed := regexp.MustCompile(`(?m)^\t([a-z/_]+\.go) `).FindAllStringSubmatch(f.Doc.Text(), -1)
	if len(listed) == 0 {
		t.Fatal("no file is listed")
	}
	for _, name := range listed {
		if _, err := os.Stat(filepath.Join("../..", name[1])); err != nil {
			t.Error(err)
		}
	}
}
