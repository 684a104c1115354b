package markup

import (
	"maps"
	"regexp"
	"strconv"
	"strings"

	"gongzhi/internal/document/docx"
)

const paragraphOptions = " left center right indent bold red size font before after line keep rule inset outset "

// cutOptions splits a line into its leading [options] and its text. An option that known does not list
// fails the compilation.
func (c *compiler) cutOptions(line, known string) (options, string) {
	words, text, closed := strings.Cut(line, "]")
	if !strings.HasPrefix(line, "[") || !closed {
		return options{}, line
	}
	return c.parseOptions(words[1:], known), strings.TrimLeft(text, " ")
}

// withDefaults merges o over defaults. An alignment or indent in o drops the default alignment; a size drops the
// default line height.
func (o options) withDefaults(defaults options) options {
	all := options{}
	maps.Copy(all, defaults)
	if o.has("left") || o.has("center") || o.has("right") || o.has("indent") {
		delete(all, "left")
		delete(all, "center")
		delete(all, "right")
	}
	if o.has("size") {
		delete(all, "line")
	}
	maps.Copy(all, o)
	return all
}

func (c *compiler) compileParagraph(line string, defaults options) *docx.Node {
	own, text := c.cutOptions(line, paragraphOptions)
	return c.formatParagraph(text, own.withDefaults(defaults))
}

var inlineMarks = regexp.MustCompile(`\*\*|__|~~|%PAGE%|%NUMPAGES%`)

// formatParagraph builds a Word paragraph from a text with inline marks: ** for bold, __ for underline, ~~ for 楷体,
// and page numbers.
func (c *compiler) formatParagraph(text string, o options) *docx.Node {
	p := docx.New("w:p").Add(docx.Merge(c.paragraphProps(o), docx.New("w:pPr").Add(c.runProps(o))))
	o = maps.Clone(o)
	marks := inlineMarks.FindAllString(text, -1)
	for i, piece := range inlineMarks.Split(text, -1) {
		if piece != "" {
			p.Add(docx.Run(c.runProps(o), piece))
		}
		if i == len(marks) {
			break
		}
		switch style := map[string]string{"**": "bold", "__": "underline", "~~": "kai"}[marks[i]]; {
		case style == "":
			p.Add(docx.New("w:fldSimple", "w:instr", strings.Trim(marks[i], "%")).Add(docx.Run(c.runProps(o), "1")))
		case o.has(style):
			delete(o, style)
		default:
			o[style] = ""
		}
	}

	return p
}

// runProps returns the Word run properties (w:rPr) for the options. An unknown font fails the compilation.
func (c *compiler) runProps(o options) *docx.Node {
	props := docx.New("w:rPr")
	font := o["font"]
	if o.has("kai") {
		font = "楷体"
	}

	if font != "" {
		name, known := fonts[font]
		if !known {
			c.recordFirstError("unknown font %s", font)
		}
		props.Add(docx.New("w:rFonts", "w:ascii", name, "w:hAnsi", name, "w:eastAsia", name, "w:hint", "eastAsia"))
	}

	if o.has("bold") {
		props.Add(docx.New("w:b"))
	}
	if o.has("red") {
		props.Add(docx.Val("w:color", "FF0000"))
	}
	if o.has("size") {
		props.Add(docx.Val("w:sz", strconv.Itoa(c.parseNumber(o["size"], 2))))
	}
	if o.has("underline") {
		props.Add(docx.Val("w:u", "single"))
	}

	return props
}

// paragraphProps returns the Word paragraph properties (w:pPr) for the options. Lines get an exact height, by default
// 1.5 times the font size, so that pages break alike whatever fonts a computer has.
func (c *compiler) paragraphProps(o options) *docx.Node {
	props := docx.New("w:pPr")
	spacing := docx.New("w:spacing")
	indent := docx.New("w:ind")

	set := func(n *docx.Node, attr, option string, unit float64) {
		if o[option] != "" {
			n.Set(attr, strconv.Itoa(c.parseNumber(o[option], unit)))
		}
	}

	set(spacing, "w:before", "before", point)
	set(spacing, "w:after", "after", point)
	set(spacing, "w:line", "size", point*1.5)
	set(spacing, "w:line", "line", point)
	if spacing.Attr("w:line") != "" {
		spacing.Set("w:lineRule", "exact")
	}

	set(indent, "w:left", "inset", millimetre)
	set(indent, "w:right", "outset", millimetre)
	if o.has("indent") {
		indent.Set("w:firstLineChars", "200").Set("w:firstLine",
			strconv.Itoa(c.parseNumber(c.effectiveFontPoints(o), 2*point)))
	}

	for _, n := range []*docx.Node{spacing, indent} {
		if len(n.Attrs) > 0 {
			props.Add(n)
		}
	}

	for _, align := range []string{"left", "center", "right"} {
		if o.has(align) {
			props.Add(docx.Val("w:jc", align))
		}
	}

	if o.has("keep") {
		props.Add(docx.New("w:keepNext"))
	}
	if o.has("outline") {
		props.Add(docx.Val("w:outlineLvl", o["outline"]))
	}

	if o.has("rule") {
		line := docx.New("w:bottom", "w:val", "single", "w:sz", "6", "w:space", "4", "w:color", "000000")
		if o["rule"] == "red" || o.has("red") {
			line.Set("w:sz", "12").Set("w:color", "FF0000")
		}
		props.Add(docx.New("w:pBdr").Add(line))
	}

	return docx.Merge(props)
}

func (c *compiler) effectiveFontPoints(o options) string {
	switch {
	case o.has("size"):
		return o["size"]
	case c.page.has("size"):
		return c.page["size"]
	case c.page.has("official"):
		return "16"
	}
	return "14"
}
