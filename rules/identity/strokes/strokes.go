// Package strokes sorts Chinese names by stroke order (按姓氏笔画):
//
//  1. Fewer strokes come first. A compound surname counts by its first character.
//  2. Equal counts are compared stroke by stroke, in the order 横, 竖, 撇, 点, 折.
//  3. With the same first character, a name of two characters comes first, and then the next character decides.
//
// The table has the stroke sequence of about 6,900 simplified characters. The other characters of 通用规范汉字表 follow
// the character that precedes them in that list. Any other character of the basic block and extension A comes last
// among those with as many strokes. What is left, such as Latin letters, comes after all of them, by code point. NOTICE
// names the sources of the table.
package strokes

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"sync"

	"gongzhi/rules/identity"
)

// table has a line for each number of strokes: the number, a space, and the characters in order.
//
//go:embed table.txt
var table string

// ranks maps each character of the table to its position, from 1.
var ranks = sync.OnceValue(func() map[rune]int {
	all := map[rune]int{}
	for line := range strings.Lines(table) {
		_, chars, _ := strings.Cut(strings.TrimSpace(line), " ")
		for _, r := range chars {
			all[r] = len(all) + 1
		}
	}
	return all
})

// key returns a name's sort key: the stroke-order ranks of its characters. A 0 after the surname puts
// two-character names first.
func key(name string) []int {
	var k []int
	for _, r := range identity.BareName(name) {
		k = append(k, cmp.Or(ranks()[r], len(ranks())+int(r)))
	}
	if len(k) == 2 {
		return slices.Insert(k, 1, 0)
	}
	return k
}

// Compare compares two names in stroke order. Spaces, punctuation and a remark in brackets, as in
// 王芳（00012）, only break ties.
func Compare(a, b string) int {
	return cmp.Or(slices.Compare(key(a), key(b)), strings.Compare(a, b))
}

// Sorted returns a copy of the names in stroke order.
func Sorted(names []string) []string { return slices.SortedFunc(slices.Values(names), Compare) }

// InOrder reports whether the names are in stroke order.
func InOrder(names []string) bool { return slices.IsSortedFunc(names, Compare) }
