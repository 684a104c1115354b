package dochtml

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"gongzhi/internal/document/docx"
)

// This file renders the pictures, shapes and text boxes of a Word file as HTML. Word measures drawings in EMU
// (1/12,700 of a point) and other lengths in twips (1/20 of a point).

const emuPerTwip = 635

// findGraphic returns the picture, shape or text box of a run, or nil.
func findGraphic(run *docx.Node) *docx.Node {
	return cmp.Or(run.Child("w:drawing"), run.Child("w:pict"), run.Child("mc:AlternateContent"))
}

func cssDataURL(img *docx.Image) string {
	return "url(data:image/" + img.Format + ";base64," + base64.StdEncoding.EncodeToString(img.Data) + ")"
}

var vmlLength = regexp.MustCompile(`(?:^|;)(width|height):([0-9.]{1,8})(pt|in|cm|mm)`)

// graphicSize returns the size of a graphic in twips.
func graphicSize(g *docx.Node) (width, height int) {
	if size := g.Find("wp:extent"); size != nil {
		return size.Int("cx") / emuPerTwip, size.Int("cy") / emuPerTwip
	}
	sizes := map[string]int{}
	for _, m := range vmlLength.FindAllStringSubmatch(
		g.Find("v:shape", "v:rect", "v:oval", "v:roundrect").Attr("style"), -1,
	) {
		n, _ := strconv.ParseFloat(m[2], 64) // a malformed length is 0
		sizes[m[1]] = int(n * map[string]float64{"pt": 20, "in": 1440, "cm": 567, "mm": 56.7}[m[3]])
	}
	return sizes["width"], sizes["height"]
}

// writeGraphic writes a picture, a line, or a box with its text.
func (w *writer) writeGraphic(g *docx.Node) {
	width, height := graphicSize(g)
	css := fmt.Sprintf("display:inline-block;vertical-align:bottom;text-indent:0;width:%s;min-height:%s",
		pt(width), pt(height)) +
		w.positionStyle(g.Find("wp:anchor"), width)

	box := g.Find("w:txbxContent")
	if picture := g.Find("a:blip", "v:imagedata"); picture != nil && picture.Image != nil && box == nil {
		if w.images[picture.Image] == "" { // a picture that every card has is sent once
			w.images[picture.Image] = w.addStyle("background:" + cssDataURL(picture.Image) + " 0 0/100% 100% no-repeat")
		}
		w.write(`<span role="img" aria-label="`, docx.Escape(cmp.Or(g.Find("wp:docPr").Attr("descr"), "图片")),
			`" class="`, w.addStyle(css), " ", w.images[picture.Image], `"></span>`)
		return
	}

	shape := g.Find("wps:spPr")
	if line := shape.Child("a:ln"); shape != nil && line.Child("a:noFill") == nil {
		stroke := pt(max(10, line.Int("w")/emuPerTwip)) + " solid " +
			cssColour(line.Find("a:srgbClr").Attr("val"), "#000")
		switch shape.Child("a:prstGeom").Attr("prst") {
		case "line", "straightConnector1":
			css += map[bool]string{true: ";border-top:", false: ";border-left:"}[width >= height] + stroke
		case "ellipse":
			css += ";border-radius:50%;border:" + stroke
		default:
			css += ";border:" + stroke
		}
	}

	css += ";background:" + cssColour(shape.Child("a:solidFill", "a:srgbClr").Attr("val"), "none")
	if box != nil {
		css += ";padding:" + textBoxPadding(g.Find("wps:bodyPr"))
	}
	art := g.Find("v:shape").Child("v:textpath").Attr("string")
	if art != "" {
		size := pt(min(height, 2*width/docx.HalfWidths(art)))
		css += ";text-align:center;font-size:" + size + ";color:" + vmlColour(g.Find("v:shape").Attr("fillcolor"))
	}

	w.write(`<div class="`, w.addStyle(css), `">`, docx.Escape(art))
	w.writeBlocks(box, width)
	w.write("</div>")
}

// textBoxPadding returns the CSS padding for the properties of a text box (wps:bodyPr).
func textBoxPadding(props *docx.Node) string {
	inset := func(name string, usual int) string {
		if props.Attr(name) == "" {
			return pt(usual)
		}
		return pt(props.Int(name) / emuPerTwip)
	}
	return inset("tIns", 72) + " " + inset("rIns", 144) + " " + inset("bIns", 72) + " " + inset("lIns", 144)
}

// vmlColour returns the CSS colour for that of an old shape, which is a name or starts with #.
func vmlColour(value string) string {
	if colourName.MatchString(value) {
		return value
	}
	return cssColour(strings.TrimPrefix(value, "#"), "#000")
}

var vmlAlignment = regexp.MustCompile(`mso-position-horizontal:(left|center|right|inside|outside)`)

// graphicAlignment returns the horizontal alignment of a floating graphic, such as center or outside, or "".
func graphicAlignment(g *docx.Node) string {
	if align := g.Find("wp:positionH").Child("wp:align"); align != nil {
		return align.Text
	}
	if m := vmlAlignment.FindStringSubmatch(g.Find("v:shape").Attr("style")); m != nil {
		return m[1]
	}
	return ""
}

// positionStyle returns the CSS that places a floating graphic on the screen's sheet, whose top is that of the
// section's first page. It is never printed: see FindLimits.
func (w *writer) positionStyle(anchor *docx.Node, width int) string {
	if anchor == nil {
		return ""
	}

	offset := func(axis *docx.Node) int {
		emu := 0
		if n := axis.Child("wp:posOffset"); n != nil {
			emu, _ = strconv.Atoi(n.Text) // a malformed offset is 0
		}
		return emu / emuPerTwip
	}

	across, down := anchor.Child("wp:positionH"), anchor.Child("wp:positionV")
	left := offset(across)
	if align := graphicAlignment(anchor); align != "" {
		left = map[string]int{"center": 1, "right": 2, "outside": 2}[align] * (w.page.TextWidth() - width) / 2
	} else if across.Attr("relativeFrom") == "page" {
		left -= w.page.Left
	}

	if anchor.Child("wp:wrapNone") == nil { // it takes room from the text
		return ";display:block;margin-left:" + pt(left)
	}
	css := ";position:absolute;left:" + pt(w.page.Left+left)
	if anchor.Attr("behindDoc") == "1" {
		css += ";z-index:-1"
	}

	if align := down.Child("wp:align"); align != nil && align.Text == "bottom" {
		return css + ";bottom:" + pt(w.page.Bottom)
	}

	switch down.Attr("relativeFrom") {
	case "page", "topMargin":
		return css + ";top:" + pt(offset(down))
	case "margin":
		return css + ";top:" + pt(w.page.Top+offset(down))
	}

	return css + ";margin-top:" + pt(offset(down))
}
