package lists

import (
	"slices"
	"strings"
	"unicode"

	"gongzhi/procedure"
)

// Describes reports whether a matched list item describes the work in text: its title and matched words cover
// more than half of the text. One keyword in a longer text only names the subject (困境儿童), not the work that
// is asked for (每周填表).
func Describes(h procedure.ListHit, text string) bool {
	own := strings.ToLower(h.Item.Title + " " + strings.Join(h.Words, " "))
	letters := slices.DeleteFunc([]rune(strings.ToLower(text)), func(r rune) bool { return !unicode.IsLetter(r) })
	shared := func(i int) bool {
		return i >= 0 && i+2 <= len(letters) && strings.Contains(own, string(letters[i:i+2]))
	}
	covered := 0
	for i := range letters {
		if shared(i-1) || shared(i) {
			covered++
		}
	}
	return 2*covered > len(letters)
}
