package spreadsheet

import "slices"

// Later describes headings and wordings of a required Word column that are less certain than Column.Also and
// Column.Means. They only suggest the answers to the questions about that column.
type Later struct {
	Heads []string
	// Means is like Column.Means, for the further wordings.
	Means func(text string) string
}

// laterMeaning returns the word that a text stands for by c.Later, or "".
func (c Column) laterMeaning(text string) string {
	if c.Later == nil {
		return ""
	}
	return c.Later.Means(removeSpaces(foldWidth(text)))
}

// findLaterColumn returns the unused column of b that has a heading of c.Later, and its position, or nil.
func (f *finder) findLaterColumn(b *block, c Column) (*contents, int) {
	if c.Later == nil {
		return nil, 0
	}
	for _, at := range b.unused {
		if b.chosen[at] || !slices.Contains(c.Later.Heads, b.columnKey(at)) {
			continue
		}
		if found := b.contentsOf(at); found.blank < found.rows {
			return found, at
		}
	}
	return nil, 0
}

// isUnderstoodAs reports whether every row of c has a value of the column, so that reading it rejects no row and
// raises no question.
func (c *contents) isUnderstoodAs(column Column) bool {
	isUnknown := func(value string) bool { return column.Meaning(value) == "" && column.laterMeaning(value) == "" }
	return c.blank == 0 && !slices.ContainsFunc(c.values, isUnknown)
}
