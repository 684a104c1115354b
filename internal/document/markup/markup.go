// Package markup compiles the text of a built-in template to a Word file. The syntax is in docs/documents.md.
package markup

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"gongzhi/internal/document/docx"
)

// Compile converts the markup text of a built-in template to a Word file. Placeholders stay as they are written.
func Compile(source string) (*docx.File, error) {
	c := &compiler{page: options{}, body: docx.New("w:body")}
	for i, line := range strings.Split(source, "\n") {
		if line = strings.Trim(line, " \t\r"); line == "" || strings.HasPrefix(line, "//") {
			continue
		}
		c.compileLine(line)
		if c.err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, c.err)
		}
	}

	if c.table != nil {
		return nil, fmt.Errorf("a table lacks its @end")
	}
	file := &docx.File{Sections: []docx.Section{c.buildSection()}, Styles: c.buildStyles(), Fonts: fontTable()}
	return file, c.err
}

type compiler struct {
	page           options
	body           *docx.Node
	header, footer *docx.Node
	table          *table
	err            error
}

func (c *compiler) recordFirstError(format string, args ...any) {
	c.err = cmp.Or(c.err, fmt.Errorf(format, args...))
}

func (c *compiler) compileLine(line string) {
	word, rest, _ := strings.Cut(line, " ")
	switch {
	case c.table != nil && word == "@end":
		c.endTable()
	case c.table != nil:
		c.compileTableLine(line)
	case word == "@page":
		c.page = c.parseOptions(rest, " landscape official margin size line font numbers ")
	case word == "@header":
		c.header = docx.New("w:hdr").Add(c.compileParagraph(rest, options{"size": "9", "center": ""}))
	case word == "@footer":
		c.footer = docx.New("w:ftr").Add(c.compileParagraph(rest, options{"size": "10.5", "center": ""}))
	case word == "@pagebreak":
		c.body.Add(docx.PageBreak())
	case word == "@table":
		c.startTable(rest)
	case word == "#":
		c.body.Add(c.compileParagraph(rest, options{
			"center":  "",
			"font":    "小标宋",
			"size":    "22",
			"line":    "32",
			"after":   "10",
			"keep":    "",
			"outline": "0",
		}))
	case word == "##":
		c.body.Add(c.compileParagraph(rest, options{"font": "黑体", "before": "6", "keep": "", "outline": "1"}))
	case strings.HasPrefix(word, "@"):
		c.recordFirstError("unknown directive %s", word)
	default:
		c.body.Add(c.compileParagraph(line, nil))
	}
}

// options are the words in square brackets or after a directive, with their values.
type options map[string]string

func (o options) has(name string) bool { _, ok := o[name]; return ok }

// parseOptions parses words of the form name or name=value. known lists the allowed names between spaces.
func (c *compiler) parseOptions(words, known string) options {
	o := options{}
	for word := range strings.FieldsSeq(words) {
		name, value, _ := strings.Cut(word, "=")
		o[name] = value
		if !strings.Contains(known, " "+name+" ") {
			c.recordFirstError("unknown option %s", name)
		}
	}
	return o
}

// The units of options, in twips.
const (
	point      = 20
	millimetre = 1440 / 25.4
)

// parseNumber returns the decimal value times unit, rounded, or 0 if value is empty. Any other text
// fails the compilation.
func (c *compiler) parseNumber(value string, unit float64) int {
	n, err := strconv.ParseFloat(cmp.Or(value, "0"), 64)
	if err != nil {
		c.recordFirstError("%q is no number", value)
	}
	return int(n*unit + 0.5)
}

// pageLayout returns the page size and margins. Option official follows GB/T 9704-2012: 156 by 225 mm, 22 lines
// of 28 characters.
func (c *compiler) pageLayout() docx.Page {
	margin := c.parseNumber(cmp.Or(c.page["margin"], "25"), millimetre)
	p := docx.Page{Width: 11906, Height: 16838, Top: margin, Right: margin, Bottom: margin, Left: margin}
	if c.page.has("official") {
		p.Top = 2098
		p.Right = 1474
		p.Bottom = 1984
		p.Left = 1587
	}
	if c.page.has("landscape") {
		p.Width, p.Height = p.Height, p.Width
	}
	return p
}

// buildSection returns the document's section: its body, page layout, header and footer. The default footer
// is the page number.
func (c *compiler) buildSection() docx.Section {
	p, n := c.pageLayout(), strconv.Itoa
	size := docx.New("w:pgSz", "w:w", n(p.Width), "w:h", n(p.Height))
	if c.page.has("landscape") {
		size.Set("w:orient", "landscape")
	}

	s := docx.Section{
		Body: c.body,
		Props: docx.New("w:sectPr").Add(size, docx.New(
			"w:pgMar",
			"w:top",
			n(p.Top),
			"w:right",
			n(p.Right),
			"w:bottom",
			n(p.Bottom),
			"w:left",
			n(p.Left),
			"w:header",
			n(max(0, p.Top/2-160)),
			"w:footer",
			n(max(0, p.Bottom/2-160)),
			"w:gutter",
			"0",
		)),
	}

	if c.page["numbers"] == "official" {
		c.addOfficialPageNumbers(&s)
	} else if c.footer == nil && c.page["numbers"] != "off" {
		c.compileLine("@footer 第 %PAGE% 页")
	}

	for _, root := range []*docx.Node{c.header, c.footer} {
		if root != nil {
			s.Margins = append(s.Margins, docx.Margin{Pages: docx.OtherPages, Root: root})
		}
	}

	return s
}

// addOfficialPageNumbers adds the footers of GB/T 9704-2012, 7.5: a number of 14 points between two dashes that are 7
// mm below the text area, one character from the right on odd pages and from the left on even ones.
func (c *compiler) addOfficialPageNumbers(s *docx.Section) {
	const line = 21 * point
	add := func(pages docx.Pages, place string) {
		number := c.compileParagraph("[font=宋体 size=14 "+place+"] — %PAGE% —", nil)
		s.Margins = append(s.Margins, docx.Margin{Pages: pages, Root: docx.New("w:ftr").Add(number)})
	}
	add(docx.OtherPages, "right outset=4.9")
	add(docx.EvenPages, "left inset=4.9")
	s.Props.Child("w:pgMar").Set("w:footer", strconv.Itoa(s.Page().Bottom-c.parseNumber("7", millimetre)-line/2))
	s.Props.Add(docx.New("w:pgNumType", "w:start", "1"))
}

func (c *compiler) buildStyles() *docx.Node {
	o := options{"font": cmp.Or(c.page["font"], "仿宋"), "size": cmp.Or(c.page["size"], "14"), "line": c.page["line"]}
	if c.page.has("official") {
		o["size"], o["line"] = cmp.Or(c.page["size"], "16"), cmp.Or(o["line"], "28.95")
	}
	text := docx.Merge(c.runProps(o),
		docx.New("w:rPr").Add(docx.New("w:lang", "w:val", "en-US", "w:eastAsia", "zh-CN")))
	if c.page.has("official") { // what a character gives up so that 28 stand in a line
		text = docx.Merge(text, docx.New("w:rPr").Add(docx.Val("w:spacing", "-5")))
	}

	closeUp := docx.New("w:pPr").Add(
		docx.Val("w:autoSpaceDE", "0"),
		docx.Val("w:autoSpaceDN", "0"),
		docx.Val("w:jc", "both"),
	)
	return docx.New("w:styles").Add(
		docx.New("w:docDefaults").Add(docx.New("w:rPrDefault").Add(text)),
		docx.New("w:style", "w:type", "paragraph", "w:default", "1", "w:styleId", "Normal").
			Add(docx.Val("w:name", "Normal"), docx.Merge(closeUp, c.paragraphProps(o))),
	)
}

// fonts are the names of the fonts that the option font takes.
var fonts = map[string]string{
	"小标宋": "方正小标宋简体",
	"仿宋":  "仿宋_GB2312",
	"黑体":  "黑体",
	"楷体":  "楷体",
	"宋体":  "宋体",
}

// fontTable returns the Word font table, which names substitutes for the two fonts that a computer may lack.
func fontTable() *docx.Node {
	font := func(name, other string) *docx.Node {
		return docx.New("w:font", "w:name", fonts[name]).
			Add(docx.Val("w:altName", other), docx.Val("w:charset", "86"), docx.Val("w:family", "roman"))
	}
	return docx.New("w:fonts").Add(font("小标宋", "宋体"), font("仿宋", "仿宋"))
}
