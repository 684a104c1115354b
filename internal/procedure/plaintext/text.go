package plaintext

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// NormalizeText cleans incoming text, but must not get passwords or tokens. It converts line ends to LF and removes the
// invisible marks of pasted text. A blank text with invisible characters becomes ""; one of only ordinary white space
// stays, for the checks that trim it.
func NormalizeText(text string) string {
	if IsBlank(text) && strings.TrimSpace(text) != "" {
		return ""
	}
	if utf8.ValidString(text) { // Map would repair broken text, which its reader must refuse
		text = strings.Map(normalizeRune, text)
	}
	return NormalizeLines(text)
}

// normalizeRune maps rare line separators to LF, and returns -1 (drop) for soft hyphens, zero-width spaces, the BOM and
// bidi controls. It keeps joiners and variation selectors, which emoji and some scripts need.
func normalizeRune(r rune) rune {
	switch r {
	case '\v', '\f', '\u0085', '\u2028', '\u2029':
		return '\n'
	case '\u00ad', '\u200b', '\u2060', '\ufeff': // soft hyphen, zero-width spaces, byte order mark
		return -1
	}
	if unicode.Is(unicode.Bidi_Control, r) {
		return -1
	}
	return r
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

// IsInvisible reports whether a character that is no white space shows nothing, such as a zero-width space
// or a Hangul filler.
func IsInvisible(r rune) bool {
	const brailleBlank = '\u2800'
	return r == brailleBlank ||
		unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}

// Excerpt returns text, or its first most characters and an ellipsis if it is longer.
func Excerpt(text string, most int) string {
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most]) + "…"
	}
	return text
}

// Truncate returns text in at most most characters. Unlike [Excerpt], it counts the ellipsis among them.
func Truncate(text string, most int) string {
	if runes := []rune(text); len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return text
}

// HalfWidth converts a full-width letter, digit, punctuation mark or space to ASCII, and returns any other as it is.
func HalfWidth(r rune) rune {
	switch {
	case r >= '！' && r <= '～':
		return r - '！' + '!'
	case r == '　':
		return ' '
	}
	return r
}
