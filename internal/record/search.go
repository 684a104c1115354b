package record

import (
	"strings"
	"unicode"
)

// NormalizeForSearch normalizes a text for search: lower case, and full-width characters converted to half width.
func NormalizeForSearch(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= '！' && r <= '～':
			r -= '！' - '!'
		case r == '　':
			return ' '
		}
		return unicode.ToLower(r)
	}, text)
}
