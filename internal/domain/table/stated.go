package table

import "slices"

// This file finds a Word column by values that have a meaning only under its heading: see Column.Headed.

// readUnder returns what Column.Headed says of a text, or "" if the column has none.
func (c Column) readUnder(head, text string) string {
	if c.Headed == nil {
		return ""
	}
	return c.Headed(head, text)
}

// states reports whether an unused column has a value that Column.Headed knows, and any that is not Column.Assume.
func (c *contents) states(column Column) bool {
	isKnown := func(v string) bool { return column.readUnder(c.key, v) != "" }
	differs := func(v string) bool { return column.readUnder(c.key, v) != column.Assume }
	return column.Headed != nil && slices.ContainsFunc(c.values, isKnown) && slices.ContainsFunc(c.values, differs)
}

// sourceByHeaded reports whether an unused column of b states c, and returns the answer to askSource that reads it.
// The answer is "" if there are several, or if reading the column would reject rows for their blank cells.
func (b *block) sourceByHeaded(c Column) (source string, isStated bool) {
	stating := b.columnChoices(b.unused, func(of *contents) bool { return of.states(c) })
	filled := b.columnChoices(b.unused, func(of *contents) bool { return of.states(c) && of.blank == 0 })
	if len(stating) == 1 && len(filled) == 1 {
		return filled[0].Value, true
	}
	return "", len(stating) > 0
}
