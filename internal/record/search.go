package record

import (
	"slices"
	"strings"
	"unicode"

	"gongzhi/internal/procedure/plaintext"
)

// NormalizeForSearch normalizes a text for search: lower case, and full-width characters converted to half width.
func NormalizeForSearch(text string) string {
	return strings.Map(func(r rune) rune { return unicode.ToLower(plaintext.HalfWidth(r)) }, text)
}

// SearchWords returns a search text's distinct words, sorted. It splits at spaces and, if any word remains, at list
// marks and quotes.
func SearchWords(text string) []string {
	words := strings.FieldsFunc(text, func(r rune) bool {
		return unicode.IsSpace(r) || strings.ContainsRune(`,，、;；"“”「」『』`, r)
	})
	if len(words) == 0 {
		words = strings.Fields(text)
	}
	slices.Sort(words)
	return slices.Compact(words)
}
