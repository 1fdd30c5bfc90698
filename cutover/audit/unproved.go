package audit

import "strings"

var unprovedWording = strings.NewReplacer(
	"calls whose record no clock can have written", "calls whose records have impossible timestamps",
	"calls by ", "calls routed as ",
	" whose records do not show what it rests on", " with no supporting evidence in their records",
	" of which only another edge has a record", " that only another edge recorded",
	"lists of numbers that no folder has: which calls they concern is not known", "number lists not found in any directory (their calls cannot be identified)",
	"calls decided by a revision that is later than all in the journal", "calls routed by a revision that is newer than the journal",
	"entries of the journal are missing before one that is there", "gaps in the journal",
	"revisions whose text is in no journal", "revisions whose content is missing from every journal",
)

// DescribeUnproved returns the display text for a key of Totals.Unproved. The keys are part of the
// JSON output, so they never change.
func DescribeUnproved(key string) string { return unprovedWording.Replace(key) }
