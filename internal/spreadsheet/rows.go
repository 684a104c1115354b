package spreadsheet

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file turns the data lines of each block, which is one table within a sheet, into the Rows that an importer
// gets.

// readBlocks reads the rows of all blocks, and notes how many each had if there are several.
func (f *finder) readBlocks(all []*block) {
	var counts []string
	for _, b := range all {
		before := len(f.all)
		f.findMoneyUnits(b)
		f.readBlock(b)
		counts = append(counts, fmt.Sprintf("“%s” %d 行", Shorten(b.label), len(f.all)-before))
	}
	switch {
	case slices.ContainsFunc(all, func(b *block) bool { return b.foreign != nil }):
		f.Note("", 0, "已读取左右并排的各栏：%s", strings.Join(counts, "、"))
	case len(all) > 1 && all[0].label != "":
		f.Note("", 0, "已读取 %d 张工作表：%s", len(all), strings.Join(counts, "、"))
	}
}

// readBlock appends block's non-empty records to f.all as rows, and its totals to f.totals. It asks about
// struck-through text and remarks.
func (f *finder) readBlock(block *block) {
	f.noteLayout(block)
	block.findSources(len(f.spec.Columns))
	erase := f.askEraseStruck(block)
	first := len(f.all)
	hidden := 0

	empty := 0
	titles := append([]string{block.sheet}, block.titles()...)
	f.all = slices.Grow(f.all, len(block.records))
	for n, r := range block.records {
		row := &Row{Sheet: block.label, Number: r.number, Titles: titles, block: block, line: r.line}
		if r.section != nil {
			row.Titles = append([]string{r.section.title}, titles...)
		}
		if !f.fillRow(row, r) {
			empty++
			continue
		}

		if r.hidden {
			hidden++
		}
		f.all = append(f.all, row)
		if r.removed {
			row.LeaveOut("已在预览中取消勾选")
			continue
		}

		f.restoreSubject(row)
		further := f.furtherRows(row)
		f.all = append(f.all, further...)
		if erase && block.hasStruckText(r) {
			f.eraseStruckText(
				row,
				f.recordCells(block, r, true),
				n+1 < len(block.records) &&
					f.Continues(new(Row).setCells(f.recordCells(block, block.records[n+1], false))),
			)
		}

		f.compareImplied(block, r, row)
		if text := f.mentions[removeSpaces(row.Cell(f.spec.Subject).Text)]; text != "" {
			f.askMention(text, row)
		}

		for _, row := range append(further, row) {
			for _, m := range block.remarks {
				m.apply(f.Table, block, r, row)
			}
			if r.hidden {
				f.markHidden(row)
			}
		}
	}

	for _, text := range block.footnotes {
		f.askFootnote(text, f.all[first:])
	}
	for _, l := range block.totals {
		f.totals = append(f.totals, f.recordCells(block, record{line: l}, false))
	}

	if empty > 0 {
		f.Note(block.label, 0, "有 %d 行的待导入列均为空，未读取", empty)
	}
	if hidden > 0 {
		f.Note(block.label, 0, "文件中有 %d 行隐藏行，已一并读取", hidden)
	}

	f.compareHeadcount(block, len(f.all)-first)
}

// markHidden marks a row that is hidden in the file, and leaves it out if the user says so.
func (f *finder) markHidden(row *Row) {
	v := f.decide(Question{
		About:   "hidden\n" + row.Sheet,
		Default: keep,
		Choices: f.rowChoices("照常列入"),
		Text:    "请选择文件中隐藏行的处理方式。",
	})
	f.applyVerdict(row, v, cellError{column: -1, why: "在文件中为隐藏行"})
}

var headcount = regexp.MustCompile(`([0-9]+)人`)

// compareHeadcount adds a note if the only total of a list of people states another number than that of its rows.
func (f *finder) compareHeadcount(b *block, rows int) {
	if !f.spec.Everyone || len(f.blocks) > 1 || len(b.totals) != 1 {
		return
	}
	if m := headcount.FindStringSubmatch(lineText(*b.totals[0])); m != nil && m[1] != strconv.Itoa(rows) {
		f.Note(b.label, 0, "文件中的合计为 %s 人，实际读取 %d 人，请核对", m[1], rows)
	}
}

// furtherRows returns a row for each further person who stands beside the one of row. It has their own name and number,
// and of the other values those that say where they live or work, and what they are listed as.
func (f *finder) furtherRows(row *Row) (rows []*Row) {
	for _, own := range row.block.further {
		name := cellAt(row.line.cells, own[f.spec.Subject][0])
		if !hasOwnValue(name) || name.Struck || IsPlaceholder(name.Text) {
			continue
		}

		b := row.block
		next := &Row{Sheet: row.Sheet, Number: row.Number, Titles: row.Titles, block: b, line: row.line}
		cells := make([]Cell, len(f.spec.Columns))
		for i, c := range f.spec.Columns {
			switch {
			case own[i] != nil:
				cells[i] = cellAt(row.line.cells, own[i][0])
			case b.headed && c.Heads != nil:
				cells[i].Text = b.headingOfNames(own[f.spec.Subject][0])
			case b.headed && f.describesAllPeople(b, i), !b.headed && (c.Kind == Text || isRequiredWordColumn(c)):
				cells[i] = row.Cell(i)
			}
		}

		rows = append(rows, next.setCells(cells))
	}
	return rows
}

// hasOwnValue reports whether a cell is filled, and not merely by a merged range or a section title.
func hasOwnValue(c Cell) bool { return c != Cell{} && !c.Joined }

// noteLayout adds notes on the rows and columns of a block that were skipped or reinterpreted, and updates Table.Has
// and Table.Unused.
func (f *finder) noteLayout(b *block) {
	if len(b.above) > 0 {
		f.Note(b.label, b.headRow(), "本行为表头，上方 %d 行未读取", len(b.above))
	}

	for i, c := range f.spec.Columns {
		f.Has[i] = f.Has[i] || b.hasColumn(i)
		if b.columns[i] == nil && b.fixed[i] != "" && len(b.sections) == 0 && c.Meaning(bareTitle(b.sheet)) != "" {
			f.Note(b.label, 0, "无“%s”列，已按工作表名称识别为“%s”", c.Head, b.fixed[i])
		}
		if cells := b.columns[i]; len(cells) > 1 && c.Kind == Name {
			f.Note(b.label, 0, "“%s”列中的人员已一并按“%s”读取", b.title(cells[1]), c.Head)
		}
	}

	for _, n := range b.skipped {
		f.Note(b.label, n.Row, "%s", n.Text)
	}

	for _, at := range b.unused {
		switch {
		case b.head(at) == nil && b.sample(at) != "":
			f.Note(b.label, 0, "%s 列无标题，未读取", columnName(at))
		case b.head(at) != nil && !slices.Contains(f.Unused, b.title(at)):
			f.Unused = append(f.Unused, b.title(at))
		}
	}
}

// noFurtherEntry is what a column of further entries says where there is none.
var noFurtherEntry = regexp.MustCompile(`^(单独所有|否|无共有人)$`)

// recordCells returns a record's cells, one for each column of the Spec. It joins sheet columns that share a Spec
// column, fills empty cells by impliedValue, and converts money to yuan. With erase it omits struck-through text.
func (f *finder) recordCells(b *block, r record, erase bool) []Cell {
	cells := make([]Cell, len(f.spec.Columns))
	for i := range cells {
		cells[i] = f.recordCell(b, r, i, erase)
	}
	return cells
}

// recordCell returns the one of recordCells that is in column i of the Spec.
func (f *finder) recordCell(b *block, r record, i int, erase bool) (cell Cell) {
	for n, at := range b.columns[i] {
		c := cellAt(r.cells, at)
		if erase && c.Struck {
			c = Cell{Text: strings.Trim(trimValue(r.rest[at]), ";；、,，/")}
		}
		switch {
		case c.Across && b.isColumnRead(at-1): // a merged cell is the value of its first column only
		case n == 0:
			cell = c
		case c.Text != "" && !IsPlaceholder(c.Text) && !noFurtherEntry.MatchString(c.Text) && c.Text != cell.Text:
			cell.Text = strings.TrimPrefix(cell.Text+entrySeparator+c.Text, entrySeparator)
			cell.Fault = cell.Fault || c.Fault
			cell.Number = cell.Number && f.spec.Columns[i].Kind != Phone // two phones are not one long number
		}
	}

	if b.ticked != nil && i == slices.IndexFunc(f.spec.Columns, isRequiredWordColumn) {
		cell.Text = b.tickedWords(r)
	}
	if b.columns[i] == nil && r.edited {
		cell.Text = cmp.Or(trimValue(f.answerOn(b, r.line, ":"+addedColumn+f.Head(i))), cell.Text)
	}
	if implied := b.impliedValue(r, i); implied != "" && (cell == (Cell{}) || b.topics[i][cell.Text]) {
		cell = Cell{Text: implied, Joined: true}
	}
	if f.spec.Columns[i].Kind == Money {
		cell = convertToYuan(cell, b.moneyUnitOf(r, i))
	}

	return cell
}

// fillRow gives a new row the cells of its record, and reports whether it has a value of its own.
func (f *finder) fillRow(row *Row, r record) (hasValue bool) {
	b := row.block
	hasOtherSources := r.edited || r.section != nil || b.ticked != nil
	for i := range b.sources {
		if b.sources[i].at < 0 && !hasOtherSources && f.spec.Columns[i].Kind != Money {
			continue // the block has the cell for all its rows
		}
		cell := f.recordCell(b, r, i, false)
		row.SetCell(i, cell)
		hasValue = hasValue || hasOwnValue(cell)
	}
	return hasValue
}

func (b *block) isColumnRead(at int) bool {
	return b.owns(at) && !slices.Contains(b.unused, at) && b.head(at).key() != reasonHead
}

// impliedValue returns the value that a record's section title, or else its whole block, implies for a
// column; "" if none.
func (b *block) impliedValue(r record, column int) string {
	if r.section != nil {
		return cmp.Or(r.section.values[column], b.fixed[column])
	}
	return b.fixed[column]
}

// compareImplied asks which value is right where a row contradicts its sheet's name or section title, such as 协助 on
// the sheet 负面清单, and writes the answer into the row.
func (f *finder) compareImplied(b *block, r record, row *Row) {
	for i := range f.spec.Columns {
		c := &f.spec.Columns[i]
		if !c.PerSheet || c.Kind != Word || row.left != "" {
			continue
		}

		implied, own := b.impliedValue(r, i), c.Meaning(row.Cell(i).Text)
		if implied == "" || own == "" || own == implied {
			continue
		}

		answer, answered := f.Ask(Question{
			Row:    row.Number,
			Column: c.Head,
			About:  "contradicts\n" + implied + "\n" + row.Cell(i).Text,
			Text: fmt.Sprintf("%s位于“%s”之下，但%s填写为“%s”。请选择此类行对应的类别。",
				row.At(), implied, c.Head, Shorten(row.Cell(i).Text)),
			Choices: []Choice{{Value: implied, Label: implied}, {Value: own, Label: own}},
		})
		if answered {
			row.SetText(i, answer)
		}
	}
}

func (b *block) hasStruckText(r record) bool {
	for at, c := range r.cells {
		if c.Struck && b.isColumnRead(at) {
			return true
		}
	}
	return false
}

// askEraseStruck asks about b's struck-through text, and reports whether to erase it: true unless b has none or
// the user keeps it.
func (f *finder) askEraseStruck(b *block) bool {
	first, count := 0, 0
	for _, r := range b.records {
		if b.hasStruckText(r) && !r.removed {
			first, count = cmp.Or(first, r.number), count+1
		}
	}

	if count == 0 {
		return false
	}

	answer, _ := f.Ask(Question{
		Row:     first,
		About:   "struck\n" + b.label,
		Text:    rowsPosition(b.label, first, count) + "含有带删除线的文字，请确认其是否有效。",
		Choices: []Choice{{Value: leaveOut, Label: "无效，视为已删除"}, {Value: keep, Label: "有效，照常读取"}},
	})
	return answer != keep
}

// eraseStruckText replaces row's cells with erased, the same cells without struck-through text. If that empties the
// Spec.Subject cell or the row, it leaves the row out instead, unless the row has its own Shared values and the next
// row does not continue it (continued).
func (f *finder) eraseStruckText(row *Row, erased []Cell, continued bool) {
	subject := f.spec.Subject
	gone := (erased[subject].Text == "" && row.Cell(subject).Text != "") || !slices.ContainsFunc(erased, hasOwnValue)
	ownsShared := false
	for i, c := range f.spec.Columns {
		ownsShared = ownsShared || (c.Shared && hasOwnValue(erased[i]))
	}
	if gone && (continued || !ownsShared) {
		row.LeaveOut("带有删除线")
		return
	}
	f.Note(row.Sheet, row.Number, "带删除线的文字未读取")
	row.setCells(erased)
}
