package main

import (
	"go/ast"
	"strings"
	"unicode/utf8"
)

const (
	// maxWidth is the most characters in a line. A tab counts as tabWidth.
	maxWidth = 120
	tabWidth = 4
	// maxBesideString is the most characters that a wider line may have beside its longest string.
	maxBesideString = 60
)

// findWideLines returns the numbers of the lines that exceed maxWidth for another reason than one long string.
func (s source) findWideLines() []int {
	longestString := map[int]int{} // by line
	for node := range ast.Preorder(s.syntax) {
		if literal, ok := node.(*ast.BasicLit); ok {
			first := s.positions.Line(literal.Pos())
			for i, part := range strings.Split(literal.Value, "\n") {
				longestString[first+i] = max(longestString[first+i], width(part))
			}
		}
	}

	var wide []int
	for i, line := range strings.Split(s.text, "\n") {
		if isTooWide(line, longestString[i+1]) {
			wide = append(wide, i+1)
		}
	}
	return wide
}

func isTooWide(line string, longestString int) bool {
	if width(line) <= maxWidth {
		return false
	}
	if longestString == 0 {
		return true
	}

	// The spaces with which gofmt aligns a field's tag are not the writer's choice.
	unaligned := strings.Join(strings.Fields(line), " ")
	return width(unaligned)-longestString > maxBesideString
}

func width(text string) int {
	return utf8.RuneCountInString(text) + strings.Count(text, "\t")*(tabWidth-1)
}
