package identity

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// FoldName normalizes a name for comparison: it removes all spaces, punctuation and symbols, and folds width and case.
// A name with nothing else in it is only trimmed. For display, use the name as written.
func FoldName(name string) string {
	if !strings.ContainsFunc(name, isOutsideBasicHan) { // as most names are; folding does not change them
		return name
	}
	folded := strings.Map(func(r rune) rune {
		if (!unicode.IsLetter(r) && !unicode.IsNumber(r) && !unicode.IsMark(r) && !unicode.Is(unicode.Co, r)) ||
			isVariationSelector(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, norm.NFKC.String(name))
	if folded == "" {
		return strings.TrimSpace(name) // nothing but marks: all of them count
	}
	return folded
}

// SameName reports whether two names are equal after FoldName.
func SameName(a, b string) bool { return a == b || FoldName(a) == FoldName(b) }

func isOutsideBasicHan(r rune) bool { return r < 0x4E00 || r > 0x9FA5 }

func isVariationSelector(r rune) bool {
	return (r >= 0xFE00 && r <= 0xFE0F) || (r >= 0xE0100 && r <= 0xE01EF)
}
