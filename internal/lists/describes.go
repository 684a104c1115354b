package lists

import (
	"slices"
	"strings"
	"unicode"

	"gongzhi/internal/procedure"
)

// Describes reports whether an item that a search found in the list of community work really describes the work in
// text. It does if its title and matched words cover more than half of the text. One keyword in a longer text only
// names the subject, such as 困境儿童 (children in need), and not the work, such as 每周填表 (filling in a weekly
// form).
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
