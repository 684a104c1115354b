package table

import "slices"

// dropEmptyColumns removes and returns the headings of required columns that are entirely empty, as in a template, where
// another column may replace them.
func (f *finder) dropEmptyColumns(s *sheet, top int, headings map[int][]int) map[int][]int {
	taken := map[int][]int{}
	for i, cells := range headings {
		c := f.spec.Columns[i]
		filled := func(l line) bool {
			return slices.ContainsFunc(cells, func(at int) bool { return at < len(l.cells) && l.cells[at].Text != "" })
		}
		if c.Required && len(c.Instead) > 0 && !slices.ContainsFunc(s.rows[top+1:], filled) {
			taken[i] = cells
			delete(headings, i)
		}
	}
	return taken
}

// detectByContent finds, by its content, a column that can replace a missing one but has another heading.
func (f *finder) detectByContent(s *sheet, top int, headings map[int][]int) {
	for i, c := range f.spec.Columns {
		wanted := func(lacking int) bool { return slices.Contains(f.spec.Columns[lacking].Instead, c.Head) }
		if _, there := headings[i]; there || c.Detect == nil || !slices.ContainsFunc(f.missingColumns(headings), wanted) {
			continue
		}
		for at, head := range s.rows[top].cells {
			name, known := f.names[fold(head.Text)]
			called := ""
			if known {
				called = f.spec.Columns[name.column].Head
			}
			if head.Text == "" || !mostly(s.rows[top+1:], at, func(text string) bool { return c.Detect(called, text) }) {
				continue
			}
			if known {
				headings[name.column] = slices.DeleteFunc(headings[name.column], func(cell int) bool { return cell == at })
				if len(headings[name.column]) == 0 {
					delete(headings, name.column)
				}
			}
			headings[i] = append(headings[i], at)
			f.note(s.name, s.rows[top].number, "“%s”这一列里是%s，按%s读", Shorten(head.Text), c.Head, c.Head)
		}
	}
}

// mostly reports whether more than half of the first values of a column satisfy is.
func mostly(rows []line, column int, is func(string) bool) bool {
	const looked = 50
	yes, all := 0, 0
	for _, l := range rows {
		if column >= len(l.cells) || l.cells[column].Text == "" {
			continue
		}
		if is(l.cells[column].Text) {
			yes++
		}
		if all++; all == looked {
			break
		}
	}
	return 2*yes > all
}
