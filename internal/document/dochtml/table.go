package dochtml

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"gongzhi/internal/document/docx"
)

// wideTable is the number of columns from which a table scrolls on a phone.
const wideTable = 4

// writeTable writes a Word table as HTML. room is the available width in twips.
func (w *writer) writeTable(t *docx.Node, room int) {
	if t.Find("w:tr") == nil {
		return
	}

	props := t.Child("w:tblPr")
	grid := docx.Columns(t)
	width := 0
	for _, c := range grid {
		width += c
	}

	css := "width:" + cssPercentage(cmp.Or(width, room), room) + ";margin-left:" +
		cmp.Or(
			map[string]string{
				"center": cssPercentage(room-width, 2*room),
				"right":  cssPercentage(room-width, room),
			}[alignment(props)],
			pt(props.Child("w:tblInd").Int("w:w")),
		)

	w.write(`<table class="`, w.addStyle(css))
	if len(grid) >= wideTable && borderStyle(props.Child("w:tblBorders", "w:insideV")) != "none" {
		w.write(" wide")
	}
	w.write(`"><colgroup>`)
	for _, c := range grid {
		w.write(`<col class="`, w.addStyle("width:"+cssPercentage(c, width)), `">`)
	}

	w.write("</colgroup>")
	// Rows are buffered until all rows that are merged with them have been read.
	var held []*docx.Node
	first := true
	for row := range docx.Rows(t) {
		if len(held) > 0 && !slices.ContainsFunc(row.Kids, docx.IsMergedWithAbove) &&
			!(first && docx.IsHeaderRow(held[0]) && docx.IsHeaderRow(row)) {
			w.writeRows(props, grid, held, first, false)
			if w.err != nil {
				return
			}
			held, first = held[:0], false
		}
		held = append(held, row)
	}

	w.writeRows(props, grid, held, first, true)
	w.write("</table>")
}

// HasFootTable reports whether a template has a table at the bottom of a page. A filled file is streamed, so it cannot
// be asked in advance.
func HasFootTable(template *docx.File) bool {
	return slices.ContainsFunc(template.Sections, func(s docx.Section) bool {
		return slices.ContainsFunc(s.Body.Kids, isFootTable)
	})
}

// isFootTable reports whether n is a table that stands at the bottom of a page's text area, as the 版记 of an
// official document does.
func isFootTable(n *docx.Node) bool {
	place := n.Child("w:tblPr", "w:tblpPr")
	return place.Attr("w:tblpYSpec") == "bottom" && cmp.Or(place.Attr("w:vertAnchor"), "margin") == "margin"
}

// writeFootTable writes such a table at the end of its section, and extends the section to the end of its last page. A
// browser without calc-size prints the table directly after the text.
func (w *writer) writeFootTable(t *docx.Node) {
	p := w.page
	height := w.estimateHeight(t.Clone())
	place := w.addRule(fmt.Sprintf(
		".doc .&{position:absolute;left:0;right:0;bottom:0}@media screen{.doc .&{left:%s;right:%s;bottom:%s}}"+
			"@media print{.doc section:has(>.&){display:flow-root;height:calc-size(auto,round(up,size,%s) - 2pt)}}",
		pt(p.Left),
		pt(p.Right),
		pt(p.Bottom),
		pt(p.TextHeight()),
	))
	w.write(`<div class="`, w.addStyle("break-inside:avoid;height:"+pt(height)), `"></div><div class="foot `,
		place, `">`)
	w.writeTable(t, p.TextWidth())
	w.write("</div>")
}

func cssPercentage(part, whole int) string {
	return strconv.FormatFloat(100*float64(part)/float64(max(1, whole)), 'f', 3, 64) + "%"
}

// cellsOf returns the cells of a row, and the grid column in which each begins.
func cellsOf(row *docx.Node) (columns []int, cells []*docx.Node) {
	at := max(0, row.Child("w:trPr", "w:gridBefore").Int("w:val"))
	for _, cell := range row.Kids {
		if cell.Name == "w:tc" {
			columns = append(columns, at)
			cells = append(cells, cell)
			at = at + docx.Span(cell)
		}
	}
	return columns, cells
}

// writeRows writes a group of adjacent rows. table is the w:tblPr; first and last say whether the rows begin
// and end the table.
func (w *writer) writeRows(table *docx.Node, grid []int, rows []*docx.Node, first, last bool) {
	element := "td"
	if first && docx.IsHeaderRow(rows[0]) {
		element = "th"
		w.write("<thead>")
		defer w.write("</thead>")
	}
	for i, row := range rows {
		props := row.Child("w:trPr")
		w.write(
			`<tr class="`,
			w.cachedClass(classKey{props: props, table: table, variant: -1}, func() string { return rowStyle(props) }),
			`">`,
		)

		columns, cells := cellsOf(row)
		if len(columns) > 0 && columns[0] > 0 {
			w.write(`<td colspan="`, strconv.Itoa(columns[0]), `"></td>`)
		}

		for j, width := range docx.CellWidths(row, grid) {
			if i > 0 && docx.IsMergedWithAbove(cells[j]) {
				continue
			}
			down, across := 1+countLeadingMergedRows(rows[i+1:], columns[j]), docx.Span(cells[j])
			edges := [4]bool{first && i == 0, j == len(cells)-1, last && i+down == len(rows), j == 0}
			w.write("<", element, ` class="`, w.cellClass(table, cells[j].Child("w:tcPr"), edges), `"`)
			if down > 1 || across > 1 {
				w.write(` rowspan="`, strconv.Itoa(down), `" colspan="`, strconv.Itoa(across), `"`)
			}
			w.write(">")
			w.writeCell(cells[j], props.Child("w:trHeight"), width, down)
			w.write("</", element, ">")
		}

		w.write("</tr>")
	}
}

// writeCell writes the content of a cell. width is in twips, and rows is the number of rows that the cell
// spans. If height (w:trHeight) is exact, a one-row cell is clipped as in Word, so that printed cards keep
// their places on the page.
func (w *writer) writeCell(cell, height *docx.Node, width, rows int) {
	if height.Attr("w:hRule") == "exact" && rows == 1 {
		w.write(`<div class="`, w.cachedClass(classKey{props: height}, func() string {
			return "overflow:hidden;overflow:clip;max-height:" + pt(height.Int("w:val")-20)
		}), `">`)
		defer w.write("</div>")
	}
	w.writeBlocks(cell, width)
}

func countLeadingMergedRows(rows []*docx.Node, column int) (n int) {
	for _, row := range rows {
		columns, cells := cellsOf(row)
		if i := slices.Index(columns, column); i < 0 || !docx.IsMergedWithAbove(cells[i]) {
			break
		}
		n++
	}
	return n
}

func rowStyle(props *docx.Node) string {
	css := "height:" + pt(props.Child("w:trHeight").Int("w:val"))
	if props.On("w:cantSplit") || props.Child("w:trHeight").Attr("w:hRule") == "exact" {
		css += ";break-inside:avoid"
	}
	return css
}

// cellClass returns the CSS class for a table's and a cell's properties. edges marks the outer sides: top,
// right, bottom, left.
func (w *writer) cellClass(table, cell *docx.Node, edges [4]bool) string {
	key := classKey{props: cell, table: table}
	for i, outer := range edges {
		if outer {
			key.variant |= 1 << i
		}
	}
	return w.cachedClass(key, func() string {
		css := "vertical-align:" +
			cmp.Or(map[string]string{"center": "middle", "bottom": "bottom"}[cell.Val("w:vAlign")], "top")
		for i, name := range sides {
			line := table.Child("w:tblBorders", []string{"w:insideH", "w:insideV"}[i%2])
			if edges[i] {
				line = findSide(table.Child("w:tblBorders"), name)
			}
			padding := cmp.Or(findSide(cell.Child("w:tcMar"), name), findSide(table.Child("w:tblCellMar"), name))
			css += fmt.Sprintf(";border-%s:%s;padding-%s:%s", name,
				borderStyle(cmp.Or(findSide(cell.Child("w:tcBorders"), name), line)), name, pt(padding.Int("w:w")))
		}
		if direction := cell.Val("w:textDirection"); direction == "tbRl" || direction == "tbRlV" {
			css += ";writing-mode:vertical-rl"
		}
		return css + shadingStyle(cell)
	})
}
