// Package dochtml shows a Word file with direct formatting as HTML, for previews and for print. Texts are escaped, and
// styles are built from numbers and fixed words, so nothing in a file becomes markup.
package dochtml

import (
	"bufio"
	"cmp"
	"fmt"
	"hash/fnv"
	"io"
	"regexp"
	"strconv"
	"strings"

	"gongzhi/internal/document/docx"
)

// baseCSS is scoped to .doc, because the console shows the body within its own pages. A narrow screen reflows
// the text, unless shapes may stand at fixed places. Firefox loses collapsed borders where a table breaks, so
// it prints separate ones.
const baseCSS = `@font-face{font-family:"Doc Title";src:local("FZXiaoBiaoSong-B05S"),local("方正小标宋_GBK"),local("华文中宋"),local("STZhongsong"),` +
	`local("Source Han Serif SC SemiBold"),local("Noto Serif CJK SC Bold"),local("NotoSerifCJKsc-Bold"),local("SimSun")}
.doc{color:#000;font:10pt serif;overflow-wrap:anywhere;text-spacing-trim:space-all;print-color-adjust:exact;-webkit-print-color-adjust:exact}
.doc *{box-sizing:border-box}
.doc p,.doc h1,.doc h2,.doc .p{margin:0;font:inherit;color:inherit;white-space:pre-wrap;tab-size:2em}
.doc table{border-collapse:collapse;table-layout:fixed}
.doc td,.doc th{font:inherit;text-align:left}
.doc section{position:relative;isolation:isolate}
.doc .together,.doc thead{break-inside:avoid}
.doc table+.together>table:first-child{margin-top:-1px}
.doc .break{display:block;break-after:page}
.doc .limits{max-width:210mm;margin:0 auto 12px;padding:8px 12px;border:1px solid #d9a400;background:#fffbe6;font:15px/1.6 sans-serif}
@media screen{
.doc section{background:#fff;margin:0 auto 16px;box-shadow:0 0 3px #0004;max-width:100%;overflow-x:auto}
.doc.fixed{overflow-x:auto}
.doc.fixed section{max-width:none}
.doc .break,.doc .page-start{border-top:1px dashed #999;margin:24px 0}
.doc .margin{position:absolute;left:0;right:0;white-space:pre-wrap;font-size:9pt;color:#555}}
@media screen and (max-width:767px){.doc>section:first-child,.doc>section:first-child~section{padding:32px 12px!important;min-height:0!important;max-width:100%!important}
.doc .margin{display:none}.doc .wide{min-width:600px}
.doc .foot{position:static!important}}
@media print{body{margin:0}.doc .margin,.doc .limits~section{display:none}}
@media print{@supports (-moz-appearance:none){.doc table{border-collapse:separate;border-spacing:0}}}
`

// Write streams a Word file to out as a complete HTML page. It stops at the first write error. limits are what
// FindLimits has named for the file's templates. With any, the page begins with a note of the class "limits", and
// prints nothing else. hasFoot is what HasFootTable says of the templates. With it or with limits, the class "fixed"
// keeps the sheets at their width.
func Write(out io.Writer, title string, file *docx.File, limits []string, hasFoot bool) error {
	w := &writer{
		out:      bufio.NewWriterSize(out, 32<<10),
		rules:    map[string]bool{},
		classes:  map[classKey]string{},
		images:   map[*docx.Image]string{},
		counter:  listCounter{lists: file.Lists(), counts: map[[2]int]int{}, begun: map[[2]int]bool{}},
		mirrored: file.Settings.On("w:mirrorMargins"),
	}

	class := "doc"
	if hasFoot || len(limits) > 0 {
		class += " fixed"
	}
	w.write(`<!doctype html><html lang="zh-CN"><head><meta charset="utf-8"><title>`, docx.Escape(title),
		`</title></head><body><div class="`, class, `">`)
	if len(limits) > 0 {
		w.write(`<div class="limits">请下载 Word 文件打印。网页无法准确显示模板中的以下内容：`,
			docx.Escape(strings.Join(limits, "；")), "。</div>")
	}

	for i, s := range file.Sections {
		w.writeSection(s, i == 0)
	}
	w.write("</div><style>", baseCSS, w.css.String(), "</style></body></html>")
	return w.out.Flush()
}

type writer struct {
	out     *bufio.Writer
	err     error
	css     strings.Builder
	rules   map[string]bool
	classes map[classKey]string
	images  map[*docx.Image]string
	counter listCounter
	// mirrored means that even pages swap the left and right margins.
	mirrored bool

	// Of the section that is being written:
	page       docx.Page
	listOffset int
}

// classKey identifies formatting by the nodes of the template, which all repetitions share.
type classKey struct {
	props, table *docx.Node
	variant      int
}

func (w *writer) write(texts ...string) {
	for _, s := range texts {
		_, w.err = w.out.WriteString(s) // the writer keeps its first error
	}
}

// addRule adds css to the page once, with a generated name in place of every &, and returns that name. The name is a
// hash of css, so that several documents can share a page of the console.
func (w *writer) addRule(css string) (name string) {
	h := fnv.New64a()
	_, _ = io.WriteString(h, css) // a hash does not fail
	// all 64 bits: a collision would print one letter's QR code on another
	name = "d" + strconv.FormatUint(h.Sum64(), 36)
	if !w.rules[name] {
		w.rules[name] = true
		w.css.WriteString(strings.ReplaceAll(css, "&", name) + "\n")
	}
	return name
}

// addStyle adds a CSS class with the declarations, and returns its name.
func (w *writer) addStyle(declarations string) string {
	return w.addRule(".doc .&{" + declarations + "}")
}

// cachedClass returns the CSS class for key. It calls declarations and adds the class only the first time.
func (w *writer) cachedClass(key classKey, declarations func() string) string {
	name, known := w.classes[key]
	if !known {
		name = w.addStyle(declarations())
		w.classes[key] = name
	}
	return name
}

func (w *writer) writeSection(s docx.Section, first bool) {
	p := s.Page()
	w.page, w.listOffset = p, s.ListOffset
	printed := "page:" + w.addPageRule(s, first)
	if !first && s.Props.Val("w:type") != "continuous" {
		printed += ";break-before:page"
	}

	w.write(
		`<section class="`,
		w.addRule(fmt.Sprintf("@media print{.doc .&{%s}}@media screen{.doc .&{width:%s;min-height:%s;padding:%s %s %s %s}}.doc .&{columns:%s}",
			printed, pt(p.Width), pt(p.Height), pt(p.Top), pt(p.Right), pt(p.Bottom), pt(p.Left), columnCount(s))),
		`">`,
	)

	w.writeScreenMargins(s)
	w.writeBody(s.Body)
	w.write("</section>")
}

// columnCount returns the CSS value for the number of text columns of a section.
func columnCount(s docx.Section) string {
	if n := s.Props.Child("w:cols").Int("w:num"); n > 1 {
		return fmt.Sprint(n)
	}
	return "auto"
}

// writeBlocks writes the paragraphs and tables in parent. width is the available width in twips.
func (w *writer) writeBlocks(parent *docx.Node, width int) {
	for n := range parent.Children {
		switch n.Name {
		case "w:p":
			w.writeParagraph(n)
		case "w:tbl":
			w.writeTable(n, width)
		}
		if w.err != nil {
			return
		}
	}
}

func (w *writer) writeParagraph(p *docx.Node) {
	props := p.Child("w:pPr")
	element := "p"
	extra := ""
	for _, r := range p.Kids {
		if r.Name == "w:r" && findGraphic(r) != nil {
			element, extra = "div", " p" // a text box holds paragraphs
		}
	}

	if level := props.Val("w:outlineLvl"); level != "" && level != "9" && element == "p" && len(p.Kids) > 1 {
		element = cmp.Or(map[string]string{"0": "h1"}[level], "h2")
	}
	if props.On("w:pageBreakBefore") {
		w.write(`<div class="page-start `, w.addStyle("break-before:page"), `"></div>`)
	}

	w.write(
		"<",
		element,
		` class="`,
		w.cachedClass(classKey{props: props, variant: docx.FontSize(p)}, func() string {
			return paragraphStyle(p, w.page.LinePitch)
		}),
		extra,
		`">`,
	)

	w.writeListNumber(props)
	empty := true
	for _, r := range p.Kids {
		if r.Name == "w:fldSimple" {
			r = r.Child("w:r")
		}
		if r != nil && r.Name == "w:r" && !r.Child("w:rPr").On("w:vanish") {
			w.writeRun(r)
			empty = empty && findGraphic(r).Find("wp:anchor") != nil
		}
	}

	if empty {
		w.write("<br>")
	}
	w.write("</", element, ">")
}

func (w *writer) writeRun(r *docx.Node) {
	props := r.Child("w:rPr")
	if g := findGraphic(r); g != nil {
		w.writeGraphic(g)
		return
	}
	w.write(`<span class="`, w.cachedClass(classKey{props: props}, func() string { return runStyle(props) }), `">`)
	if br := cmp.Or(r.Child("w:br"), r.Child("w:cr")); br.Attr("w:type") == "page" {
		w.write(`<span class="break"></span>`)
	} else if br != nil {
		w.write("<br>")
	}
	w.write(docx.Escape(runText(r)), "</span>")
}

// fieldSyntax matches the ASCII of a field's code. What remains of an EQ field are the characters that it draws.
var fieldSyntax = regexp.MustCompile(`[ -~]+`)

// runText returns the characters of a run, which has one child beside its properties.
func runText(r *docx.Node) string {
	for _, k := range r.Kids {
		switch k.Name {
		case "w:t", "w:sym":
			text, _ := characters(k, r.Child("w:rPr")) // FindLimits names an unknown symbol
			return text
		case "w:tab", "w:ptab":
			return "\t"
		case "w:noBreakHyphen":
			return "‑"
		case "w:instrText":
			return fieldSyntax.ReplaceAllString(k.Text, "")
		}
	}
	return ""
}
