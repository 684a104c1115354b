package dochtml

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"regexp"
	"strconv"

	"gongzhi/internal/domain/document/docx"
)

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
	for _, m := range vmlLength.FindAllStringSubmatch(g.Find("v:shape", "v:rect", "v:oval", "v:roundrect").Attr("style"), -1) {
		n, _ := strconv.ParseFloat(m[2], 64) // a malformed length is 0
		sizes[m[1]] = int(n * map[string]float64{"pt": 20, "in": 1440, "cm": 567, "mm": 56.7}[m[3]])
	}
	return sizes["width"], sizes["height"]
}

// writeGraphic writes a picture, a line, or a box with its text.
func (w *writer) writeGraphic(g *docx.Node) {
	width, height := graphicSize(g)
	css := fmt.Sprintf("display:inline-block;vertical-align:bottom;text-indent:0;width:%s;min-height:%s", pt(width), pt(height)) + w.positionStyle(g.Find("wp:anchor"), width)
	box := g.Find("w:txbxContent")
	if picture := g.Find("a:blip", "v:imagedata"); picture != nil && picture.Image != nil && box == nil {
		if w.images[picture.Image] == "" { // a picture that every card has is sent once
			w.images[picture.Image] = w.addStyle("background:" + cssDataURL(picture.Image) + " 0 0/100% 100% no-repeat")
		}
		w.write(`<span role="img" aria-label="`, docx.Escape(cmp.Or(g.Find("wp:docPr").Attr("descr"), "图片")), `" class="`, w.addStyle(css), " ", w.images[picture.Image], `"></span>`)
		return
	}
	shape := g.Find("wps:spPr")
	if line := shape.Child("a:ln"); shape != nil && line.Child("a:noFill") == nil {
		stroke := pt(max(10, line.Int("w")/emuPerTwip)) + " solid " + cssColour(line.Find("a:srgbClr").Attr("val"), "#000")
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
		css += ";padding:3.6pt 7.2pt"
	}
	w.write(`<div class="`, w.addStyle(css), `">`)
	w.writeBlocks(box, width)
	w.write("</div>")
}

// positionStyle returns the CSS that places a floating graphic relative to its paragraph. A graphic that is positioned on the page is
// placed as if its paragraph began the page.
func (w *writer) positionStyle(anchor *docx.Node, width int) string {
	if anchor == nil {
		return ""
	}
	offset := func(axis *docx.Node, margin int) int {
		emu := 0
		if n := axis.Child("wp:posOffset"); n != nil {
			emu, _ = strconv.Atoi(n.Text) // a malformed offset is 0
		}
		if axis.Attr("relativeFrom") == "page" {
			return emu/emuPerTwip - margin
		}
		return emu / emuPerTwip
	}
	horizontal := anchor.Child("wp:positionH")
	left, top := offset(horizontal, w.page.Left), offset(anchor.Child("wp:positionV"), w.page.Top)
	if align := horizontal.Child("wp:align"); align != nil {
		left = map[string]int{"center": 1, "right": 2}[align.Text] * (w.page.TextWidth() - width) / 2
	}
	switch {
	case anchor.Attr("behindDoc") == "1" && anchor.Child("wp:wrapNone") != nil:
		return ";position:absolute;z-index:-1;left:" + pt(left) + ";top:" + pt(top)
	case anchor.Child("wp:wrapNone") != nil:
		return ";position:absolute;left:" + pt(left) + ";top:" + pt(top)
	case anchor.Child("wp:wrapTopAndBottom") != nil:
		return ";display:block;margin-left:" + pt(left)
	case 2*left+width+1 >= w.page.TextWidth(): // text flows on one side only, and starts at the left of a centred picture
		return ";float:right;margin-right:" + pt(max(0, w.page.TextWidth()-left-width))
	}
	return ";float:left;margin-left:" + pt(left)
}
