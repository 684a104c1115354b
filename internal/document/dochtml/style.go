package dochtml

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"gongzhi/internal/document/docx"
)

// pt formats a length in twips, Word's unit of 1/20 point, as a CSS length in points.
func pt(twips int) string { return strconv.FormatFloat(float64(twips)/20, 'f', -1, 64) + "pt" }

var (
	hexColour  = regexp.MustCompile(`^[0-9A-Fa-f]{6}$`)
	colourName = regexp.MustCompile(`^[A-Za-z]{3,12}$`)
)

// cssColour returns "#" + value if value is six hexadecimal digits. For any other value it returns the second argument.
func cssColour(value, otherwise string) string {
	if hexColour.MatchString(value) {
		return "#" + value
	}
	return otherwise
}

// cssString quotes a text for CSS. It escapes all ASCII characters but letters, digits and spaces.
func cssString(text string) string {
	var b strings.Builder
	for _, r := range text {
		if r >= 0xA0 || r == ' ' || (r >= '0' && r <= '9') || (r|0x20 >= 'a' && r|0x20 <= 'z') {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, `\%x `, r)
		}
	}
	return `"` + b.String() + `"`
}

// fontFamily returns the CSS font list for a w:rFonts element. It adds similar fallback fonts, because few computers
// have the fonts of official documents.
func fontFamily(fonts *docx.Node) string {
	var names []string
	asian := fonts.Attr("w:eastAsia")
	for _, name := range []string{fonts.Attr("w:ascii"), asian} {
		if _, symbolic := symbolFonts[name]; name != "" && !symbolic {
			names = append(names, cssString(name))
		}
	}

	const song = `"Source Han Serif SC","Noto Serif CJK SC",SimSun,serif`
	switch {
	case strings.Contains(asian, "小标宋"):
		names = append(names, `"Doc Title"`)
	case strings.Contains(asian, "仿宋"):
		names = append(names, "FangSong,STFangsong,FandolFang")
	case strings.Contains(asian, "楷"):
		names = append(names, "KaiTi,STKaiti")
	case strings.Contains(asian, "黑"), strings.Contains(asian, "等线"):
		names = append(names, `SimHei,"Source Han Sans SC","Noto Sans CJK SC",sans-serif`)
	}

	return strings.Join(append(names, song), ",")
}

// runStyle returns the CSS for the properties of a Word text run.
func runStyle(props *docx.Node) string {
	// Narrowed characters are set smaller, so that they keep to their lines.
	size := 10 * cmp.Or(props.Child("w:sz").Int("w:val"), 20) * min(100, widthPercent(props)) / 100
	// The paragraph sets the height of its lines: fonts with different baselines would add to it.
	css := "line-height:0;font-family:" + fontFamily(props.Child("w:rFonts")) + ";font-size:" + pt(size) +
		";color:" + cssColour(props.Val("w:color"), "#000")
	for _, on := range []docx.Attr{
		{Name: "w:b", Value: "font-weight:700"},
		{Name: "w:i", Value: "font-style:italic"},
		{Name: "w:caps", Value: "text-transform:uppercase"},
		{Name: "w:smallCaps", Value: "font-variant:small-caps"},
		{Name: "w:em", Value: "text-emphasis:dot;text-emphasis-position:under"},
		{Name: "w:dstrike", Value: "text-decoration:line-through double"},
		{Name: "w:strike", Value: "text-decoration:line-through"},
		{Name: "w:u", Value: "text-decoration:underline;text-underline-offset:.2em"},
	} {
		if props.On(on.Name) {
			css += ";" + on.Value
		}
	}

	if spacing := props.Child("w:spacing").Int("w:val"); spacing != 0 {
		css += ";letter-spacing:" + pt(spacing)
	}
	if align := map[string]string{"superscript": "super", "subscript": "sub"}[props.Val("w:vertAlign")]; align != "" {
		css += ";font-size:.65em;vertical-align:" + align
	}
	if raised := props.Child("w:position").Int("w:val"); raised != 0 {
		css += ";position:relative;bottom:" + pt(10*raised)
	}
	if colour := props.Val("w:highlight"); colourName.MatchString(colour) {
		css += ";background:" + colour
	}
	if props.On("w:bdr") {
		css += ";border:" + borderStyle(props.Child("w:bdr"))
	}

	return css + shadingStyle(props)
}

// widthPercent returns the width of a run's characters, as a percentage of their normal width.
func widthPercent(props *docx.Node) int { return cmp.Or(max(0, props.Child("w:w").Int("w:val")), 100) }

func shadingStyle(props *docx.Node) string {
	if fill := cssColour(props.Child("w:shd").Attr("w:fill"), ""); fill != "" {
		return ";background:" + fill
	}
	return ""
}

// alignment returns the CSS text-align value for a paragraph's or table's properties.
func alignment(props *docx.Node) string {
	return cmp.Or(
		map[string]string{
			"center":     "center",
			"right":      "right",
			"end":        "right",
			"both":       "justify",
			"distribute": "justify",
		}[props.Val("w:jc")],
		"left",
	)
}

// paragraphStyle returns the CSS for a paragraph on a page whose grid has the line pitch pitch.
func paragraphStyle(p *docx.Node, pitch int) string {
	props, size := p.Child("w:pPr"), docx.FontSize(p)*10
	spacing, ind := props.Child("w:spacing"), props.Child("w:ind")
	indent := func(name string) int { return cmp.Or(ind.Int(name+"Chars")*size/100, ind.Int(name)) }

	css := fmt.Sprintf(
		"font-size:%s;line-height:%s;text-align:%s;text-indent:%s;margin:%s %s %s %s",
		pt(size),
		pt(docx.LineHeight(p, pitch)),
		alignment(props),
		pt(cmp.Or(-indent("w:hanging"), indent("w:firstLine"))),
		pt(spacing.Int("w:before")),
		pt(cmp.Or(indent("w:right"), indent("w:end"))),
		pt(spacing.Int("w:after")),
		pt(cmp.Or(ind.Int("w:left"), ind.Int("w:start"), indent("w:left"))),
	)

	if props.Val("w:jc") == "distribute" {
		css += ";text-align-last:justify"
	}
	if props.On("w:keepNext") {
		css += ";break-after:avoid"
	}

	for _, name := range sides {
		if line := findSide(props.Child("w:pBdr"), name); line != nil {
			css += fmt.Sprintf(";border-%s:%s;padding-%s:%dpt", name, borderStyle(line), name, line.Int("w:space"))
		}
	}

	return css + shadingStyle(props)
}

var sides = []string{"top", "right", "bottom", "left"}

// findSide returns one side of a set of borders or margins. Word also calls the left side "start" and
// the right one "end".
func findSide(set *docx.Node, name string) *docx.Node {
	return cmp.Or(set.Child("w:"+name), set.Child("w:"+map[string]string{"left": "start", "right": "end"}[name]))
}

func borderStyle(line *docx.Node) string {
	kind, width := line.Attr("w:val"), max(2, line.Int("w:sz"))*20/8
	switch {
	case kind == "" || kind == "nil" || kind == "none":
		return "none"
	case kind == "double" || strings.Contains(kind, "Thi"): // thinThick… and thickThin…
		kind, width = "double", max(45, width*3)
	case strings.Contains(strings.ToLower(kind), "dash"):
		kind = "dashed"
	case kind != "dotted":
		kind = "solid"
	}
	return pt(width) + " " + kind + " " + cssColour(line.Attr("w:color"), "#000")
}
