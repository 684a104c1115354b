package backupfile

import (
	"crypto/rand"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/width"
)

// A recovery phrase is a passphrase of about 100 random bits. It has only digits, which are hard to misread on paper.
const (
	phraseDigits = 30
	phraseGroup  = 5
)

// NewPhrase returns a random recovery phrase, such as 03817-55920-71406-28853-90172-46635.
func NewPhrase() string {
	limit := new(big.Int).Exp(big.NewInt(10), big.NewInt(phraseDigits), nil)
	number, _ := rand.Int(rand.Reader, limit) // rand.Reader never fails
	return ParsePhrase(fmt.Sprintf("%0*d", phraseDigits, number))
}

// ParsePhrase returns the recovery phrase that was typed, with any blanks, punctuation and full-width digits, as
// NewPhrase writes it. It returns "" if the text is no phrase.
func ParsePhrase(typed string) string {
	digits := slices.DeleteFunc([]rune(width.Fold.String(typed)), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
	if len(digits) != phraseDigits || strings.Trim(string(digits), "0123456789") != "" {
		return ""
	}

	var groups []string
	for group := range slices.Chunk(digits, phraseGroup) {
		groups = append(groups, string(group))
	}
	return strings.Join(groups, "-")
}
