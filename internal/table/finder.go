package table

import (
	"fmt"
	"hash/maphash"
	"maps"
	"slices"
	"strings"
)

// finder looks for the table in the sheets of a file.
type finder struct {
	spec  Spec
	names names
	table *Table
}

// matchedSheet is a sheet whose headings were found.
type matchedSheet struct {
	*sheet
	top     int         // index of the row of the headings
	columns map[int]int // of the sheet, by the columns of the Spec
	fixed   map[int]string
	missing []int    // required columns that are not there
	unused  []int    // columns of the sheet with a heading that names none
	given   []string // headings of the sheet, for the questions
}

func (f *finder) find(sheets []sheet) error {
	var all []*matchedSheet
	for i := range sheets {
		s := &sheets[i]
		if len(s.rows) == 0 {
			continue
		}
		if at := f.headings(s); at != nil {
			all = append(all, at)
		} else if len(sheets) > 1 && s.name != helpSheet { // the instructions of a template are no table
			f.note(s.name, 0, "没有表头，没有读")
		}
	}
	if len(all) == 0 {
		return f.errNoHeadings(sheets)
	}
	all = f.choose(all)
	for _, s := range all {
		f.assign(s)
	}
	for _, s := range all {
		if len(s.missing) > 0 {
			return f.errMissingColumns(s)
		}
	}
	all = f.dropRepeatedSheets(all)
	var counts []string
	for _, s := range all {
		before := len(f.table.Rows)
		f.read(s, len(all) > 1)
		counts = append(counts, fmt.Sprintf("“%s” %d 行", Shorten(s.name), len(f.table.Rows)-before))
	}
	if len(all) > 1 {
		f.note("", 0, "读了 %d 张工作表：%s", len(all), strings.Join(counts, "、"))
	}
	switch {
	case Open(f.table.Questions) > 0:
		f.table.Rows = nil
	case len(f.table.Rows) == 0:
		return f.spec.refuse("empty", "文件中没有%s内容", f.spec.Name)
	case len(f.table.Rows) > f.spec.Limits.Rows:
		return f.spec.tooLarge()
	}
	return nil
}

func (f *finder) note(sheet string, row int, format string, args ...any) {
	const most = 200 // a person reads no more
	if len(f.table.Notes) < most {
		f.table.Notes = append(f.table.Notes, Note{Sheet: sheet, Row: row, Text: fmt.Sprintf(format, args...)})
	}
}

// headings finds the first row that matches the most columns.
func (f *finder) headings(s *sheet) *matchedSheet {
	least := 2
	if len(f.spec.Columns) < 3 {
		least = 1
	}
	var best map[int][]int
	top := 0
	for i, l := range s.rows[:min(len(s.rows), maxAbove)] {
		if m := f.names.match(l.cells); len(m) > len(best) {
			best, top = m, i
		}
	}
	if len(best) < least {
		return nil
	}
	unfilled := f.dropEmptyColumns(s, top, best)
	f.dropUnusedFallbacks(best)
	f.detectByContent(s, top, best)
	for i, cells := range unfilled {
		if !f.hasSubstitute(i, best) {
			best[i] = cells
		}
	}
	used := map[int]bool{}
	for _, cells := range best {
		for _, cell := range cells {
			used[cell] = true
		}
	}
	at := &matchedSheet{sheet: s, top: top, columns: map[int]int{}, fixed: map[int]string{}}
	for i, cells := range best {
		if len(cells) == 1 {
			at.columns[i] = cells[0]
		}
	}
	row := s.rows[top].cells
	for i, c := range row {
		if c.Text == "" || c.Joined && i > 0 && row[i-1].Text == c.Text {
			continue
		}
		at.given = append(at.given, fold(c.Text))
		if !used[i] {
			at.unused = append(at.unused, i)
		}
	}
	for i := range f.spec.Columns {
		if cells := best[i]; len(cells) > 1 {
			f.askWhich(at, i, cells)
		}
	}
	at.missing = f.missingColumns(best)
	return at
}

// missingColumns returns the required columns that a heading row has neither directly nor through a substitute.
func (f *finder) missingColumns(headings map[int][]int) (columns []int) {
	for i, c := range f.spec.Columns {
		if _, there := headings[i]; !there && c.Required && !f.hasSubstitute(i, headings) {
			columns = append(columns, i)
		}
	}
	return columns
}

// hasSubstitute reports whether a heading row has a substitute for a column.
func (f *finder) hasSubstitute(column int, headings map[int][]int) bool {
	for i := range headings {
		if slices.Contains(f.spec.Columns[column].Instead, f.spec.Columns[i].Head) {
			return true
		}
	}
	return false
}

// dropUnusedFallbacks removes the fallback columns that replace no missing column.
func (f *finder) dropUnusedFallbacks(headings map[int][]int) {
	spare, needed := map[int][]int{}, map[int][]int{}
	for i, cells := range headings {
		if f.spec.Columns[i].Fallback {
			spare[i] = cells
			delete(headings, i)
		}
	}
	for _, i := range f.missingColumns(headings) {
		for other, cells := range spare {
			if slices.Contains(f.spec.Columns[i].Instead, f.spec.Columns[other].Head) {
				needed[other] = cells
			}
		}
	}
	maps.Copy(headings, needed)
}

// choose skips sheets that lack more columns than the others, unless the user wants them.
func (f *finder) choose(all []*matchedSheet) []*matchedSheet {
	fewest := len(f.spec.Columns)
	for _, s := range all {
		fewest = min(fewest, len(s.missing))
	}
	return slices.DeleteFunc(all, func(s *matchedSheet) bool {
		if len(s.missing) == fewest {
			return false
		}
		answer, _ := f.ask(Question{
			About: "sheet\n" + s.name + "\n" + strings.Join(s.given, "\n"),
			Text:  fmt.Sprintf("工作表“%s”没有“%s”，和别的工作表不一样。它也是%s吗？", Shorten(s.name), f.heads(s.missing), f.spec.Name),
			Choices: []Choice{
				{Value: "no", Label: "不是，不读这一张"}, {Value: "yes", Label: "是，也读"},
			},
		})
		if answer == "no" {
			f.note(s.name, 0, "按您的回答没有读")
		}
		return answer != "yes"
	})
}

func (f *finder) heads(columns []int) string {
	heads := make([]string, len(columns))
	for i, c := range columns {
		heads[i] = f.spec.Columns[c].Head
	}
	return strings.Join(heads, "、")
}

// dropRepeatedSheets skips sheets whose rows are also on earlier ones, such as a full list beside one for each building, unless
// the user wants them.
func (f *finder) dropRepeatedSheets(all []*matchedSheet) []*matchedSheet {
	seed := maphash.MakeSeed()
	seen := map[uint64]bool{}
	return slices.DeleteFunc(all, func(s *matchedSheet) bool {
		var own []uint64
		again := 0
		if len(all) == 1 {
			return false
		}
		for _, l := range s.rows[s.top+1:] {
			if f.skipReason(s, l) != "" {
				continue
			}
			var text strings.Builder
			for i := range f.spec.Columns {
				text.WriteString(f.cell(s, l, i).Text + "\n")
			}
			sum := maphash.String(seed, text.String())
			if own = append(own, sum); seen[sum] {
				again++
			}
		}
		if again > 0 && 2*again >= len(own) {
			answer, _ := f.ask(Question{
				About:   "again\n" + s.name + "\n" + strings.Join(s.given, "\n"),
				Text:    fmt.Sprintf("工作表“%s”的 %d 行里，有 %d 行在前面的工作表里已经有了。要读这一张吗？", Shorten(s.name), len(own), again),
				Choices: []Choice{{Value: "no", Label: "不读这一张"}, {Value: "yes", Label: "也读"}},
			})
			if answer != "yes" {
				if answer == "no" {
					f.note(s.name, 0, "按您的回答没有读")
				}
				return true
			}
		}
		for _, sum := range own {
			seen[sum] = true
		}
		return false
	})
}

// cell returns a row's cell for a column of the Spec.
func (f *finder) cell(s *matchedSheet, l line, column int) Cell {
	if text, fixed := s.fixed[column]; fixed {
		return Cell{Text: text, Joined: true}
	}
	if at, there := s.columns[column]; there && at < len(l.cells) {
		return l.cells[at]
	}
	return Cell{}
}

// read takes the rows below the headings.
func (f *finder) read(s *matchedSheet, several bool) {
	name := ""
	if several {
		name = s.name
	}
	if s.top > 0 {
		f.note(name, s.rows[s.top].number, "是表头，上面 %d 行没有读", s.top)
	}
	for i := range f.spec.Columns {
		_, there := s.columns[i]
		_, fixed := s.fixed[i]
		f.table.Has[i] = f.table.Has[i] || there || fixed
	}
	head := s.rows[s.top].cells
	for _, at := range s.unused {
		if text := Shorten(head[at].Text); !slices.Contains(f.table.Unused, text) {
			f.table.Unused = append(f.table.Unused, text)
		}
	}
	var hidden, headings, empty int
	nameless := map[int]bool{}
	for _, l := range s.rows[s.top+1:] {
		switch why := f.skipReason(s, l); why {
		case "":
		case repeatedHeadings:
			headings++
			continue
		case nothing:
			empty++
			continue
		default:
			f.note(name, l.number, "%s", why)
			continue
		}
		if l.hidden {
			hidden++
		}
		for at, c := range l.cells {
			if c != (Cell{}) && !c.Joined && (at >= len(head) || head[at].Text == "") {
				nameless[at] = true
			}
		}
		row := Row{Sheet: name, Number: l.number, Cells: make([]Cell, len(f.spec.Columns))}
		for i := range row.Cells {
			row.Cells[i] = f.cell(s, l, i)
		}
		f.table.Rows = append(f.table.Rows, row)
	}
	if headings > 0 {
		f.note(name, 0, "表头在后面重复了 %d 次，重复的没有读", headings)
	}
	if empty > 0 {
		f.note(name, 0, "有 %d 行在要读的各列里都是空的，没有读", empty)
	}
	if hidden > 0 {
		f.note(name, 0, "有 %d 行在文件里是隐藏的，也读了", hidden)
	}
	for at := range f.spec.Limits.Columns {
		if nameless[at] {
			f.note(name, 0, "%s 列没有标题，没有读", columnName(at))
		}
	}
}
