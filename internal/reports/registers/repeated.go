package registers

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
)

// This file finds the lines of an imported spreadsheet that repeat each other, or that repeat a row which the
// register has already stored.

// comparisonKey returns a JSON value as normalized text, so that different spellings of it compare equal.
func comparisonKey(value json.RawMessage) string {
	var text string
	if json.Unmarshal(value, &text) != nil {
		text = string(value)
	}
	return record.NormalizeName(text)
}

// changedHeadings returns the headings of the cells in which a line says something else than a stored row. An empty
// cell changes nothing.
func (r *reader) changedHeadings(l *line, old record.RegisterRow) (heads []string) {
	for i, c := range r.Columns[1:] {
		value, filled := l.Values[c.Field]
		same := func(cell record.RegisterCell) bool {
			return cell.Title == c.Title && cell.Places == c.Places && comparisonKey(cell.Value) == comparisonKey(value)
		}
		if l.problems[i+1] != "" || (filled && !slices.ContainsFunc(old.Cells, same)) {
			heads = append(heads, c.Title)
		}
	}

	if comparisonKey(old.Name.Value) != comparisonKey(l.Values[r.Columns[0].Field]) {
		heads = append(heads, r.Columns[0].Title)
	}
	if l.State != "" && l.State != old.State {
		heads = append(heads, r.table.Head(r.layout.state))
	}

	return heads
}

// skipUnchangedLines leaves out each line that equals a stored row, asking first if it has no key. It returns all
// stored rows by ID.
func (r *reader) skipUnchangedLines(lines []*line) map[string]record.RegisterRow {
	byID, byName := map[string]record.RegisterRow{}, map[string][]record.RegisterRow{}
	for _, row := range r.Stored {
		name := row.Unit + "\n" + comparisonKey(row.Name.Value)
		byID[row.ID], byName[name] = row, append(byName[name], row)
	}

	for _, l := range lines {
		if !l.Good() {
			continue
		}

		if l.id != "" {
			if old, there := byID[l.id]; there && len(r.changedHeadings(l, old)) == 0 {
				l.LeaveOut("台账中已有相同记录")
			}
			continue
		}

		name := l.Unit + "\n" + comparisonKey(l.Values[r.Columns[0].Field])
		alike := byName[name]
		if len(alike) == 0 {
			continue
		}

		switch i := slices.IndexFunc(alike, func(old record.RegisterRow) bool {
			return len(r.changedHeadings(l, old)) == 0
		}); {
		case i < 0:
			r.table.Note(l.Sheet, l.Row.Number, "台账中已有“%s”，内容不同；本行另建一条记录", spreadsheet.Shorten(l.Text(0)))
		case r.table.Has[r.layout.source] || r.confirmDuplicate(l, "stored", "台账中已有的记录"):
			// an export has nothing but stored rows
			l.LeaveOut("台账中已有相同记录")
			alike[i] = alike[0]
			byName[name] = alike[1:]
		}
	}

	return byID
}

// confirmDuplicate asks whether the keyless line l duplicates another row, and returns false only if the user says that
// they differ. The argument about is the question's key: lines with the same key share one answer. other names the
// other row in Chinese.
func (r *reader) confirmDuplicate(l *line, about, other string) bool {
	answer, _ := r.table.Ask(spreadsheet.Question{
		Row:   l.Row.Number,
		About: "same\n" + about,
		Text:  l.At() + "的“" + spreadsheet.Shorten(l.Text(0)) + "”和" + other + "内容相同。请选择此类行的处理方式。",
		Choices: []spreadsheet.Choice{
			{Value: "same", Label: "属同一记录，不再导入"},
			{Value: "other", Label: "属不同记录，照常导入"},
		},
	})
	return answer != "other"
}

// handleDuplicates leaves out repeated lines, asking first if they have no key. It rejects both lines if one key
// has two contents.
func (r *reader) handleDuplicates(lines []*line) {
	first := map[string]*line{}
	key := slices.IndexFunc(r.layout.Columns[:len(r.fields())], func(c spreadsheet.Column) bool {
		return c.Kind == spreadsheet.Document
	})
	if r.KeyField == "" {
		key = 0
	}

	for _, l := range lines {
		if !l.Good() {
			continue
		}
		id := l.id
		if id == "" {
			id = r.contentKey(l) + l.private
		}
		switch earlier := first[id]; {
		case earlier == nil:
			first[id] = l
		case r.contentKey(earlier) != r.contentKey(l):
			earlier.Reject(key, "与%s属同一记录但内容不同，请仅保留一行", l.At())
			l.Reject(key, "与%s属同一记录但内容不同，请仅保留一行", earlier.At())
		case l.id != "" || r.confirmDuplicate(l, "file", earlier.At()):
			l.LeaveOut("与%s重复", earlier.At())
		}
	}
}

// contentKey returns a text that is equal for lines with the same unit, state and imported values.
func (r *reader) contentKey(l *line) string {
	parts := []string{l.Unit, l.State}
	for _, c := range r.Columns {
		parts = append(parts, comparisonKey(l.Values[c.Field]))
	}
	return strings.Join(parts, "\n")
}
