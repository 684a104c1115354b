package spreadsheet

import (
	"errors"
	"io"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"gongzhi/internal/slicex"
)

const (
	maxOpenElements = 128   // the depth of HTML, where end tags are often left out
	maxRowSpan      = 65534 // as in the HTML standard
)

// element is an open HTML element with what it inherits.
type element struct {
	tag     string
	struck  bool
	hidden  bool
	ignored bool // its text is not part of the table: scripts, comments, readings of characters
	inCell  bool // it is a table within a cell, or in one, and is read as the text of that cell

	table, group, row int // depths of the elements that take the next row group, row and cell
}

// htmlReader lays out a web page as a spreadsheet does: tables one below the other, and each paragraph
// between them in a row.
type htmlReader struct {
	grid     grid
	classes  map[string]appearance
	inline   map[string]appearance // by style attribute: most cells repeat a few
	formats  map[string]style
	from1904 bool
	open     []element
	at       place
	inRow    bool
	next     int   // first column after the current cell
	covered  []int // by column: the last row that a cell above reaches
	cell     htmlCell
	ends     []int // the last row of each table
	frames   bool  // the page has a frame element
}

// readHTML reads the tables of a web page, which many programs export under the name .xls. It refuses a
// page without a table.
func readHTML(content []byte, spec Spec) ([]sheet, error) {
	text, ok := decodeMarkup(content)
	if !ok {
		return nil, spec.errUnknownEncoding()
	}

	h := &htmlReader{
		grid:     grid{spec: spec, used: &usage{}},
		classes:  map[string]appearance{},
		inline:   map[string]appearance{},
		formats:  map[string]style{},
		covered:  make([]int, spec.Limits.Columns),
		open:     []element{{}},
		from1904: strings.Contains(text, "<x:Date1904"),
	}
	if err := h.read(text); err != nil {
		return nil, err
	}
	if h.frames && len(h.ends) == 0 {
		return nil, spec.errUnsupported(
			"该文件仅为网页框架，内容位于同目录的同名文件夹（.files 或 _files）中，须在存有该文件夹的电脑上打开",
		)
	}

	if len(h.ends) == 0 {
		return nil, spec.refuse("format", "该文件为网页且不含表格，可能是导出时登录已过期，请重新导出")
	}
	rows, err := h.grid.finish()
	if err != nil {
		return nil, err
	}

	return splitTables(rows, h.ends, spec.knownHeadings()), nil
}

// read parses the page into h.grid. It refuses a page that ends inside a table, or has an oversized element.
func (h *htmlReader) read(text string) error {
	z := html.NewTokenizer(strings.NewReader(text))
	z.SetMaxBuf(maxElement)
	for {
		var err error
		switch kind := z.Next(); kind {
		case html.ErrorToken:
			if !errors.Is(z.Err(), io.EOF) {
				return errSize
			}
			if h.top().table > 0 {
				return h.grid.spec.refuse("unreadable", "该文件为网页格式的表格，内容不完整，请重新下载或导出")
			}
			return h.endCell()
		case html.TextToken:
			h.addText(z.Text())
		case html.StartTagToken, html.SelfClosingTagToken:
			t := z.Token()
			err = h.startTag(t)
			if err == nil && kind == html.SelfClosingTagToken && t.Data != "td" && t.Data != "th" && t.Data != "tr" {
				err = h.endTag(t.Data)
			}
		case html.EndTagToken:
			name, _ := z.TagName()
			err = h.endTag(string(name))
		case html.CommentToken, html.DoctypeToken:
		}
		if err != nil {
			return err
		}
	}
}

// top returns the innermost open element.
func (h *htmlReader) top() *element { return &h.open[len(h.open)-1] }

// innermostDepth returns the index in h.open of the innermost element with the tag, or 0. It does not look outside
// the current table.
func (h *htmlReader) innermostDepth(tag string) int {
	for i := len(h.open) - 1; i >= h.top().table; i-- {
		if h.open[i].tag == tag {
			return i
		}
	}
	return 0
}

var (
	voidTags = []string{
		"area", "base", "br", "col", "embed", "frame", "hr", "img", "input", "link", "meta", "param", "source", "wbr",
	}
	blockTags = []string{
		"br", "p", "div", "li", "caption", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "table", "tr", "td", "th",
	}
	ignoredTags = []string{
		"script", "style", "title", "xml", "noframes", "noscript", "iframe", "template", "select", "button", "rt", "rp",
	}
)

func (h *htmlReader) startTag(t html.Token) error {
	// A row or a cell ends the one before it.
	switch t.Data {
	case "thead", "tbody", "tfoot":
		h.closeAbove(h.top().table)
	case "tr":
		h.closeAbove(h.top().group)
	case "td", "th":
		h.closeAbove(h.top().row)
	case "p", "li":
		if h.top().tag == t.Data {
			h.closeAbove(len(h.open) - 2)
		}
	case "frame":
		h.frames = true
	}

	e, look := h.newElement(t)
	if !slices.Contains(voidTags, t.Data) {
		h.open = append(h.open, e)
		if len(h.open) > maxOpenElements {
			return errShape
		}
	}

	switch {
	case e.ignored:
		return nil
	case e.inCell:
		return h.lineBreak(t.Data)
	case t.Data == "table":
		return h.endRow()
	case t.Data == "tr":
		err := h.endRow()
		h.startRow(e.hidden)
		return err
	case t.Data == "td" || t.Data == "th":
		return h.startCell(t, look)
	}

	return h.lineBreak(t.Data)
}

// newElement returns the element that a start tag opens, with the state inherited from its parent, and
// its CSS appearance.
func (h *htmlReader) newElement(t html.Token) (element, appearance) {
	e := *h.top()
	e.tag = t.Data
	switch e.tag {
	case "table":
		e.table = len(h.open)
		e.group = len(h.open)
		e.row = len(h.open)
	case "thead", "tbody", "tfoot":
		e.group, e.row = len(h.open), len(h.open)
	case "tr":
		e.row = len(h.open)
	}

	var look appearance
	for class := range strings.FieldsSeq(htmlAttribute(t, "class")) {
		look = look.overriddenBy(h.classes[class])
		e.ignored = e.ignored || strings.HasPrefix(class, "msocom") // Excel's comments and their marks
	}

	if own := htmlAttribute(t, "style"); own != "" {
		if _, known := h.inline[own]; !known {
			h.inline[own] = parseAppearance(own)
		}
		look = look.overriddenBy(h.inline[own])
	}

	switch {
	case look.decoration == "line-through", t.Data == "s", t.Data == "del", t.Data == "strike":
		e.struck = true
	case look.decoration == "none" && t.Data == "font": // Excel's run of rich text
		e.struck = false
	}

	e.hidden = e.hidden || look.hidden || hasAttribute(t, "hidden")
	e.ignored = e.ignored || slices.Contains(ignoredTags, t.Data)
	// A table in the first filled cell of a row only serves the layout of the page.
	if _, filled := h.grid.index[h.at.row]; t.Data == "table" && h.cell.open && filled {
		e.inCell = true
	}

	return e, look
}

// closeAbove closes the open elements that are nested deeper than depth.
func (h *htmlReader) closeAbove(depth int) {
	if depth >= 0 && depth < len(h.open) {
		h.open = h.open[:depth+1]
	}
}

func (h *htmlReader) endTag(tag string) error {
	depth, table := h.innermostDepth(tag), h.top().table
	switch {
	case (tag == "body" || tag == "html") && table > 0:
		// the file is complete, though the end tag of the table is missing
		h.open, h.ends = h.open[:1], append(h.ends, h.at.row)
		return h.endRow()
	case depth == 0:
		return nil
	}

	e := h.open[depth]
	h.closeAbove(depth - 1)
	switch {
	case e.ignored:
		return nil
	case e.inCell:
		return h.lineBreak(tag)
	case tag == "table":
		h.ends = append(h.ends, h.at.row)
		h.endRowSpans()
		return h.endRow()
	case tag == "tr":
		return h.endRow()
	case tag == "td" || tag == "th":
		return h.endCell()
	}

	return h.lineBreak(tag)
}

// endRowSpans cuts the rowspans of the table that has just ended at its last row, so that they do not reach
// into the next table.
func (h *htmlReader) endRowSpans() {
	if slices.ContainsFunc(h.covered, func(last int) bool { return last > h.at.row }) {
		for i := len(h.grid.merged) - 1; i >= 0 &&
			(len(h.ends) < 2 || h.grid.merged[i].top > h.ends[len(h.ends)-2]); i-- {
			h.grid.merged[i].bottom = min(h.grid.merged[i].bottom, h.at.row)
		}
		clear(h.covered)
	}
}

// lineBreak handles a block tag: it adds a line break to the open cell, or else stores the paragraph. It
// ignores other tags.
func (h *htmlReader) lineBreak(tag string) error {
	if !slices.Contains(blockTags, tag) {
		return nil
	}
	if !h.cell.open {
		return h.endCell()
	}
	h.cell.whole, h.cell.rest = appendSpace(h.cell.whole, '\n'), appendSpace(h.cell.rest, '\n')
	return nil
}

func (h *htmlReader) addText(text []byte) {
	e := h.top()
	if e.tag == "style" {
		readClasses(h.classes, string(text))
	}
	if e.ignored || (h.inRow && !h.cell.open) {
		return
	}
	h.cell.whole = appendCollapsed(h.cell.whole, text)
	if !e.struck {
		h.cell.rest = appendCollapsed(h.cell.rest, text)
	}
}

// appendCollapsed appends text with one space for each run of white space, as a browser shows it.
func appendCollapsed(to, text []byte) []byte {
	for _, b := range text {
		if b == ' ' || b == '\t' || b == '\n' || b == '\r' {
			to = appendSpace(to, ' ')
		} else {
			to = append(to, b)
		}
	}
	return to
}

// appendSpace appends space, which is ' ' or '\n'. If to already ends in one of them, only one is kept,
// and '\n' prevails.
func appendSpace(to []byte, space byte) []byte {
	if last := len(to) - 1; last >= 0 && (to[last] == ' ' || to[last] == '\n') {
		to[last] = min(to[last], space)
		return to
	}
	return append(to, space)
}

func htmlAttribute(t html.Token, name string) string {
	return slicex.First(t.Attr, func(a html.Attribute) bool { return a.Key == name }).Val
}

func hasAttribute(t html.Token, name string) bool {
	return slices.ContainsFunc(t.Attr, func(a html.Attribute) bool { return a.Key == name })
}
