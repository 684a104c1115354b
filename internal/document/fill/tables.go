package fill

import (
	"reflect"
	"slices"
	"strconv"

	"gongzhi/internal/document/docx"
)

// This file fills the template blocks that repeat table cells, so that the items of a list stand side by side.

func isCell(s *step) bool { return s.node != nil && s.node.Name == "w:tc" }

// emptyCell returns a cell with the properties of another.
func emptyCell(like *docx.Node) *docx.Node {
	return docx.New("w:tc").Add(like.Child("w:tcPr"), docx.Hairline())
}

// flowIntoRows yields table rows with one list item in each cell, until the list ends. The row's first cell is the
// pattern of all cells. It reports whether the consumer wants more.
func (f *filler) flowIntoRows(s *step, sc *scope, list reflect.Value, yield func(*docx.Node) bool) bool {
	pattern := s.kids[0]
	first := slices.IndexFunc(pattern.kids, isCell)
	for i := 0; first >= 0 && i < list.Len(); {
		row := docx.New("w:tr")
		for _, k := range pattern.kids {
			switch {
			case !isCell(k):
				if k.fixed {
					row.Add(k.node)
				}
			case i < list.Len():
				cell := docx.New("w:tc").Add(k.node.Child("w:tcPr"))
				for _, content := range f.fillElement(pattern.kids[first], sc.itemScope(list, i)).Kids {
					if content.Name != "w:tcPr" {
						cell.Add(content)
					}
				}
				row.Add(cell)
				i++
			default:
				row.Add(emptyCell(k.node))
			}
		}
		if !yield(row) {
			return false
		}
	}

	return true
}

// splitCell yields one cell for each list item, or one empty cell. f.shares records how they divide the width.
// False means stop.
func (f *filler) splitCell(s *step, sc *scope, list reflect.Value, yield func(*docx.Node) bool) bool {
	if !hasValue(list) {
		i := slices.IndexFunc(s.kids, isCell)
		return i < 0 || yield(emptyCell(s.kids[i].node))
	}

	var cells []*docx.Node
	for i := range list.Len() {
		cells = append(cells, f.collectSteps(s.kids, sc.itemScope(list, i))...)
	}
	if f.shares == nil {
		f.shares = map[*docx.Node]share{}
	}

	for i, cell := range cells {
		own := &docx.Node{Name: cell.Name, Kids: cell.Kids}
		f.shares[own] = share{i, len(cells)}
		if !yield(own) {
			return false
		}
	}

	return true
}

// rebuildGrid returns a copy of a table whose cells splitCell has divided. The copy's column grid has a
// boundary at every cell edge.
func (f *filler) rebuildGrid(table *docx.Node) *docx.Node {
	grid, lines := docx.Columns(table), []int{0}
	edges := map[*docx.Node][]int{}
	for _, row := range table.Kids {
		if row.Name == "w:tr" {
			edges[row] = f.cellEdges(row, grid)
			lines = append(lines, edges[row]...)
		}
	}

	slices.Sort(lines)
	lines = slices.Compact(lines)
	columns := docx.New("w:tblGrid")
	for i, line := range lines[1:] {
		columns.Add(docx.New("w:gridCol", "w:w", strconv.Itoa(line-lines[i])))
	}

	out := docx.New("w:tbl").Add(table.Child("w:tblPr"), columns)
	for _, row := range table.Kids {
		if row.Name != "w:tr" {
			continue
		}

		placed, at := docx.New("w:tr"), edges[row]
		for _, cell := range row.Kids {
			if cell.Name == "w:tc" {
				span := slices.Index(lines, at[1]) - slices.Index(lines, at[0])
				props := docx.Merge(cell.Child("w:tcPr"), docx.New("w:tcPr").Add(
					docx.New("w:tcW", "w:w", strconv.Itoa(at[1]-at[0]), "w:type", "dxa"),
					docx.Val("w:gridSpan", strconv.Itoa(span)),
				))
				content := slices.DeleteFunc(slices.Clone(cell.Kids), func(k *docx.Node) bool {
					return k.Name == "w:tcPr"
				})
				cell, at = docx.New("w:tc").Add(props).Add(content...), at[1:]
			}
			placed.Add(cell)
		}

		out.Add(placed)
	}

	return out
}

// cellEdges returns where the cells of a row begin and end, in twips from its left edge.
func (f *filler) cellEdges(row *docx.Node, grid []int) []int {
	original := docx.New("w:tr")
	for _, cell := range row.Kids {
		if cell.Name == "w:tc" && f.shares[cell].index == 0 {
			original.Add(cell)
		}
	}
	edges := []int{0}
	for i, width := range docx.CellWidths(original, grid) {
		left, parts := edges[len(edges)-1], max(1, f.shares[original.Kids[i]].of)
		for part := range parts {
			edges = append(edges, left+width*(part+1)/parts)
		}
	}
	return edges
}
