package dochtml

import (
	"slices"
	"strings"

	"gongzhi/internal/document/docx"
)

// FindLimits returns the Chinese names of the Word features in a file that HTML cannot reproduce, such as page
// borders. A file with any of them must be printed from Word. The file must have been flattened (see
// docx.File.Flatten). first says whether it is printed at the start, or after other documents.
func FindLimits(file *docx.File, first bool) []string {
	l := &limits{lists: file.Lists(), bandedStyles: map[string]bool{}}
	for style := range file.Styles.Children {
		if style.Child("w:tblStylePr") != nil {
			l.bandedStyles[style.Attr("w:styleId")] = true
		}
	}

	l.addIf(file.Settings.On("w:bookFoldPrinting") || file.Settings.On("w:printTwoOnOne"), "书籍折页或拼页")
	for i, s := range file.Sections {
		l.checkPages(s, first && i == 0)
		l.checkBody(s.Body)
		for _, m := range s.Margins {
			l.checkMargin(m.Root)
		}
	}

	return l.names
}

type limits struct {
	names []string
	lists map[int]docx.List
	// bandedStyles are the table styles that format some rows or columns differently.
	bandedStyles map[string]bool
}

func (l *limits) addIf(found bool, name string) {
	if found && !slices.Contains(l.names, name) {
		l.names = append(l.names, name)
	}
}

// checkPages checks a section's page layout. A browser knows one first page, and counts the pages of a
// whole file from 1.
func (l *limits) checkPages(s docx.Section, first bool) {
	l.addIf(s.Props.Child("w:pgBorders").Find("w:top", "w:left", "w:bottom", "w:right") != nil, "页面边框")
	l.addIf(s.Props.Child("w:lnNumType") != nil, "行号")
	l.addIf(strings.HasPrefix(s.Props.Val("w:textDirection"), "tb"), "竖排页面")
	l.addIf(s.Props.Child("w:vAlign") != nil && s.Props.Val("w:vAlign") != "top", "页面垂直对齐")
	l.addIf(!first && marginBoxes(s, docx.FirstPage) != marginBoxes(s, docx.OtherPages),
		"后续各节或各文书首页的页眉页脚")
	numbering := s.Props.Child("w:pgNumType")

	restarts := numbering.Attr("w:start") != "" && (!first || numbering.Int("w:start") != 1)
	for _, m := range s.Margins {
		for n := range m.Root.All {
			if n.Name == "w:fldSimple" {
				_, known := pageCounter(n, s)
				l.addIf(!known, "特殊格式的页码")
				l.addIf(restarts, "另行起算的页码")
			}
		}
	}
}

// checkMargin checks a header or footer. A browser prints a few lines of small text there, at the left, in the
// middle or at the right.
func (l *limits) checkMargin(root *docx.Node) {
	const maxLines, maxSize = 2, 32
	lines := 0
	for n := range root.All {
		switch g := findGraphic(n); {
		case n.Name == "w:tbl":
			l.addIf(true, "页眉页脚中的表格")
		case n.Name == "w:p" && strings.TrimSpace(docx.Text(n)) != "" && n.Find("w:txbxContent") == nil:
			lines++
			l.addIf(lines > maxLines || docx.FontSize(n) > maxSize, "页眉页脚中的大字或多行文字")
		case n.Name == "w:pBdr":
			l.addIf(slices.ContainsFunc(n.Kids, isColouredLine), "页眉页脚中的彩色线条")
		case n.Name == "w:r" && g != nil:
			// WPS puts page numbers into a text box
			l.addIf(g.Find("w:fldSimple") == nil, "页眉页脚中的图片、图形或水印")
		case n.Name == "w:r":
			l.checkRun(n)
		}
	}
}

func isColouredLine(line *docx.Node) bool {
	return borderStyle(line) != "none" && cssColour(line.Attr("w:color"), "#000000") != "#000000"
}

// unshownElements are elements of a body that the HTML leaves out or misplaces.
var unshownElements = map[string]string{
	"wp:anchor":   "浮动的图片、文本框或线条",
	"v:textpath":  "艺术字",
	"w:framePr":   "图文框",
	"w:ruby":      "拼音指南",
	"w:hMerge":    "旧版格式的合并单元格",
	"w:fldSimple": "正文中的页码",
}

func (l *limits) checkBody(body *docx.Node) {
	end := len(body.Kids) - 1 // the last block that has content
	for end > 0 && body.Kids[end].Name == "w:p" && len(body.Kids[end].Kids) <= 1 {
		end--
	}
	for n := range body.All {
		l.addIf(unshownElements[n.Name] != "", unshownElements[n.Name])
		switch n.Name {
		case "w:p":
			l.checkParagraph(n)
		case "w:r":
			l.checkRun(n)
		case "w:tbl":
			l.addIf(n.Child("w:tblPr", "w:tblpPr") != nil && (n != body.Kids[end] || !isFootTable(n)), "浮动表格")
			l.addIf(l.bandedStyles[n.Child("w:tblPr").Val("w:tblStyle")], "表格样式中标题行和间隔行的格式")
		case "w:tl2br", "w:tr2bl":
			l.addIf(borderStyle(n) != "none", "表格中的斜线")
		case "w:textDirection":
			l.addIf(n.Attr("w:val") == "btLr", "旋转文字")
		case "w:pict":
			l.addIf(n.Find("v:imagedata", "v:textpath") == nil, "图形或文本框")
			l.addIf(strings.Contains(n.Find("v:shape").Attr("style"), "position:absolute"),
				unshownElements["wp:anchor"])
		case "wp:inline":
			l.addIf(n.Find("wps:wsp", "wpg:wgp") != nil, "图形或文本框")
		case "pic:pic":
			crop := n.Find("a:srcRect")
			cropped := crop.Int("l") != 0 || crop.Int("t") != 0 || crop.Int("r") != 0 || crop.Int("b") != 0
			l.addIf(cropped || n.Find("a:xfrm").Int("rot") != 0, "经裁剪或旋转的图片")
		}
	}
}

func (l *limits) checkParagraph(p *docx.Node) {
	props := p.Child("w:pPr")
	hasTab := slices.ContainsFunc(p.Kids, func(r *docx.Node) bool { return r.Child("w:tab") != nil })
	l.addIf((hasTab && props.Child("w:tabs") != nil) || p.Find("w:ptab") != nil, "用制表位对齐的文字")
	id, level := docx.ListPlace(props)
	if def := l.lists[id].Levels[level]; def != nil {
		_, numeral := formatNumeral(1, def.Val("w:numFmt"))
		_, bullet := translateSymbols(def.Val("w:lvlText"), latinFont(def.Child("w:rPr")))
		l.addIf(!numeral || !bullet, "特殊样式的编号或项目符号")
	}
}

func (l *limits) checkRun(r *docx.Node) {
	props := r.Child("w:rPr")
	for _, k := range r.Kids {
		switch k.Name {
		case "w:instrText":
			l.addIf(true, "带圈字符、合并字符或编号域")
		case "w:br":
			l.addIf(k.Attr("w:type") == "column", "分栏符")
		case "w:t", "w:sym":
			text, known := characters(k, props)
			l.addIf(!known, "特殊符号")
			if strings.TrimSpace(text) != "" {
				l.addIf(widthPercent(props) != 100 || props.Child("w:fitText") != nil, "缩放宽度的文字")
				l.addIf(props.Child("w:eastAsianLayout") != nil, "双行合一或纵横混排")
				l.addIf(props.On("w:outline") || props.On("w:shadow") || props.On("w:emboss") || props.On("w:imprint"),
					"空心或带阴影的文字")
			}
		}
	}
}
