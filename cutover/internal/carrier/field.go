package carrier

// Field returns the first string or number at a path of decoded JSON, as one printable line, or "".
// Paths have the syntax of [Fields].
func Field(doc any, path string) string {
	if all := find(doc, path); len(all) > 0 {
		return clean(all[0])
	}
	return ""
}
