package main

import (
	"cmp"
	"go/ast"
	"go/token"
	"slices"
)

// findBareAnds returns the conditions with && that are operands of || and have no brackets.
func findBareAnds(file *ast.File) []ast.Expr {
	var bare []ast.Expr
	for node := range ast.Preorder(file) {
		or, ok := node.(*ast.BinaryExpr)
		if !ok || or.Op != token.LOR {
			continue
		}
		for _, operand := range []ast.Expr{or.X, or.Y} {
			if and, ok := operand.(*ast.BinaryExpr); ok && and.Op == token.LAND {
				bare = append(bare, and)
			}
		}
	}
	return bare
}

// withBrackets returns the text with brackets around each bare &&. A rule of gofmt -r would lose the comments and
// line breaks inside the condition.
func (s source) withBrackets() string {
	type insertion struct {
		offset  int
		bracket string
	}
	var insertions []insertion
	for _, and := range findBareAnds(s.syntax) {
		insertions = append(insertions,
			insertion{s.positions.Offset(and.Pos()), "("},
			insertion{s.positions.Offset(and.End()), ")"},
		)
	}

	// The last comes first, so that the other offsets stay valid.
	slices.SortFunc(insertions, func(a, b insertion) int { return cmp.Compare(b.offset, a.offset) })
	text := s.text
	for _, at := range insertions {
		text = text[:at.offset] + at.bracket + text[at.offset:]
	}
	return text
}
