package rolls

import (
	"slices"
	"strings"

	"gongzhi/rules/identity"
)

// flat is the numbers and words of a home's address, without the words that only say what a number counts. 2-2-602 and
// 二栋2单元602室 are the same flat.
type flat []string

// roomDigits is the least length of a room's number, which tells it from the number of a building or a stair.
const roomDigits = 3

// readFlat returns the flat that a search text names, or nil unless the text ends in a room's number. Digits alone name
// none, because they may be a person's number on the roll.
func readFlat(text string) flat {
	words := splitAddress(text)
	if len(words) == 0 || isDigits(strings.TrimSpace(text)) {
		return nil
	}
	if room := words.room(); len(room) < roomDigits || !isDigits(room) {
		return nil
	}
	return words
}

func splitAddress(text string) flat { return strings.Fields(identity.Place{Room: text}.Key()) }

func isDigits(text string) bool { return strings.Trim(text, "0123456789") == "" }

func (f flat) room() string { return f[len(f)-1] }

// mayBeIn reports whether texts contain the flat's room. It is much faster than isIn.
func (f flat) mayBeIn(texts string) bool { return f != nil && strings.Contains(texts, f.room()) }

// isIn reports whether one line of texts has all words of the flat in their order. The line may have more, since people
// leave out the estate or the stair.
func (f flat) isIn(texts string) bool {
	for line := range strings.Lines(texts) {
		if f.mayBeIn(line) && f.isPartOf(splitAddress(line)) {
			return true
		}
	}
	return false
}

func (f flat) isPartOf(address flat) bool {
	for _, word := range f {
		i := slices.Index(address, word)
		if i < 0 {
			return false
		}
		address = address[i+1:]
	}
	return true
}
