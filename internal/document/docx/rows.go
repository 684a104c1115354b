package docx

import (
	"iter"
	"slices"
)

// Rows iterates over the rows of a table.
func Rows(table *Node) iter.Seq[*Node] {
	return func(yield func(*Node) bool) {
		for n := range table.Children {
			if isRow(n) && !yield(n) {
				return
			}
		}
	}
}

// WithRows returns a table with the properties and columns of another, and with the given rows.
func WithRows(table *Node, rows iter.Seq[*Node]) *Node {
	return &Node{
		Name:  table.Name,
		Attrs: table.Attrs,
		Kids:  slices.DeleteFunc(slices.Clone(table.Kids), isRow),
		More:  rows,
	}
}

func isRow(n *Node) bool { return n.Name == "w:tr" }

// IsHeaderRow reports whether a row is repeated on each page of its table.
func IsHeaderRow(row *Node) bool { return row.Child("w:trPr").On("w:tblHeader") }

// IsFloating reports whether a table has a place of its own on the page.
func IsFloating(table *Node) bool { return table.Child("w:tblPr", "w:tblpPr") != nil }

// IsMergedWithAbove reports whether a cell continues the one above it.
func IsMergedWithAbove(cell *Node) bool {
	merge := cell.Child("w:tcPr", "w:vMerge")
	return merge != nil && merge.Attr("w:val") != "restart"
}

// SplitOffEnding returns the last rows of a table if they are kept with each other or with the next block, and a table
// of the rows before them. That table is nil if no page may break within the whole.
func SplitOffEnding(table *Node) (start *Node, ending []*Node) {
	before := 0
	joined := true
	for row := range Rows(table) {
		if !joined && !slices.ContainsFunc(row.Kids, IsMergedWithAbove) {
			before += len(ending)
			ending = ending[:0]
		}
		ending = append(ending, row)
		joined = IsKeptWithNext(row) || IsHeaderRow(row)
	}

	switch {
	case before == 0:
		return nil, ending
	case !slices.ContainsFunc(ending, IsKeptWithNext):
		return table, nil
	}

	return WithRows(table, func(yield func(*Node) bool) {
		left := before
		for row := range Rows(table) {
			if left == 0 || !yield(row) {
				return
			}
			left--
		}
	}), ending
}
