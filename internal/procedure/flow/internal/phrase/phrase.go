// Package phrase assembles and searches the Chinese sentences that describe a definition and its flaws.
package phrase

import (
	"slices"
	"strings"

	"gongzhi/internal/slicex"
)

// If returns words if condition is true, and "" otherwise.
func If(condition bool, words string) string {
	if condition {
		return words
	}
	return ""
}

// Join converts each element of a list to text, and joins the texts with 、.
func Join[T any](list []T, word func(T) string) string {
	return strings.Join(slicex.Map(list, word), "、")
}

// ContainsAny reports whether text contains one of the words.
func ContainsAny(text string, words ...string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(text, word) })
}
