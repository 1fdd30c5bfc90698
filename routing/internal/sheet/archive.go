package sheet

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"
)

// maxArchived limits the unpacked size of an archived file, in bytes.
const maxArchived = 256 << 20

// unpacker returns the function that unpacks a file with these first bytes, or nil.
// A workbook is also a zip archive, and is returned as it is.
func unpacker(start []byte) func(io.Reader) (content io.Reader, isWorkbook bool, err error) {
	switch {
	case bytes.HasPrefix(start, []byte("PK\x03\x04")):
		return unzip
	case bytes.HasPrefix(start, []byte("\x1f\x8b")):
		return gunzip
	}
	return nil
}

func gunzip(in io.Reader) (io.Reader, bool, error) {
	r, err := gzip.NewReader(in)
	if err != nil {
		return nil, false, damaged(err)
	}
	return &archived{r: r}, false, nil
}

func unzip(in io.Reader) (io.Reader, bool, error) {
	data, err := io.ReadAll(in)
	if err != nil {
		return nil, false, err
	}
	z, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, false, unreadableWorkbook(err)
	}
	var only *zip.File
	var names []string
	for _, f := range z.File {
		switch name := partName(f.Name); {
		case name == "xl/workbook.bin":
			return nil, false, unfit("a binary Excel workbook (.xlsb)", saveAs)
		case name == "word/document.xml":
			return nil, false, unfit("a Word document", "the table saved as CSV or an Excel workbook")
		case name == "index/document.iwa":
			return nil, false, unfit("an Apple Numbers document", saveAs)
		case path.Base(name) == "workbook.xml":
			return bytes.NewReader(data), true, nil
		case !f.FileInfo().IsDir() && !strings.HasPrefix(path.Base(name), "."):
			only, names = f, append(names, f.Name)
		}
	}
	const encrypted = 1 // general purpose flag of the zip format
	switch {
	case len(names) != 1:
		return nil, false, unfit(fmt.Sprintf("a zip archive of %d files %.60q", len(names), names[:min(len(names), 5)]), "one file; unpack the archive and select the file to read")
	case only.Flags&encrypted != 0:
		return nil, false, unfit("a password-protected zip archive", "the unpacked file")
	case only.UncompressedSize64 > maxArchived:
		return nil, false, errArchiveSize
	}
	r, err := only.Open()
	if err != nil {
		return nil, false, damaged(err)
	}
	return &archived{r: r}, false, nil
}

var errArchiveSize = unfit(fmt.Sprintf("an archive that unpacks to more than %d MiB", maxArchived>>20), "the unpacked file")

func damaged(err error) *Error {
	return unfit("an archive that cannot be unpacked ("+err.Error()+")", "a complete zip or gzip file, or the unpacked file")
}

// archived reads an archived file up to maxArchived.
type archived struct {
	r    io.Reader
	size int
}

func (a *archived) Read(b []byte) (int, error) {
	n, err := a.r.Read(b)
	if a.size += n; a.size > maxArchived {
		return 0, errArchiveSize
	}
	if err != nil && !errors.Is(err, io.EOF) {
		err = damaged(err)
	}
	return n, err
}
