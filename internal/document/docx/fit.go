package docx

import (
	"slices"
	"strconv"
	"strings"
)

// Fit returns the section with its text scaled down, to three quarters at most, so that it fits on one page. A section
// that has a page break or would still be too long keeps its size. The height is an estimate, because only the program
// that prints knows the fonts.
func (s Section) Fit() Section {
	for n := range s.Body.All {
		if n.Name == "w:br" && n.Attr("w:type") == "page" {
			return s
		}
	}
	for _, sixteenths := range []int{16, 15, 14, 13, 12} {
		scaled := s
		scaled.Props, scaled.Body = s.Props.Clone(), s.Body.Clone()
		scaleText(&Node{Kids: []*Node{scaled.Props, scaled.Body}}, sixteenths)
		page := scaled.Page()
		if EstimateHeight(scaled.Body, page.TextWidth(), page.LinePitch) <= page.TextHeight()*97/100 {
			return scaled
		}
	}
	return s
}

// scaleText multiplies the font sizes, spacing and first-line indents in a tree by sixteenths/16, in place.
func scaleText(root *Node, sixteenths int) {
	for n := range root.All {
		var lengths []string
		switch n.Name {
		case "w:sz", "w:szCs":
			lengths = []string{"w:val"}
		case "w:spacing":
			lengths = []string{"w:before", "w:after"}
			// lines close up faster than the type shrinks
			if rule := n.Attr("w:lineRule"); rule == "exact" || rule == "atLeast" {
				n.Set("w:line", strconv.Itoa(n.Int("w:line")*sixteenths*(sixteenths+16)/(16*32)))
			}
		case "w:docGrid":
			lengths = []string{"w:linePitch"}
		case "w:ind":
			lengths = []string{"w:firstLine"}
		}
		for _, name := range lengths {
			if n.Attr(name) != "" {
				n.Set(name, strconv.Itoa(n.Int(name)*sixteenths/16))
			}
		}
	}
}

// EstimateHeight returns the height of the paragraphs and tables in n when they are laid out in the given width, on a
// grid with the line pitch pitch. All are in twips.
func EstimateHeight(n *Node, width, pitch int) (total int) {
	const cellMargins, border = 216, 15
	for _, block := range n.Kids {
		if block.Name == "w:p" {
			total += estimateParagraphTwips(block, width, pitch)
		}
		for _, row := range block.Kids {
			if row.Name != "w:tr" {
				continue
			}
			tallest := row.Child("w:trPr", "w:trHeight").Int("w:val")
			cells := slices.DeleteFunc(slices.Clone(row.Kids), func(k *Node) bool { return k.Name != "w:tc" })
			for i, w := range CellWidths(row, Columns(block)) {
				tallest = max(tallest, EstimateHeight(cells[i], w-cellMargins, pitch))
			}
			total += tallest + border
		}
	}
	return total
}

func estimateParagraphTwips(p *Node, width, pitch int) int {
	const emuPerTwip = 635
	spacing, indent := p.Child("w:pPr", "w:spacing"), p.Child("w:pPr", "w:ind")
	char := max(2, FontSize(p)*10+p.Child("w:r", "w:rPr", "w:spacing").Int("w:val"))
	perLine := max(1, (width-indent.Int("w:left")-indent.Int("w:right"))/char) * 2
	lines, halves := 0, 2*indent.Int("w:firstLine")/char
	for line := range strings.SplitSeq(Text(p), "\n") {
		lines, halves = lines+max(1, (halves+HalfWidths(line)+perLine-1)/perLine), 0
	}
	return spacing.Int("w:before") + spacing.Int("w:after") +
		max(lines*LineHeight(p, pitch), p.Find("wp:inline").Child("wp:extent").Int("cy")/emuPerTwip)
}

// HalfWidths returns the width of a text in half characters: letters and digits take one, Chinese characters two.
func HalfWidths(text string) (n int) {
	for _, r := range text {
		n++
		if r >= 0x2E80 {
			n++
		}
	}
	return n
}
