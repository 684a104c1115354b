package workplace

import (
	"sort"
	"strings"
	"unicode"
	"unicode/utf16"
)

// utf16Length measures a text in UTF-16 units, which is never less than a vendor's count of characters.
func utf16Length(text string) int { return len(utf16.Encode([]rune(text))) }

// truncate returns text if size(text) is within limit, and otherwise the longest prefix that fits with an ellipsis
// appended. size may measure the escaped text or a whole message around it, so that no escape sequence is cut in two.
func truncate(text string, limit int, size func(string) int) string {
	if size(text) <= limit {
		return text
	}
	all := []rune(text)
	n := sort.Search(len(all), func(n int) bool { return size(string(all[:n+1])+"…") > limit })
	return string(all[:n]) + "…"
}

// stripControls removes bidirectional marks, surrounding white space and control characters. It keeps the line
// feeds within the text.
func stripControls(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if (r != '\n' && unicode.IsControl(r)) || unicode.Is(unicode.Bidi_Control, r) {
			return -1
		}
		return r
	}, text))
}

func singleLine(text string) string { return strings.ReplaceAll(stripControls(text), "\n", " ") }
