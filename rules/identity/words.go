package identity

import (
	"strings"
	"unicode"
)

// runeClass is the kind of word of an address that a character belongs to.
type runeClass int

const (
	separatorClass runeClass = iota
	digitClass
	capitalClass
	textClass
)

func classOf(r rune) runeClass {
	switch {
	case r >= '0' && r <= '9':
		return digitClass
	case r >= 'A' && r <= 'Z':
		return capitalClass
	case strings.ContainsRune(" \t\n\f\r", r), unicode.IsPunct(r), unicode.IsSymbol(r):
		return separatorClass
	}
	return textClass
}

// splitWords returns the runs of digits, of capital Latin letters and of other text. It drops spaces,
// punctuation and symbols.
func splitWords(text string) (words []string) {
	start, current := 0, separatorClass
	for at, r := range text {
		class := classOf(r)
		if class == current {
			continue
		}
		if current != separatorClass {
			words = append(words, text[start:at])
		}
		start, current = at, class
	}

	if current != separatorClass {
		words = append(words, text[start:])
	}
	return words
}
