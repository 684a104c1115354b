package docx

import (
	"cmp"
	"slices"
	"strings"
)

// Word stores formatting in property sets, such as w:pPr for a paragraph and w:rPr for a run of text. This file
// merges such sets, as is needed when one style overrides another.

const sides = " top left start bottom right end insideH insideV tl2br tr2bl between bar "

// propertyOrder lists the properties that are kept, in the order that the schema requires.
var propertyOrder = map[string]string{
	"w:pPr": " pStyle keepNext keepLines pageBreakBefore framePr widowControl numPr suppressLineNumbers pBdr shd tabs suppressAutoHyphens" +
		" kinsoku wordWrap overflowPunct topLinePunct autoSpaceDE autoSpaceDN bidi adjustRightInd snapToGrid spacing ind contextualSpacing" +
		" mirrorIndents suppressOverlap jc textDirection textAlignment textboxTightWrap outlineLvl cnfStyle rPr ",
	"w:rPr": " rStyle rFonts b bCs i iCs caps smallCaps strike dstrike outline shadow emboss imprint noProof snapToGrid vanish webHidden" +
		" color spacing w kern position sz szCs highlight u effect bdr shd fitText vertAlign rtl cs em lang eastAsianLayout specVanish ",
	"w:tblPr": " tblStyle tblpPr tblOverlap bidiVisual tblStyleRowBandSize tblStyleColBandSize tblW jc tblCellSpacing tblInd tblBorders shd" +
		" tblLayout tblCellMar tblLook ",
	"w:tcPr": " cnfStyle tcW gridSpan hMerge vMerge tcBorders shd noWrap tcMar textDirection tcFitText vAlign hideMark ",
	"w:settings": " mirrorMargins alignBordersAndEdges bordersDoNotSurroundHeader bordersDoNotSurroundFooter gutterAtTop defaultTabStop" +
		" autoHyphenation evenAndOddHeaders bookFoldRevPrinting bookFoldPrinting bookFoldPrintingSheets drawingGridHorizontalSpacing" +
		" drawingGridVerticalSpacing noPunctuationKerning characterSpacingControl printTwoOnOne strictFirstAndLastChars noLineBreaksAfter" +
		" noLineBreaksBefore compat themeFontLang clrSchemeMapping decimalSymbol listSeparator ",
	"w:numPr":      " ilvl numId ",
	"w:pBdr":       sides,
	"w:tblBorders": sides,
	"w:tcBorders":  sides,
	"w:tblCellMar": sides,
}

// Merge combines property sets, such as w:pPr, so that later layers override earlier ones. It drops the properties that
// are not in propertyOrder, changes no layer, and returns nil if all are nil.
func Merge(layers ...*Node) (merged *Node) {
	for _, layer := range layers {
		if layer == nil {
			continue
		}
		if merged == nil {
			merged = New(layer.Name)
		}
		for _, p := range layer.Kids {
			if propertyRank(merged.Name, p) < 0 {
				continue
			}
			i := slices.IndexFunc(merged.Kids, func(k *Node) bool { return k.Name == p.Name })
			if i < 0 {
				i, merged.Kids = len(merged.Kids), append(merged.Kids, nil)
			}
			merged.Kids[i] = overrideProperty(merged.Kids[i], p)
		}
	}
	if merged != nil {
		slices.SortFunc(merged.Kids, func(a, b *Node) int {
			return cmp.Compare(propertyRank(merged.Name, a), propertyRank(merged.Name, b))
		})
	}
	return merged
}

// propertyRank returns the sort position of property p within a set such as w:pPr, or -1 if p is not kept.
func propertyRank(set string, p *Node) int {
	return strings.Index(propertyOrder[set], " "+strings.TrimPrefix(p.Name, "w:")+" ")
}

// overrideProperty returns the property p combined with the inherited one, base, which may be nil.
func overrideProperty(base, p *Node) *Node {
	switch {
	case propertyOrder[p.Name] != "":
		return Merge(base, p)
	case base == nil || (p.Name != "w:rFonts" && p.Name != "w:spacing" && p.Name != "w:ind" && p.Name != "w:framePr"):
		return p
	}

	both := &Node{Name: p.Name, Attrs: base.Attrs}
	if p.Attr("w:firstLine")+p.Attr("w:hanging") != "" {
		both.Unset("w:firstLine", "w:hanging", "w:firstLineChars", "w:hangingChars")
	}
	for _, a := range p.Attrs {
		both.Unset(a.Name + "Theme")
	}

	for _, a := range p.Attrs {
		both.Set(a.Name, a.Value)
	}
	return both
}

// Page is the layout of a section, in twips (1/20 point).
type Page struct {
	Width, Height, Top, Right, Bottom, Left int
	// LinePitch is the distance between the lines of the page's grid, or 0 without one.
	LinePitch int
}

// Page returns the paper size and margins of the section. The default is A4 with margins of one inch.
func (s Section) Page() Page {
	size, margin := s.Props.Child("w:pgSz"), s.Props.Child("w:pgMar")
	if margin == nil {
		margin = New("", "w:top", "1440", "w:right", "1440", "w:bottom", "1440", "w:left", "1440")
	}
	side := func(name string) int { return max(margin.Int(name), -margin.Int(name)) }

	p := Page{
		Width:  cmp.Or(size.Int("w:w"), 11906),
		Height: cmp.Or(size.Int("w:h"), 16838),
		Top:    side("w:top"),
		Right:  side("w:right"),
		Bottom: side("w:bottom"),
		Left:   side("w:left") + side("w:gutter"),
	}

	if grid := s.Props.Child("w:docGrid"); grid.Attr("w:type") != "" && grid.Attr("w:type") != "default" {
		p.LinePitch = max(0, grid.Int("w:linePitch"))
	}
	return p
}

// TextHeight is the height between the margins.
func (p Page) TextHeight() int { return max(1, p.Height-p.Top-p.Bottom) }

// TextWidth is the width between the margins.
func (p Page) TextWidth() int { return max(1, p.Width-p.Left-p.Right) }

// FontSize returns a paragraph's largest font size in half points. It falls back on that of the paragraph
// mark, and then on 20.
func FontSize(p *Node) (size int) {
	for _, r := range p.Kids {
		if r.Name == "w:r" {
			size = max(size, r.Child("w:rPr", "w:sz").Int("w:val"))
		}
	}
	return cmp.Or(size, max(0, p.Child("w:pPr", "w:rPr", "w:sz").Int("w:val")), 20)
}

// LineHeight returns the height of a paragraph's lines in twips. Single spacing is taken as 1.3 times the size, as in
// Chinese fonts. On a grid with the line pitch pitch, a line takes a whole number of the grid's lines.
func LineHeight(p *Node, pitch int) int {
	props := p.Child("w:pPr")
	spacing, single := props.Child("w:spacing"), FontSize(p)*13
	unit, least := single, 0
	if pitch > 0 && (props.Child("w:snapToGrid") == nil || props.On("w:snapToGrid")) {
		single = (single + pitch - 1) / pitch * pitch
		unit, least = pitch, single
	}

	switch line := spacing.Int("w:line"); {
	case line <= 0:
		return single
	case spacing.Attr("w:lineRule") == "exact":
		return line
	case spacing.Attr("w:lineRule") == "atLeast":
		return max(line, single)
	default:
		return max(least, unit*line/240)
	}
}

// Columns returns the widths of a table's grid columns, in twips.
func Columns(table *Node) (widths []int) {
	for c := range table.Child("w:tblGrid").Children {
		widths = append(widths, max(1, c.Int("w:w")))
	}
	return widths
}

// Span returns the number of grid columns that a cell covers.
func Span(cell *Node) int { return min(max(1, cell.Child("w:tcPr", "w:gridSpan").Int("w:val")), 1000) }

// CellWidths returns the widths of a row's cells in a grid.
func CellWidths(row *Node, grid []int) (widths []int) {
	at := max(0, row.Child("w:trPr", "w:gridBefore").Int("w:val"))
	for _, cell := range row.Kids {
		if cell.Name == "w:tc" {
			width := 0
			for _, w := range grid[min(at, len(grid)):min(at+Span(cell), len(grid))] {
				width += w
			}
			widths, at = append(widths, max(1, width)), at+Span(cell)
		}
	}
	return widths
}

// Text returns the text of a subtree: a line for each paragraph, and one for each row with its cells joined by " | ".
func Text(n *Node) string {
	var parts []string
	for k := range n.Children {
		if !strings.HasSuffix(k.Name, "Pr") && k.Name != "w:tblGrid" {
			parts = append(parts, Text(k))
		}
	}

	switch n.Name {
	case "w:t":
		return n.Text
	case "w:br":
		return "\n"
	case "w:tab":
		return "\t"
	case "w:tr":
		return strings.Join(parts, " | ")
	case "w:body", "w:tbl", "w:tc", "w:hdr", "w:ftr", "w:txbxContent":
		return strings.Join(parts, "\n")
	}

	return strings.Join(parts, "")
}
