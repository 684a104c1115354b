package spreadsheet

import (
	"regexp"
	"slices"
	"strings"
)

// When several rows have the same address, a column that the import has not recognised may hold the floor or
// staircase that distinguishes them. This file finds such columns.

// PlaceColumn is an unused column whose values look like a part of an address.
type PlaceColumn struct {
	Key    string // identifies it in answers
	Title  string
	Values []string // distinct
}

// placeText is a floor, a stair or a wing: 3, 负一层, 2F, 东单元.
var placeText = regexp.MustCompile(
	`^(第|负|地下|-)?[0-9A-Za-z一二三四五六七八九十甲乙丙丁东西南北中左右前后顶底首]{1,3}\p{Han}{0,2}$`,
)

// maxPlaces is how many floors or stairs a building may have.
const maxPlaces = 100

// ColumnsThatTellApart returns the unused columns that look like a part of an address, and that distinguish most of
// the rows whose address is repeated. address returns "" for a row without one.
func (t *Table) ColumnsThatTellApart(address func(*Row) string) (found []PlaceColumn) {
	var tried []string
	for _, b := range t.blocks {
		for _, at := range b.unused {
			if b.sources == nil || b.chosen[at] || slices.Contains(tried, b.columnKey(at)) {
				continue
			}

			c := b.contentsOf(at)
			if !c.mayHoldPlaces() {
				continue
			}

			tried = append(tried, c.key)
			if t.tellsApart(c.key, address) {
				found = append(found, PlaceColumn{Key: c.key, Title: c.title, Values: c.values})
			}
		}
	}

	return found
}

// mayHoldPlaces reports whether c has a few short values that recur, as floors do and serial numbers do not.
func (c *contents) mayHoldPlaces() bool {
	recurs := len(c.values) > 1 && len(c.values) < min(c.rows, maxPlaces)
	if !recurs || strings.Contains(c.key, "序") || everydayHeading.MatchString(c.key) {
		return false
	}
	return !slices.ContainsFunc(c.values, func(v string) bool { return !placeText.MatchString(foldWidth(v)) })
}

// tellsApart reports whether the unused column with this key differs in most of the rows whose address is repeated.
func (t *Table) tellsApart(key string, address func(*Row) string) bool {
	addresses := map[string]bool{}
	homes := map[[2]string]bool{}
	rows := 0
	t.visitUnusedColumn(key, func(row *Row, text string) {
		if place := address(row); place != "" {
			rows++
			addresses[place] = true
			homes[[2]string{place, text}] = true
		}
	})

	repeated := rows - len(addresses)
	return 2*(len(homes)-len(addresses)) > repeated
}

// visitUnusedColumn calls visit for each row that has a text in the unused column with this key. If at least half of
// that column is empty, a text also holds for the empty cells below it.
func (t *Table) visitUnusedColumn(key string, visit func(row *Row, text string)) {
	var b *block
	var at int
	var text string
	for _, row := range t.Rows {
		if row.block != b {
			b = row.block
			at = b.findUnused(key)
			text = ""
		}
		if at < 0 {
			continue
		}

		c := b.contentsOf(at)
		if own := removeSpaces(cellAt(row.line.cells, at).Text); own != "" || 2*c.blank < c.rows {
			text = foldWidth(own)
		}
		if text != "" && !t.Continues(row) {
			visit(row, text)
		}
	}
}

// findUnused returns the sheet's unused column with this key, or -1.
func (b *block) findUnused(key string) int {
	for _, at := range b.unused {
		if b.columnKey(at) == key {
			return at
		}
	}
	return -1
}

// ReadPlaceColumn reads the PlaceColumn with this key into a column of the Spec after all, as if the user had given it
// that meaning in the Grid.
func (t *Table) ReadPlaceColumn(key string, column int) {
	t.visitUnusedColumn(key, func(row *Row, text string) { row.SetCell(column, Cell{Text: text}) })
	t.Has[column] = true

	for _, b := range t.blocks {
		at := b.findUnused(key)
		if at < 0 || b.sources == nil {
			continue
		}

		exact, _ := t.meaningIDs(b, at)
		t.remember(exact, t.Head(column))
		b.assignColumn(column, key)

		summary := Question{Column: b.title(at), About: aboutSummary}.id()
		t.Assumed = slices.DeleteFunc(t.Assumed, func(q Question) bool { return q.ID == summary })
		t.Unused = slices.DeleteFunc(t.Unused, func(title string) bool { return title == b.title(at) })
	}
}
