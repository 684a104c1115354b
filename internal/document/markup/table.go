package markup

import (
	"cmp"
	"strconv"
	"strings"

	"gongzhi/internal/document/docx"
)

// table is a table that is being read.
type table struct {
	node    *docx.Node
	columns []int
	options options
	row     string             // the lines of the row so far
	above   map[int]*docx.Node // the properties of the last cell that began in each column
}

// startTable opens c.table. words are the arguments of @table: the relative column widths, and options.
func (c *compiler) startTable(words string) {
	t := &table{above: map[int]*docx.Node{}}
	var named []string
	sum := 0
	for word := range strings.FieldsSeq(words) {
		if word[0] < '0' || word[0] > '9' {
			named = append(named, word)
			continue
		}
		t.columns = append(t.columns, c.parseNumber(word, 100))
		sum += t.columns[len(t.columns)-1]
	}

	t.options = c.parseOptions(strings.Join(named, " "), paragraphOptions+"borders height top imprint ")
	width, grid := c.pageLayout().TextWidth(), docx.New("w:tblGrid")
	for i := range t.columns {
		t.columns[i] = t.columns[i] * width / max(1, sum)
		grid.Add(docx.New("w:gridCol", "w:w", strconv.Itoa(t.columns[i])))
	}

	borders := docx.New("w:tblBorders")
	for _, side := range []string{"w:top", "w:left", "w:bottom", "w:right", "w:insideH", "w:insideV"} {
		borders.Add(docx.New(side, "w:val", cmp.Or(t.options["borders"], "single"), "w:sz", "4", "w:space", "0",
			"w:color", "000000"))
	}

	padding := []string{"w:w", "108", "w:type", "dxa"}
	t.node = docx.New("w:tbl").Add(
		docx.New("w:tblPr").Add(
			docx.New("w:tblW", "w:w", strconv.Itoa(width), "w:type", "dxa"),
			docx.Val("w:jc", "center"),
			borders,
			docx.New("w:tblLayout", "w:type", "fixed"),
			docx.New("w:tblCellMar").Add(docx.New("w:left", padding...), docx.New("w:right", padding...)),
		),
		grid,
	)
	if t.options.has("imprint") {
		t.node.Kids[0] = docx.Merge(t.node.Kids[0], imprintProps(c.pageLayout()))
	}

	c.table = t
}

// imprintProps returns the properties of the table that ends an official document (版记, GB/T 9704-2012, 7.4.1). It
// stands at the bottom of the last page's text area, between two lines of 0.35 mm. LibreOffice floats so wide a table
// only if it is anchored to the page.
func imprintProps(page docx.Page) *docx.Node {
	line := []string{"w:val", "single", "w:sz", "8", "w:space", "0", "w:color", "000000"}
	none := []string{"w:w", "0", "w:type", "dxa"}
	return docx.New("w:tblPr").Add(
		docx.New("w:tblpPr", "w:vertAnchor", "margin", "w:horzAnchor", "page", "w:tblpX", strconv.Itoa(page.Left),
			"w:tblpYSpec", "bottom"),
		docx.Val("w:tblOverlap", "never"),
		docx.New("w:tblCellMar").Add(docx.New("w:left", none...), docx.New("w:right", none...)),
		docx.New("w:tblBorders").Add(docx.New("w:top", line...), docx.New("w:bottom", line...)),
	)
}

func (c *compiler) endTable() {
	if c.table.row != "" {
		c.recordFirstError("the last row does not end with |")
	}
	c.body.Add(c.table.node)
	c.table = nil
}

// compileTableLine adds a source line to the current table row, and compiles the row when a line ends with |.
func (c *compiler) compileTableLine(line string) {
	t := c.table
	if t.row == "" && !strings.HasPrefix(line, "|") {
		c.recordFirstError("a row starts with |")
		return
	}
	t.row += line + "\n"
	if strings.HasSuffix(line, "|") && len(t.row) > len("|\n") {
		c.compileRow(strings.Split(t.row[1:len(t.row)-len("|\n")], "|"))
		t.row = ""
	}
}

func (c *compiler) compileRow(cells []string) {
	t := c.table
	row := options{"height": t.options["height"]}
	var nodes []*docx.Node
	column := 0
	for _, text := range cells {
		lines := strings.Split(strings.Trim(text, " \n"), "\n")
		var own options
		own, lines[0] = c.cutOptions(lines[0], paragraphOptions+"span top bottom header height exact split ")
		for _, name := range []string{"header", "height", "exact", "split"} {
			if own.has(name) {
				row[name] = own[name]
			}
		}

		span := max(1, c.parseNumber(own["span"], 1))
		if lines[0] == "^" && !own.has("span") {
			span = max(1, t.above[column].Child("w:gridSpan").Int("w:val"))
		}
		if column+span > len(t.columns) {
			c.recordFirstError("the row has more than %d columns", len(t.columns))
			return
		}

		defaults := t.options.withDefaults(options{"center": ""})
		if row.has("header") {
			defaults = options{"bold": "", "center": ""}.withDefaults(defaults)
		}
		nodes = append(nodes, c.compileCell(lines, own, defaults, column, span))
		column += span
	}

	if column < len(t.columns) {
		if len(cells) > 1 {
			c.recordFirstError("the row has %d of %d columns", column, len(t.columns))
		}
		for ; column < len(t.columns); column++ { // a row that holds only the start or the end of a block
			nodes = append(nodes, c.compileCell([]string{""}, nil, nil, column, 1))
		}
	}

	t.node.Add(docx.New("w:tr").Add(c.rowProps(row)).Add(nodes...))
}

func (c *compiler) rowProps(o options) *docx.Node {
	props := docx.New("w:trPr")
	if !o.has("split") {
		props.Add(docx.New("w:cantSplit"))
	}

	if o["height"] != "" {
		rule := "atLeast"
		if o.has("exact") {
			rule = "exact"
		}
		props.Add(
			docx.New("w:trHeight", "w:val", strconv.Itoa(c.parseNumber(o["height"], millimetre)), "w:hRule", rule),
		)
	}

	if o.has("header") {
		props.Add(docx.New("w:tblHeader"))
	}
	return props
}

// compileCell returns a cell of span columns with a paragraph for each line; the text ^ merges it with the cell above.
// own are the first line's options, of which later lines inherit only the alignment.
func (c *compiler) compileCell(lines []string, own, defaults options, column, span int) *docx.Node {
	t, width := c.table, 0
	for _, w := range t.columns[column : column+span] {
		width += w
	}

	align, first := "center", own.withDefaults(defaults)
	for _, side := range []string{"top", "bottom"} {
		if first.has(side) {
			align = side
		}
	}

	props := docx.New("w:tcPr").Add(
		docx.New("w:tcW", "w:w", strconv.Itoa(width), "w:type", "dxa"),
		docx.Val("w:gridSpan", strconv.Itoa(span)),
		docx.Val("w:vAlign", align),
	)

	if above := t.above[column]; lines[0] == "^" && above != nil {
		*above = *docx.Merge(above, docx.New("w:tcPr").Add(docx.Val("w:vMerge", "restart")))
		return docx.New("w:tc").Add(docx.Merge(props, docx.New("w:tcPr").Add(docx.New("w:vMerge"))), docx.New("w:p"))
	}
	t.above[column] = props
	cell := docx.New("w:tc").Add(props, c.formatParagraph(lines[0], first))

	for _, name := range []string{"left", "center", "right"} {
		if own.has(name) {
			defaults = options{name: ""}.withDefaults(defaults)
		}
	}

	for _, line := range lines[1:] {
		cell.Add(c.compileParagraph(line, defaults))
	}
	return cell
}
