package identity

import (
	"regexp"
	"strings"

	"golang.org/x/text/unicode/norm"
)

var referencePart = regexp.MustCompile(`\d+|\pL`)

// FoldReference normalises the number of a voucher or a contract for comparison. Width, case, spaces and punctuation
// are ignored, except that punctuation keeps two groups of digits apart: 1-12 is not 11-2.
func FoldReference(text string) string {
	text = strings.ToLower(strings.Join(strings.Fields(norm.NFKC.String(text)), ""))
	if parts := referencePart.FindAllString(text, -1); len(parts) > 0 {
		return strings.Join(parts, "-")
	}
	return text
}

// SameReference reports whether two numbers of vouchers or contracts are equal after FoldReference.
func SameReference(a, b string) bool { return FoldReference(a) == FoldReference(b) }
