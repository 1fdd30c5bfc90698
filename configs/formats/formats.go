// Package formats answers: which files and records can another release read?
//
// The package that reads and writes a format takes its version from here, and
// `sipedge version` lists all of them.
package formats

// Versions of what an edge stores. A higher one is a format that releases before it cannot read.
const (
	Numbers                 = 1          // a snapshot of the table of numbers
	NumbersWithDestinations = 2          // the same with destinations; always written, so that version 1 is known to lack them
	Clock                   = 1          // the store's clock, kept over a restart
	Records                 = 1          // decision records and call detail records
	Backup                  = 1          // what `cutoverctl backup` writes
	CallJournal             = "sipedgJ1" // head of the file with calls that are up
	CutoverJournal          = "cutjrnl1" // head of the file with revisions of cutovers
	Revision                = 2          // an entry of that file; version 2 holds changes to a large schedule, and a clean stop leaves none
	Dialog                  = 2          // an entry of the journal of calls; version 1 is still read
	DialogMedia             = Dialog + 1 // the same with media
	DialogCallKey           = Dialog + 2 // the same with the provider's key of the call
	DialogEgress            = Dialog + 3 // the same with a destination, verstat or gateway credentials
)

// Format is one kind of file with its versions.
type Format struct {
	Name   string `json:"name"`
	Files  string `json:"files"`
	Reads  [2]int `json:"reads"`  // the oldest and the newest version
	Writes [2]int `json:"writes"` // a file is written as the oldest version that has room for it
}

// OfEdge lists what an edge keeps in its data folder, and the backups that it takes in.
func OfEdge() []Format {
	return []Format{
		{"number snapshots", "DATA_DIR/numbers/", [2]int{Numbers, NumbersWithDestinations}, [2]int{NumbersWithDestinations, NumbersWithDestinations}},
		one("cutover journal", "DATA_DIR/cutover/", last(CutoverJournal)),
		{"revisions in it", "DATA_DIR/cutover/", [2]int{1, Revision}, [2]int{1, Revision}},
		one("call journal", "DATA_DIR/journal/", last(CallJournal)),
		{"calls in it", "DATA_DIR/journal/", [2]int{1, DialogEgress}, [2]int{Dialog, DialogEgress}},
		one("store clock", "DATA_DIR/clock.json", Clock),
		one("call records", "DATA_DIR/records/", Records),
		OfBackup(),
	}
}

// OfBackup is the file of a backup, which cutoverctl reads and writes.
func OfBackup() Format { return one("backups", "cutoverctl backup FILE", Backup) }

func one(name, files string, version int) Format {
	return Format{name, files, [2]int{version, version}, [2]int{version, version}}
}

// last is the version at the end of a file's head.
func last(head string) int { return int(head[len(head)-1] - '0') }
