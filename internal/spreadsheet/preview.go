package spreadsheet

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"gongzhi/internal/slicex"
)

// Grid is the file as the user sees and edits it before the import. Each change is sent back as an answer,
// under an ID of the Grid.
type Grid struct {
	Meanings   []string    `json:"meanings" doc:"the meanings as which a column can be imported"`
	ResultHead string      `json:"result_head" doc:"the heading of the column with each row's result"`
	Sheets     []GridSheet `json:"sheets"`
}

// GridSheet is one table of the file.
type GridSheet struct {
	ID      string       `json:"id" doc:"the id of the question about the table; the answer none leaves the table out"`
	Name    string       `json:"name"`
	Title   string       `json:"title,omitempty" doc:"the text that stands above the headings"`
	Total   int          `json:"total" doc:"the number of the table's rows; a large table lists the first ones and those with marks"`
	Unread  bool         `json:"unread,omitempty" doc:"whether other tables of the file were read, but no row of this one"`
	Columns []GridColumn `json:"columns"`
	Rows    []GridRow    `json:"rows"`
}

// GridColumn is a column of the file, or an empty one in which a value that the file lacks can be entered.
type GridColumn struct {
	ID      string `json:"id,omitempty" doc:"the id of the question about the column; the answer is one of the meanings, or none, and is remembered; absent: the file has no such column"`
	Key     string `json:"key" doc:"a row's id, a colon and this key are the ID under which a corrected cell is sent"`
	Head    string `json:"head"`
	Meaning string `json:"meaning" doc:"the meaning of the column: one of the meanings, or none"`
}

// GridRow is a row of the file with what becomes of it.
type GridRow struct {
	ID        string     `json:"id" doc:"the id of the question about the row; the answer none leaves the row out; an unchanged row keeps its id in a changed file"`
	Row       int        `json:"row" doc:"the number of the row, as the spreadsheet numbers it"`
	Cells     []string   `json:"cells" doc:"the texts of the cells; identity numbers are masked, and a very long text ends in …"`
	State     string     `json:"state" enum:"unread,left,good,doubt,bad" doc:"the state of the row. unread: a question about the columns is open; doubt does not prevent the import"`
	Result    []string   `json:"result,omitempty" doc:"the values that were derived from the row, or the reason why it is left out"`
	Marks     []GridMark `json:"marks,omitempty"`
	Questions []string   `json:"questions,omitempty" doc:"the IDs of the assumptions that concern this row"`
}

// GridMark is an error or a doubt in a row.
type GridMark struct {
	Column string `json:"column,omitempty" doc:"the key of the column; absent for the whole row"`
	Text   string `json:"text"`
}

// The states of a GridRow, from the least to the most urgent.
const (
	stateUnread = "unread"
	stateLeft   = "left"
	stateGood   = "good"
	stateDoubt  = "doubt"
	stateBad    = "bad"
)

// The size limits of a Grid, over all sheets. It has a limited number of rows from the top, as many again that have
// marks, and every edited row, because the console treats an edit as lost if its row is not listed.
const (
	gridRows   = 1000
	gridCells  = 20_000 // fewer rows are listed if they would have more cells
	unreadRows = 20     // the rows shown of a sheet that is not read
	gridText   = 1200   // bytes of a cell
)

// grid returns the file for the user to edit.
func (t *Table) grid() Grid {
	g := Grid{ResultHead: cmp.Or(t.spec.ResultHead, "导入结果"), Sheets: []GridSheet{}}
	g.Meanings = slicex.Map(t.spec.Columns, func(c Column) string { return c.Head })
	rows := map[*block][]*Row{}
	for _, row := range t.all {
		rows[row.block] = append(rows[row.block], row)
	}
	for _, b := range t.blocks {
		g.Sheets = append(g.Sheets, t.gridSheet(b, rows[b]))
	}
	return g
}

// gridSheet returns a block for the Grid. rows are those that were made from its records, in their order.
func (t *Table) gridSheet(b *block, rows []*Row) GridSheet {
	s := GridSheet{
		ID:      b.sheetID(),
		Name:    Shorten(cmp.Or(b.label, b.sheet)),
		Title:   excerpt(strings.Join(b.titles(), " ")),
		Total:   len(b.records),
		Unread:  len(rows) == 0 && len(t.all) > 0,
		Columns: []GridColumn{},
		Rows:    []GridRow{},
	}

	shown := b.shownColumns()
	for _, at := range shown {
		id, _ := t.meaningIDs(b, at)
		s.Columns = append(s.Columns, GridColumn{
			ID:      id,
			Key:     columnName(at),
			Head:    excerpt(b.title(at)),
			Meaning: t.meaningOf(b, at),
		})
	}

	added := t.addedColumns(b, rows)
	for _, i := range added {
		s.Columns = append(s.Columns, GridColumn{Key: addedColumn + t.Head(i), Head: t.Head(i), Meaning: t.Head(i)})
	}
	most := max(min(gridRows, gridCells/max(len(shown), 1))/max(len(t.blocks)-len(t.unread), 1), 1)
	if slices.Contains(t.unread, b) {
		most = min(most, unreadRows)
	}

	for n, r := range b.records {
		count := 0
		for count < len(rows) && rows[count].line == r.line {
			count++
		}
		own := rows[:count]
		rows = rows[count:]
		noticeable := slices.ContainsFunc(own, func(row *Row) bool { return row.Rejected() || row.isDoubtful() })
		if !r.edited && ((n >= most && !noticeable) || len(s.Rows) >= 2*most) {
			continue
		}

		v := GridRow{ID: b.rowID(r.line), Row: r.number, State: stateUnread}
		v.Cells = slicex.Map(shown, func(at int) string { return gridCell(cellAt(r.cells, at).Text) })
		for _, i := range added {
			v.Cells = append(v.Cells, gridCell(t.answerOn(b, r.line, ":"+addedColumn+t.Head(i))))
		}

		if len(own) == 0 && len(t.all) > 0 {
			v.State, v.Result = stateLeft, []string{"未读取"}
		}
		for _, row := range own {
			t.describeRow(&v, row)
		}

		s.Rows = append(s.Rows, v)
	}

	return s
}

func gridCell(text string) string {
	if len(text) > gridText {
		text = strings.ToValidUTF8(text[:gridText], "") + "…"
	}
	return maskNumbers(text)
}

// shownColumns returns the block's columns of the sheet that have a heading or a value.
func (b *block) shownColumns() (shown []int) {
	for at := range b.width() {
		filled := func(r record) bool { return hasOwnValue(cellAt(r.cells, at)) }
		if b.owns(at) && (b.head(at) != nil || slices.ContainsFunc(b.records, filled)) {
			shown = append(shown, at)
		}
	}
	return shown
}

// meaningOf returns the heading of the Spec's column into which the sheet's column at is read, or NotImported.
func (t *Table) meaningOf(b *block, at int) string {
	for i, c := range t.spec.Columns {
		further := slices.ContainsFunc(b.further, func(columns map[int][]int) bool {
			return slices.Contains(columns[i], at)
		})
		if further || slices.Contains(b.columns[i], at) || (b.ticked[at] != "" && isRequiredWordColumn(c)) {
			return c.Head
		}
	}
	return NotImported
}

// sourceOf returns the sheet's column in which a column of the Spec is corrected, or -1. A part of an address is
// corrected in the whole.
func (t *Table) sourceOf(b *block, column int) int {
	if cells := b.columns[column]; len(cells) > 0 {
		return cells[0]
	}
	for i, c := range t.spec.Columns {
		if c.Fallback && c.Kind == t.spec.Columns[column].Kind && len(b.columns[i]) > 0 {
			return b.columns[i][0]
		}
	}
	return -1
}

// addedColumns returns the Spec's columns that the block lacks, and in which a row has an error or the user
// has entered a value.
func (t *Table) addedColumns(b *block, rows []*Row) []int {
	added := map[int]bool{}
	for _, row := range rows {
		if !row.Rejected() && !row.line.edited {
			continue
		}
		for i, c := range t.spec.Columns {
			if t.sourceOf(b, i) < 0 &&
				(row.IsCellRejected(i) || t.answerOn(b, row.line, ":"+addedColumn+c.Head) != "") {
				added[i] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(added))
}

// describeRow adds the outcome of row to v. One line of the file may have become several rows; v gets the
// most urgent state.
func (t *Table) describeRow(v *GridRow, row *Row) {
	state, marks := stateGood, row.doubts
	switch {
	case row.Rejected():
		state, marks = stateBad, row.cellErrors
	case row.left != "":
		state, marks = stateLeft, nil
		v.Result = append(v.Result, row.left)
	case row.mergedInto != nil:
		v.Result = append(v.Result, "并入"+rowPosition("", row.mergedInto.Number))
	case row.Result != nil:
		v.Result = append(v.Result, row.Result...)
	default:
		v.Result = append(v.Result, t.derivedValues(row, v.State != stateUnread)...)
	}

	if state == stateGood && len(marks) > 0 {
		state = stateDoubt
	}
	order := []string{stateUnread, stateLeft, stateGood, stateDoubt, stateBad}
	if slices.Index(order, state) > slices.Index(order, v.State) {
		v.State = state
	}

	for _, f := range marks {
		mark := GridMark{Column: t.gridKey(row.block, f), Text: maskNumbers(t.explain(f))}
		if !slices.Contains(v.Marks, mark) {
			v.Marks = append(v.Marks, mark)
		}
	}

	for _, id := range row.questions {
		if !slices.Contains(v.Questions, id) {
			v.Questions = append(v.Questions, id)
		}
	}
}

// gridKey returns the key of the Grid's column that an error or doubt concerns, or "".
func (t *Table) gridKey(b *block, f cellError) string {
	if f.column < 0 {
		if i := slices.IndexFunc(b.unused, func(at int) bool { return b.title(at) == f.head }); i >= 0 {
			return columnName(b.unused[i])
		}
		return ""
	}
	if at := t.sourceOf(b, f.column); at >= 0 {
		return columnName(at)
	}
	return addedColumn + t.Head(f.column)
}

// derivedValues returns, each after its heading, the values of a row that do not stand in the file as they
// are: a building from the sheet's name, an amount in yuan. For a further row of the same line it returns
// whom and what that adds.
func (t *Table) derivedValues(row *Row, further bool) (texts []string) {
	for i, c := range t.spec.Columns {
		cell, written := row.Cell(i), ""
		if cells := row.block.columns[i]; len(cells) > 0 {
			written = cellAt(row.line.cells, cells[0]).Text
		}
		converted := c.Kind == Word || c.Kind == Money || written == "" || (further && i == t.spec.Subject)
		isUsual := cell.Text == "" || cell.Text == c.Assume
		if !isUsual && cell.Text != written && converted && (!further || written != "") {
			texts = append(texts, c.Head+" "+c.display(cell))
		}
	}
	return texts
}
