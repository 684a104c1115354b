package procedure

import (
	"strings"
	"unicode"
)

// NormalizeText returns incoming text as it is validated and stored. Lines end in LF, a leading byte order mark is removed, and a text
// of invisible characters is empty. A text of nothing but ordinary white space stays, for the checks that trim it.
func NormalizeText(text string) string {
	if IsBlank(text) && strings.TrimSpace(text) != "" {
		return ""
	}
	return NormalizeLines(text)
}

// NormalizeLines converts CR LF and CR to LF, and removes a leading byte order mark.
func NormalizeLines(text string) string {
	text = strings.TrimLeft(text, "\ufeff")
	text = strings.ReplaceAll(text, "\r\n", "\n")
	return strings.ReplaceAll(text, "\r", "\n")
}

// IsBlank reports whether a text has only white space and invisible characters.
func IsBlank(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsSpace(r) && !IsInvisible(r) })
}

// IsInvisible reports whether a character that is no white space shows nothing, such as a zero-width space or a Hangul filler.
func IsInvisible(r rune) bool {
	const brailleBlank = '\u2800'
	return r == brailleBlank || unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}
