package workplace

import (
	"sort"
	"strings"
	"unicode"
	"unicode/utf16"
)

// runes measures a text in UTF-16 units, which is never less than a vendor's count of characters.
func runes(text string) int { return len(utf16.Encode([]rune(text))) }

// cut returns text, or else its longest beginning with an ellipsis, whose size is within the limit. size may measure the escaped text or a
// whole message around it, so that no escape sequence is cut in two.
func cut(text string, limit int, size func(string) int) string {
	if size(text) <= limit {
		return text
	}
	all := []rune(text)
	n := sort.Search(len(all), func(n int) bool { return size(string(all[:n+1])+"…") > limit })
	return string(all[:n]) + "…"
}

// plain removes control characters other than line breaks, and those that change the direction of writing.
func plain(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if r != '\n' && unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) {
			return -1
		}
		return r
	}, text))
}

func line(text string) string { return strings.ReplaceAll(plain(text), "\n", " ") }
