package dochtml

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/document/docx"
)

var boxAlignments = []string{"left", "center", "right"}

// addPageRule adds a section's CSS @page rule, with headers and footers as margin boxes, and returns its name. first
// marks the file's first section; only that one gets a separate title page, because browsers know just one first page.
func (w *writer) addPageRule(s docx.Section, first bool) string {
	p := s.Page()
	odd, even := marginBoxes(s, docx.OtherPages), marginBoxes(s, docx.EvenPages)
	css := fmt.Sprintf("@page &{size:%s %s;margin:%s %s %s %s;%s}",
		pt(p.Width), pt(p.Height), pt(p.Top), pt(p.Right), pt(p.Bottom), pt(p.Left), odd)
	if w.mirrored {
		css += fmt.Sprintf("@page &:left{margin-left:%s;margin-right:%s}", pt(p.Right), pt(p.Left))
	}
	if even != odd {
		css += "@page &:left{" + even + "}"
	}
	if first && s.Props.On("w:titlePg") {
		css += "@page &:first{" + marginBoxes(s, docx.FirstPage) + "}"
	}
	return w.addRule(css)
}

// marginBoxes returns the header and footer of some of a section's pages as six CSS margin boxes. It includes empty
// boxes, which stop the browser from printing its own title and address.
func marginBoxes(s docx.Section, pages docx.Pages) (css string) {
	for _, edge := range []struct{ root, side, distance string }{
		{root: "w:hdr", side: "top", distance: "w:header"},
		{root: "w:ftr", side: "bottom", distance: "w:footer"},
	} {
		m := &margin{section: s, even: pages == docx.EvenPages}
		m.addParagraphs(s.Margin(edge.root, pages), "")
		distance := cmp.Or(s.Props.Child("w:pgMar").Int(edge.distance), 720)
		for i, b := range m.boxes {
			css += fmt.Sprintf(
				`@%s-%s{content:""%s;%s;white-space:pre;vertical-align:%[1]s;padding:0;padding-%[1]s:%[5]s%s}`,
				edge.side, boxAlignments[i], b.content, runStyle(b.props), pt(distance), b.layout,
			)
		}
	}
	return css
}

// margin spreads a header or footer over the left, centre and right boxes.
type margin struct {
	section docx.Section
	even    bool
	boxes   [3]struct {
		content, layout string
		props           *docx.Node
	}
}

// boxIndex returns the box for one of Word's alignments.
func (m *margin) boxIndex(align string) int {
	if (align == "outside" && !m.even) || (align == "inside" && m.even) {
		align = "right"
	}
	return max(0, slices.Index(boxAlignments, align))
}

// addParagraphs adds the paragraphs in n. align is the place of the text box around them, if any.
func (m *margin) addParagraphs(n *docx.Node, align string) {
	for p := range n.Children {
		if p.Name != "w:p" {
			m.addParagraphs(p, align)
			continue
		}

		i := m.boxIndex(cmp.Or(align, p.Child("w:pPr", "w:framePr").Attr("w:xAlign"), alignment(p.Child("w:pPr"))))
		begun := false
		for _, r := range p.Kids {
			text, props := "", r.Child("w:rPr")
			switch g := findGraphic(r); {
			case r.Name == "w:fldSimple":
				text, _ = pageCounter(r, m.section) // FindLimits names an unknown format
				props = r.Child("w:r", "w:rPr")
			case r.Name != "w:r" || props.On("w:vanish"):
			case r.Child("w:tab") != nil || r.Child("w:ptab") != nil:
				i, begun = min(i+1, 2), false
			case g != nil:
				m.addParagraphs(g.Find("w:txbxContent"), graphicAlignment(g))
			default:
				text = cssString(runText(r))
			}

			if text == "" {
				continue
			}
			b := &m.boxes[i]
			if !begun && b.content != "" {
				text = `"\a " ` + text
			}
			if b.content == "" {
				b.props, b.layout = props, boxLayout(p, boxAlignments[i])
			}

			b.content, begun = b.content+" "+text, true
		}
	}
}

// boxLayout returns the CSS for the line height of paragraph p in a margin box, and for its indent at the box's side.
func boxLayout(p *docx.Node, side string) string {
	css := ";line-height:" + pt(docx.LineHeight(p, 0))
	if side != "center" {
		css += ";padding-" + side + ":" + pt(max(0, p.Child("w:pPr", "w:ind").Int("w:"+side)))
	}
	return css
}

// counterStyles are the CSS counter styles for Word's formats of page numbers, as a section or a
// field's code names them.
var counterStyles = map[string]string{
	"":                        "",
	"decimal":                 "",
	"Arabic":                  "",
	"numberInDash":            "",
	"ArabicDash":              "",
	"lowerRoman":              ",lower-roman",
	"roman":                   ",lower-roman",
	"upperRoman":              ",upper-roman",
	"ROMAN":                   ",upper-roman",
	"chineseCounting":         ",simp-chinese-informal",
	"chineseCountingThousand": ",simp-chinese-informal",
	"CHINESENUM3":             ",simp-chinese-informal",
}

// pageCounter returns the CSS content for a page field of section s. For an unknown format it returns digits and false.
func pageCounter(field *docx.Node, s docx.Section) (content string, known bool) {
	name, format, _ := strings.Cut(field.Attr("w:instr"), ` \* `)
	counter := "pages"
	if name == "PAGE" {
		counter, format = "page", cmp.Or(format, s.Props.Child("w:pgNumType").Attr("w:fmt"))
	}
	style, known := counterStyles[format]
	content = "counter(" + counter + style + ")"
	if strings.HasSuffix(format, "Dash") {
		content = `"- " ` + content + ` " -"`
	}
	return content, known && name != "SECTIONPAGES"
}

// writeScreenMargins writes the header and footer of a section's first page for the screen, which has no pages
// to repeat them on.
func (w *writer) writeScreenMargins(s docx.Section) {
	for _, edge := range []struct{ root, side string }{{"w:hdr", "top"}, {"w:ftr", "bottom"}} {
		root := s.Margin(edge.root, docx.FirstPage)
		if root == nil || (strings.TrimSpace(docx.Text(root)) == "" && root.Find("a:blip") == nil) {
			continue
		}
		css := fmt.Sprintf("%s:12pt;padding:0 %s 0 %s", edge.side, pt(w.page.Right), pt(w.page.Left))
		w.write(`<div aria-hidden="true" class="margin `, w.addStyle(css), `">`)
		w.writeBlocks(root, w.page.TextWidth())
		w.write("</div>")
	}
}
