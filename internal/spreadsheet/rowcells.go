package spreadsheet

import "slices"

// A row stores only the cells that differ from its line in the file. A Spec has many more columns than most files, so a
// cell for each of them would be the largest part of the memory that a large file needs.

// Cell returns the row's cell in a column of the Spec.
func (r *Row) Cell(column int) Cell {
	if c := r.findCell(column); c != nil {
		return *c
	}
	return Cell{}
}

// findCell returns where the row's cell in a column is kept, or nil if it has none. Other rows may share it.
func (r *Row) findCell(column int) *Cell {
	for i := range r.changed {
		if r.changed[i].at == column {
			return &r.changed[i].Cell
		}
	}

	if r.block == nil {
		return nil
	}

	switch source := &r.block.sources[column]; {
	case source.at < 0:
		return &source.Cell
	case source.at < len(r.line.cells):
		return &r.line.cells[source.at]
	}

	return nil
}

// SetCell replaces the row's cell in a column of the Spec.
func (r *Row) SetCell(column int, c Cell) {
	if c != r.Cell(column) {
		r.changed = slices.DeleteFunc(r.changed, func(old placedCell) bool { return old.at == column })
		r.changed = append(r.changed, placedCell{c, column})
	}
}

// SetText replaces the text of a cell, and keeps what else is known of it.
func (r *Row) SetText(column int, text string) {
	c := r.Cell(column)
	if c.Text != text {
		c.Text = text
		r.SetCell(column, c)
	}
}

// setCells replaces all cells of the row, and returns it.
func (r *Row) setCells(cells []Cell) *Row {
	for column, c := range cells {
		r.SetCell(column, c)
	}
	return r
}

// findSources sets b.sources for a Spec of so many columns. It must be called once, before the block has rows.
func (b *block) findSources(columns int) {
	for i := range columns {
		source := placedCell{Cell{Text: b.fixed[i], Joined: b.fixed[i] != ""}, -1}
		if len(b.columns[i]) > 0 {
			source.at = b.columns[i][0]
		}
		b.sources = append(b.sources, source)
	}
}

// filledColumns returns the columns of the Spec in which a row may have a cell. A step over all cells need not
// visit the others.
func (t *Table) filledColumns() (columns []int) {
	filled := make([]bool, len(t.spec.Columns))
	var last *block
	for _, row := range t.Rows {
		for _, c := range row.changed {
			filled[c.at] = true
		}
		if row.block == nil || row.block == last {
			continue
		}
		last = row.block
		for i, source := range last.sources {
			filled[i] = filled[i] || source.at >= 0 || source.Text != ""
		}
	}

	for i := range filled {
		if filled[i] {
			columns = append(columns, i)
		}
	}

	return columns
}
