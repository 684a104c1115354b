package spreadsheet

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
)

// Row is one data row of an imported table. It has one Cell for each column that the importer expects (see Spec).
type Row struct {
	Sheet  string   // empty where only one was read
	Number int      // as the spreadsheet numbers it; of a .csv the line of the file
	Titles []string // what it stands under, the nearest first: its section, its sheet, the titles above the headings
	// Result holds short phrases that say what the importer makes of the row. If it is empty, the preview (Grid)
	// shows the derived values instead.
	Result []string

	block      *block // with line, where the row comes from; nil if it was typed or stored
	line       *line
	changed    []placedCell // by column of the Spec: see Cell
	stored     string       // see NewStoredRow
	cellErrors []cellError
	doubts     []cellError
	questions  []string // IDs of the assumptions that concern the row
	left       string   // why it is left out
	mergedInto *Row
}

// cellError is a reason for which a row is rejected or doubtful.
type cellError struct {
	column     int    // the index in Spec.Columns; -1: another column of the file
	head       string // the heading, if column is -1
	value, why string
	unusable   bool // nothing can be read from the cell
}

// NewStoredRow returns a row without cells that stands for an entry in the database, so that the rows of a file can be
// compared with it. Reject and LeaveOut do nothing on it. label names it in messages.
func NewStoredRow(label string) *Row { return &Row{stored: label} }

// IsStored reports whether the row was made by NewStoredRow.
func (r *Row) IsStored() bool { return r.stored != "" }

// At returns the row's position for messages, such as 第 3 行, or the label of a row from NewStoredRow.
func (r *Row) At() string {
	if r.IsStored() {
		return r.stored
	}
	return rowPosition(r.Sheet, r.Number)
}

func rowPosition(sheet string, row int) string {
	if sheet == "" {
		return fmt.Sprintf("第 %d 行", row)
	}
	return fmt.Sprintf("工作表“%s”第 %d 行", sheet, row)
}

// rowsPosition names count rows by the first of them.
func rowsPosition(sheet string, first, count int) string {
	if count == 1 {
		return rowPosition(sheet, first)
	}
	return fmt.Sprintf("%s等 %d 行", rowPosition(sheet, first), count)
}

// Text returns the text of a cell, or "" if Read has found it unusable.
func (r *Row) Text(column int) string {
	if slices.ContainsFunc(r.cellErrors, func(f cellError) bool { return f.column == column && f.unusable }) {
		return ""
	}
	if c := r.findCell(column); c != nil {
		return c.Text
	}
	return ""
}

// IsImplied reports whether the file has no column for a cell, whose value comes from a title or an assumption.
func (r *Row) IsImplied(column int) bool {
	return r.block != nil && r.block.columns[column] == nil && r.Cell(column).Joined
}

// Reject records what is wrong with a cell. Only the first reason for each cell is kept.
func (r *Row) Reject(column int, format string, args ...any) {
	if !r.IsStored() && !r.IsCellRejected(column) {
		r.cellErrors = append(r.cellErrors, cellError{
			column: column,
			value:  r.Cell(column).Text,
			why:    fmt.Sprintf(format, args...),
		})
	}
}

// rejectUnusable rejects a cell from which nothing can be read, so that Text returns "" for it.
func (r *Row) rejectUnusable(column int, why string) {
	if !r.IsCellRejected(column) {
		r.cellErrors = append(r.cellErrors, cellError{
			column:   column,
			value:    r.Cell(column).Text,
			why:      why,
			unusable: true,
		})
	}
}

// Doubt marks a cell, or with column -1 the whole row, for the user to check. The row is still imported. It keeps its
// first few doubts.
func (r *Row) Doubt(column int, format string, args ...any) {
	if len(r.doubts) < maxListed {
		r.doubts = append(r.doubts, cellError{column: column, why: fmt.Sprintf(format, args...)})
	}
}

// isDoubtful reports whether the row is imported and has a doubt.
func (r *Row) isDoubtful() bool { return len(r.doubts) > 0 && len(r.cellErrors) == 0 && r.left == "" }

// AskAbout is Ask for a question that concerns row. The row is doubtful until the user has answered, and with a Default
// the Grid offers the choices in the row.
func (t *Table) AskAbout(row *Row, q Question) (answer string, answered bool) {
	v := t.decide(q)
	row.attach(v, cellError{column: -1, why: q.Text})
	return v.answer, v.answer != ""
}

// AssumeAbout is AskAbout for a Default that is seldom wrong: the Grid offers the choices in the row, and
// does not mark it.
func (t *Table) AssumeAbout(row *Row, q Question) (answer string) {
	v := t.decide(q)
	row.questions = append(row.questions, v.question)
	return v.answer
}

// attach ties the row to the question of v, and adds the doubt unless the answer is the user's.
func (r *Row) attach(v verdict, doubt cellError) {
	if v.assumed {
		r.questions = append(r.questions, v.question)
	}
	if v.question != "" && !v.given {
		r.doubts = append(r.doubts, doubt)
	}
}

// Require returns the text of a cell, and rejects the row if it is empty.
func (r *Row) Require(column int) string {
	if r.Cell(column).Text == "" {
		r.Reject(column, "未填写")
	}
	return r.Text(column)
}

// IsCellRejected reports whether a cell has been rejected.
func (r *Row) IsCellRejected(column int) bool {
	return slices.ContainsFunc(r.cellErrors, func(f cellError) bool { return f.column == column })
}

// Rejected reports whether anything is wrong with the row.
func (r *Row) Rejected() bool { return len(r.cellErrors) > 0 }

// LeaveOut leaves the row out for a reason that needs no correction. A row that is rejected afterwards is
// reported as rejected.
func (r *Row) LeaveOut(format string, args ...any) {
	if !r.IsStored() {
		r.left = fmt.Sprintf(format, args...)
	}
}

// Good reports whether the row is to be imported: it is not rejected, left out or merged into another row.
func (r *Row) Good() bool { return len(r.cellErrors) == 0 && r.left == "" && r.mergedInto == nil }

// Continues reports whether a row has no value of its own in any Shared column, and so continues the one above; false
// if none is Shared.
func (t *Table) Continues(row *Row) bool {
	shared := false
	for i := range t.spec.Columns {
		if !t.spec.Columns[i].Shared {
			continue
		}
		shared = true
		if row.Cell(i).Text != "" && !row.Cell(i).Joined {
			return false
		}
	}
	return shared
}

// Compact removes left-out and merged rows from t.Rows. It first copies a left-out row's Shared cells to the next row
// if that Continues it.
func (t *Table) Compact() {
	for n, row := range t.Rows {
		if row.left == "" || n+1 == len(t.Rows) || t.Continues(row) {
			continue
		}
		if next := t.Rows[n+1]; next.Sheet == row.Sheet && t.Continues(next) {
			for i, c := range t.spec.Columns {
				if c.Shared {
					next.SetCell(i, row.Cell(i))
				}
			}
		}
	}
	t.Rows = slices.DeleteFunc(t.Rows, func(r *Row) bool { return r.left != "" || r.mergedInto != nil })
}

// Merge marks row as merged into the earlier row into. It appends row's cells in the columns appended to those of into,
// and fills into's other empty cells from row. The errors of the copied cells and of the whole row move to into; row's
// other errors are dropped.
func (t *Table) Merge(into, row *Row, appended ...int) {
	for i := range t.spec.Columns {
		switch first, c := into.Cell(i), row.Cell(i); {
		case slices.Contains(appended, i) && first.Text+c.Text != "":
			into.SetText(i, first.Text+entrySeparator+c.Text)
		case first.Text == "":
			into.SetCell(i, c)
		default:
			continue
		}
		at := slices.IndexFunc(row.cellErrors, func(f cellError) bool { return f.column == i })
		if at >= 0 && !into.IsCellRejected(i) {
			f := row.cellErrors[at]
			f.why += "（" + row.At() + "）"
			into.cellErrors = append(into.cellErrors, f)
		}
	}
	for _, f := range row.cellErrors {
		if f.column < 0 {
			into.cellErrors = append(into.cellErrors, f)
		}
	}
	row.MergeInto(into)
}

// MergeInto marks r as a part of another row, whose cells stay as they are. It drops r's errors.
func (r *Row) MergeInto(into *Row) { r.mergedInto, r.cellErrors = into, nil }

const entrySeparator = "；"

// Split calls derive with each row in t.Rows and a copy of it to edit, and inserts the copy after the row if derive
// returns true. For example, a row that lists a home and a parking space becomes two rows.
func (t *Table) Split(derive func(row, second *Row) bool) {
	all := make([]*Row, 0, len(t.all))
	for _, row := range t.all {
		all = append(all, row)
		if row.left != "" || row.mergedInto != nil {
			continue
		}
		second := &Row{
			Sheet:      row.Sheet,
			Number:     row.Number,
			changed:    slices.Clone(row.changed),
			block:      row.block,
			line:       row.line,
			cellErrors: slices.Clone(row.cellErrors),
		}
		if derive(row, second) {
			all = append(all, second)
		}
	}
	t.all, t.Rows = all, slices.DeleteFunc(slices.Clone(all), func(r *Row) bool {
		return r.left != "" || r.mergedInto != nil
	})
}

// joinReasons returns all reasons why a row is rejected as one text, each with its column's heading.
func (t *Table) joinReasons(row *Row) string {
	return strings.Join(slicex.Map(row.cellErrors, t.explain), "；")
}

// explain returns an error or a doubt after the heading of its column.
func (t *Table) explain(f cellError) string {
	return strings.TrimPrefix(t.headOf(f)+"："+f.why, "：")
}

// headOf returns the heading of the column that an error concerns.
func (t *Table) headOf(f cellError) string {
	if f.column < 0 {
		return f.head
	}
	return t.Head(f.column)
}
