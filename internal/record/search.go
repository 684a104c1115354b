package record

import (
	"strings"
	"unicode"
)

// Searched is a text as searches compare it: letters small, and what a Chinese keyboard types in full width in half width.
func Searched(text string) string {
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
