package docx

import (
	"iter"
	"slices"
	"strings"
)

// This file adds Word's "keep with next" setting to a document, so that a page break never separates a signature from
// the text that it signs.

// maxSignedRows is the most rows of signatures that are kept on one page. A table with more is a list, which
// may break anywhere.
const maxSignedRows = 15

// KeepTextWithSignatures returns the section with each signature kept on the page of the paragraph or row before it, so
// that no seal stands on a page without text (GB/T 9704-2012, 7.3.5.5). The body is still read lazily.
func (s Section) KeepTextWithSignatures() Section {
	body := s.Body
	s.Body = &Node{
		Name: body.Name,
		More: func(yield func(*Node) bool) {
			k := keeper{page: s.Page(), props: map[*Node]*Node{}}
			k.yieldKept(body.Children, false, yield)
		},
	}
	return s
}

// keeper adds Word's "keep with next". It copies what it changes, because filled documents share nodes
// with their template.
type keeper struct {
	page Page
	// props has the changed properties by their originals, so that all repetitions of a paragraph or row
	// still share them.
	props map[*Node]*Node
}

// yieldKept yields the blocks of a body or the rows of a table. signatureFollows says whether a signature
// comes after the last.
func (k keeper) yieldKept(nodes iter.Seq[*Node], signatureFollows bool, yield func(*Node) bool) {
	var held []*Node // the last node with content, and the spacers after it
	release := func(withNext bool) bool {
		for _, n := range held {
			parts := []*Node{k.keep(n, withNext)}
			if withNext && n.Name == "w:tbl" {
				parts = k.adaptToLibreOffice(parts[0])
			}
			for _, part := range parts {
				if !yield(part) {
					return false
				}
			}
		}
		held = held[:0]
		return true
	}

	for n := range nodes {
		if !isSpacer(n) && !release(beginsWithSignature(n)) {
			return
		}
		held = append(held, n)
	}

	release(signatureFollows)
}

// keep returns n, kept with the next node if withNext is set. In a table it also keeps the signed rows with the
// rows before them.
func (k keeper) keep(n *Node, withNext bool) *Node {
	switch {
	case n.Name == "w:tbl":
		return k.keepRows(n, withNext)
	case !withNext:
		return n
	}

	kept := *n
	kept.Kids = slices.Clone(n.Kids)
	for i, kid := range kept.Kids {
		switch kid.Name {
		case "w:tc", "w:p":
			kept.Kids[i] = k.keep(kid, true)
		case "w:pPr":
			if k.props[kid] == nil {
				k.props[kid] = Merge(kid, New("w:pPr").Add(New("w:keepNext")))
			}
			kept.Kids[i] = k.props[kid]
		}
	}

	return &kept
}

func (k keeper) keepRows(table *Node, withNext bool) *Node {
	if countLeadingSignedRows(table) > maxSignedRows {
		return table
	}
	return WithRows(table, func(yield func(*Node) bool) { k.yieldKept(Rows(table), withNext, yield) })
}

// adaptToLibreOffice returns a table that is kept with the next block in a form in which LibreOffice does keep it. That
// program (7.4) does not if the table began on an earlier page, so the ending of a long table becomes a table of its
// own. Neither does it if the table has only one row that must not break, so such a row may break.
func (k keeper) adaptToLibreOffice(table *Node) (parts []*Node) {
	start, ending := SplitOffEnding(table)
	if start != nil {
		if len(ending) == 0 || !k.fillsHalfAPage(table) {
			return []*Node{table}
		}
		parts = append(parts, start)
	}
	if len(ending) == 1 {
		ending[0] = k.allowBreak(ending[0])
	}
	return append(parts, WithRows(table, nil).Add(ending...))
}

// allowBreak returns a copy of a row within which a page may break.
func (k keeper) allowBreak(row *Node) *Node {
	props := row.Child("w:trPr")
	if props == nil {
		return row
	}
	if k.props[props] == nil {
		others := slices.DeleteFunc(slices.Clone(props.Kids), func(p *Node) bool { return p.Name == "w:cantSplit" })
		k.props[props] = New(props.Name).Add(others...)
	}
	changed := New(row.Name).Add(row.Kids...)
	changed.Kids[slices.Index(row.Kids, props)] = k.props[props]
	return changed
}

func (k keeper) fillsHalfAPage(table *Node) bool {
	height := 0
	for row := range Rows(table) {
		alone := New("w:body").Add(WithRows(table, nil).Add(row))
		height += EstimateHeight(alone, k.page.TextWidth(), k.page.LinePitch)
		if height > k.page.TextHeight()/2 {
			return true
		}
	}
	return false
}

// isSpacer reports whether n prints nothing and does not break the page.
func isSpacer(n *Node) bool {
	switch n.Name {
	case "w:tbl":
		return n.Find("w:tr") == nil
	case "w:p":
		return !hasText(n) && !BreaksPage(n)
	}
	return false
}

func hasText(p *Node) bool {
	for n := range p.All {
		if strings.TrimSpace(n.Text) != "" {
			return true
		}
	}
	return false
}

// BreaksPage reports whether a paragraph starts a page or holds a page break.
func BreaksPage(p *Node) bool {
	isBreak := func(run *Node) bool { return run.Child("w:br").Attr("w:type") == "page" }
	return p.Child("w:pPr").On("w:pageBreakBefore") || slices.ContainsFunc(p.Kids, isBreak)
}

func beginsWithSignature(n *Node) bool {
	switch n.Name {
	case "w:tbl":
		signed := countLeadingSignedRows(n)
		return signed > 0 && signed <= maxSignedRows
	case "w:tr", "w:tc":
		return slices.ContainsFunc(n.Kids, beginsWithSignature)
	}
	return n.Signature
}

// countLeadingSignedRows counts the signed rows that follow a table's header, and stops once there are more
// than maxSignedRows.
func countLeadingSignedRows(table *Node) (signed int) {
	for row := range Rows(table) {
		if IsHeaderRow(row) {
			continue
		}
		if signed > maxSignedRows || !beginsWithSignature(row) {
			break
		}
		signed++
	}
	return signed
}

// IsKeptWithNext reports whether a paragraph or row stays on the page of what follows it. A row's first
// paragraph decides for it.
func IsKeptWithNext(n *Node) bool { return n.Find("w:p").Child("w:pPr").On("w:keepNext") }
