package docx

import (
	"cmp"
	"slices"
	"strings"
)

const sides = " top left start bottom right end insideH insideV between "

// propertyOrder lists the properties that are kept, in the order that the schema requires. References to styles are not among them.
var propertyOrder = map[string]string{
	"w:pPr": " keepNext keepLines pageBreakBefore widowControl numPr pBdr shd tabs kinsoku wordWrap overflowPunct autoSpaceDE autoSpaceDN" +
		" snapToGrid spacing ind jc textAlignment outlineLvl rPr ",
	"w:rPr":        " rFonts b bCs i iCs strike dstrike vanish color spacing w kern position sz szCs highlight u bdr shd vertAlign em lang ",
	"w:tblPr":      " tblW jc tblInd tblBorders shd tblLayout tblCellMar ",
	"w:tcPr":       " tcW gridSpan vMerge tcBorders shd noWrap tcMar textDirection vAlign ",
	"w:numPr":      " ilvl numId ",
	"w:pBdr":       sides,
	"w:tblBorders": sides,
	"w:tcBorders":  sides,
	"w:tblCellMar": sides,
}

// Merge combines property sets, such as w:pPr, so that later layers override earlier ones. It drops the properties that are not
// in propertyOrder, changes no layer, and returns nil if all are nil.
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
		slices.SortFunc(merged.Kids, func(a, b *Node) int { return cmp.Compare(propertyRank(merged.Name, a), propertyRank(merged.Name, b)) })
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
	case base == nil || p.Name != "w:rFonts" && p.Name != "w:spacing" && p.Name != "w:ind":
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
}

// Page returns the paper size and margins of the section. The default is A4 with margins of one inch.
func (s Section) Page() Page {
	size, margin := s.Props.Child("w:pgSz"), s.Props.Child("w:pgMar")
	if margin == nil {
		margin = New("", "w:top", "1440", "w:right", "1440", "w:bottom", "1440", "w:left", "1440")
	}
	side := func(name string) int { return max(margin.Int(name), -margin.Int(name)) }
	return Page{cmp.Or(size.Int("w:w"), 11906), cmp.Or(size.Int("w:h"), 16838), side("w:top"), side("w:right"), side("w:bottom"), side("w:left") + side("w:gutter")}
}

// TextWidth is the width between the margins.
func (p Page) TextWidth() int { return max(1, p.Width-p.Left-p.Right) }

// FontSize returns a paragraph's largest font size in half points. It falls back on that of the paragraph mark, and then on 20.
func FontSize(p *Node) (size int) {
	for _, r := range p.Kids {
		if r.Name == "w:r" {
			size = max(size, r.Child("w:rPr", "w:sz").Int("w:val"))
		}
	}
	return cmp.Or(size, max(0, p.Child("w:pPr", "w:rPr", "w:sz").Int("w:val")), 20)
}

// LineHeight returns the height of a paragraph's lines in twips. Single spacing is taken as 1.3 times the size, as in Chinese fonts.
func LineHeight(p *Node) int {
	spacing, single := p.Child("w:pPr", "w:spacing"), FontSize(p)*13
	switch line := spacing.Int("w:line"); {
	case line <= 0:
		return single
	case spacing.Attr("w:lineRule") == "exact":
		return line
	case spacing.Attr("w:lineRule") == "atLeast":
		return max(line, single)
	default:
		return single * line / 240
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
