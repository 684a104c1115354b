package spreadsheet

import (
	"regexp"
	"slices"
	"strings"
)

// This file corrects the match between a sheet's headings and the columns that the importer expects (its Spec), by
// looking at the values in the columns. A substitute is a column that may replace another, as a whole address
// replaces the building.

// dropEmptyColumns deletes from headings, and returns, the Spec columns that are empty in b and allow a substitute
// (Column.Instead). headings maps each column of the Spec to its columns in the sheet.
func (f *finder) dropEmptyColumns(b *block, headings map[int][]int) map[int][]int {
	taken := map[int][]int{}
	for i, cells := range headings {
		c := f.spec.Columns[i]
		filled := func(l line) bool {
			return slices.ContainsFunc(cells, func(at int) bool {
				text := removeSpaces(cellAt(l.cells, at).Text)
				return text != "" &&
					!l.cells[at].Across &&
					!ending.MatchString(text) &&
					!total.MatchString(text) &&
					!signature.MatchString(text)
			})
		}
		if len(c.Instead) > 0 && !slices.ContainsFunc(b.lines, filled) {
			taken[i] = cells
			delete(headings, i)
		}
	}
	return taken
}

// dropRecurringCodes deletes from headings a column whose heading may also mean its substitute (Column.Ambiguous), if
// its values recur throughout the table. Values such as 东户 and 西户 (east and west flat) name doors and are not
// codes.
func (f *finder) dropRecurringCodes(b *block, headings map[int][]int) {
	for i, cells := range headings {
		other := f.ambiguousSubstitute(f.spec.Columns[i])
		if other < 0 || f.hasSubstitute(i, headings) || b.chosen[cells[0]] ||
			b.columnKey(cells[0]) != f.spec.Columns[other].Ambiguous {
			continue
		}
		runs := 0
		last := ""
		seen := map[string]bool{}
		for _, l := range b.lines[:min(len(b.lines), gridRows)] {
			if text := cellAt(l.cells, cells[0]).Text; text != "" && text != last {
				runs = runs + 1
				last = text
				seen[text] = true
			}
		}
		if 2*runs > 3*len(seen) {
			delete(headings, i)
		}
	}
}

// ambiguousSubstitute returns the column that can replace c and has an Ambiguous heading, or -1.
func (f *finder) ambiguousSubstitute(c Column) int {
	return slices.IndexFunc(f.spec.Columns, func(other Column) bool {
		return other.Ambiguous != "" && slices.Contains(c.Instead, other.Head)
	})
}

// detectByContent finds substitutes for missing columns by their values (Column.Detect), reassigns them in
// headings and adds a note.
func (f *finder) detectByContent(b *block, headings map[int][]int) {
	for i, c := range f.spec.Columns {
		wanted := false
		for other, absent := range f.spec.Columns {
			wanted = wanted ||
				(headings[other] == nil && slices.Contains(absent.Instead, c.Head) && !f.hasSubstitute(other, headings))
		}

		if _, there := headings[i]; there || c.Detect == nil || !wanted {
			continue
		}

		for at, head := range b.heads {
			name, known := f.names.lookup(head)
			called := ""
			if known {
				called = f.spec.Columns[name.column].Head
			} else if headings[i] == nil {
				called = f.impliedRoomHeading(b, headings, at)
			}

			if head == nil || b.chosen[at] || head.key() == reasonHead ||
				!isMostly(b.lines, at, func(text string) bool { return c.Detect(called, text) }) {
				continue
			}

			if known {
				headings[name.column] = slices.DeleteFunc(headings[name.column], func(cell int) bool {
					return cell == at
				})
				if len(headings[name.column]) == 0 {
					delete(headings, name.column)
				}
			}

			headings[i] = append(headings[i], at)
			f.Note(b.sheet, b.headRow(), "“%s”列的内容为%s，按%s读取", b.title(at), c.Head, c.Head)
		}
	}
}

// numberedAddress is a building, a stair and a room: 1-1-101.
var numberedAddress = regexp.MustCompile(`^[0-9A-Z]{1,3}-[0-9]{1,2}-[0-9]{3,4}$`)

// impliedRoomHeading returns the Spec's heading of the room if the heading or the values of the sheet's column at
// suggest it, and nothing else in b gives the room or the building. Otherwise it returns "".
func (f *finder) impliedRoomHeading(b *block, headings map[int][]int, at int) string {
	if len(f.spec.Place) == 0 {
		return ""
	}
	first, last := f.spec.Place[0], f.spec.Place[len(f.spec.Place)-1]
	building, room := f.spec.Columns[first], f.spec.Columns[last]
	namesBuilding := func(h heading) bool { return building.Like.MatchString(h.key()) }
	switch {
	case headings[first] != nil, headings[last] != nil, slices.ContainsFunc(b.heads, namesBuilding):
	case building.suggestedBy("", b.sheet+b.buildingOrGroupInTitle()) != "":
	case room.Like.MatchString(b.columnKey(at)), isMostly(b.lines, at, numberedAddress.MatchString):
		return room.Head
	}
	return ""
}

// detectByNames gives an absent column the cells below its heading Column.OverNames, if they name
// people of the same table.
func (f *finder) detectByNames(b *block, headings map[int][]int) {
	subjects := headings[f.spec.Subject]
	namesSubject := func(text string) bool {
		text = removeSpaces(text)
		return slices.ContainsFunc(b.lines, func(l line) bool {
			name := removeSpaces(cellAt(l.cells, subjects[0]).Text)
			return name != "" && strings.Contains(text, name) && !strings.HasSuffix(text, "街道")
		})
	}
	for i, c := range f.spec.Columns {
		if c.OverNames == "" || headings[i] != nil || len(subjects) == 0 {
			continue
		}
		at := slices.IndexFunc(b.heads, func(h heading) bool { return h.key() == c.OverNames })
		if at >= 0 && !b.chosen[at] && isMostly(b.lines, at, namesSubject) {
			dropSheetColumn(headings, at)
			headings[i] = []int{at}
		}
	}
}

// isMostly reports whether the function is returns true for more than half of the first 50 non-empty cells
// in a column of rows.
func isMostly(rows []line, column int, is func(string) bool) bool {
	var c contents
	for _, l := range rows {
		if text := cellAt(l.cells, column).Text; text != "" {
			c.values = append(c.values, text)
		}
		if len(c.values) == sampledValues {
			break
		}
	}
	return c.isMostly(is)
}
