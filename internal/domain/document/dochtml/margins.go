package dochtml

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/domain/document/docx"
)

var boxAlignments = []string{"left", "center", "right"}

// addPageRule adds a section's CSS @page rule, with headers and footers as margin boxes, and returns its name. first marks the
// file's first section; only that one gets a separate title page, because browsers know just one first page.
func (w *writer) addPageRule(s docx.Section, first bool) string {
	p := s.Page()
	css := fmt.Sprintf("@page &{size:%s %s;margin:%s %s %s %s;%s}", pt(p.Width), pt(p.Height), pt(p.Top), pt(p.Right), pt(p.Bottom), pt(p.Left), marginBoxes(s, false))
	if first && s.Props.On("w:titlePg") {
		css += "@page &:first{" + marginBoxes(s, true) + "}"
	}
	return w.addRule(css)
}

// marginBoxes returns a section's header and footer (the title page's if first) as six CSS margin boxes. It includes empty
// boxes, which stop the browser from printing its own title and address.
func marginBoxes(s docx.Section, first bool) (css string) {
	for _, edge := range []docx.Attr{{Name: "w:hdr", Value: "top"}, {Name: "w:ftr", Value: "bottom"}} {
		var root *docx.Node
		if i := slices.IndexFunc(s.Margins, func(m docx.Margin) bool { return m.Root.Name == edge.Name && m.First == first }); i >= 0 {
			root = s.Margins[i].Root
		}
		var boxes [3]marginBox
		fillMarginBoxes(root, &boxes, 0)
		for i, b := range boxes {
			css += fmt.Sprintf(`@%s-%s{content:""%s;%s;line-height:1.3;white-space:pre%s}`, edge.Value, boxAlignments[i], b.content, runStyle(b.props), b.picture)
		}
	}
	return css
}

type marginBox struct {
	content, picture string
	props            *docx.Node
}

// fillMarginBoxes spreads a header or footer n over the left, centre and right boxes. Left-aligned text starts in boxes[at].
func fillMarginBoxes(n *docx.Node, boxes *[3]marginBox, at int) {
	for k := range n.Children {
		if k.Name != "w:p" {
			fillMarginBoxes(k, boxes, at)
			continue
		}
		i, begun := cmp.Or(max(0, slices.Index(boxAlignments, alignment(k.Child("w:pPr")))), at), false
		for _, r := range k.Kids {
			text, props := "", r.Child("w:rPr")
			switch g := findGraphic(r); {
			case r.Name == "w:fldSimple":
				text, props = map[string]string{"PAGE": "counter(page)", "NUMPAGES": "counter(pages)"}[r.Attr("w:instr")], r.Child("w:r", "w:rPr")
			case r.Name != "w:r" || props.On("w:vanish"):
			case r.Child("w:tab") != nil || r.Child("w:ptab") != nil:
				i, begun = min(i+1, 2), false
			case g.Find("w:txbxContent") != nil: // WPS puts page numbers into a text box
				align := cmp.Or(g.Find("wp:positionH").Child("wp:align"), &docx.Node{Text: boxAlignments[i]})
				fillMarginBoxes(g.Find("w:txbxContent"), boxes, max(0, slices.Index(boxAlignments, align.Text)))
			case g != nil:
				if picture := g.Find("a:blip", "v:imagedata"); picture != nil && picture.Image != nil {
					width, height := graphicSize(g)
					boxes[i].picture = fmt.Sprintf(";print-color-adjust:exact;-webkit-print-color-adjust:exact;min-width:%s;background:%s %s/%s %s no-repeat", pt(width), cssDataURL(picture.Image), boxAlignments[i], pt(width), pt(height))
				}
			default:
				text = cssString(docx.Text(r))
			}
			if text == "" {
				continue
			}
			if !begun && boxes[i].content != "" {
				text = `"\a " ` + text
			}
			boxes[i].content, boxes[i].props, begun = boxes[i].content+" "+text, cmp.Or(boxes[i].props, props), true
		}
	}
}

// writeScreenMargins writes the header and footer of a section's first page for the screen, which has no pages to repeat them on.
func (w *writer) writeScreenMargins(s docx.Section) {
	for _, m := range s.Margins {
		if m.First != s.Props.On("w:titlePg") || strings.TrimSpace(docx.Text(m.Root)) == "" && m.Root.Find("a:blip") == nil {
			continue
		}
		w.write(`<div aria-hidden="true" class="margin `, w.addStyle(map[string]string{"w:hdr": "top", "w:ftr": "bottom"}[m.Root.Name]+":12pt"), `">`)
		w.writeBlocks(m.Root, w.page.TextWidth())
		w.write("</div>")
	}
}
