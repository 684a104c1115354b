package ballot

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/table"
)

// ofBuilding is what a certificate of title says of the building, behind what it says of the land: 城镇住宅用地/成套住宅. Of other words with a
// slash between them nobody knows which one holds.
func ofBuilding(use string) string {
	parts := strings.FieldsFunc(use, func(r rune) bool { return r == '/' || r == '／' })
	if len(parts) == 2 && strings.HasSuffix(strings.TrimSpace(parts[0]), "地") {
		return strings.TrimSpace(parts[1])
	}
	return use
}

// useWord is what may be the name of a use. Of two uses in one cell nobody knows which one holds.
var useWord = regexp.MustCompile(`^[\p{Han}()（）]{2,}$`)

// maxUses is how many unknown uses are asked about. A column with more of them says something else.
const maxUses = 12

// readUses asks once for each word that is none of the uses, and leaves out the rows of which the answer says that they are no property of
// their own: a cellar that is registered with its home has no vote, one with a title of its own has (最高法建筑物区分所有权解释第二条).
func (k *checker) readUses(rows []table.Row) []table.Row {
	at := slices.IndexFunc(k.known, func(c column) bool { return c.field == fieldUse })
	if at < 0 {
		return rows
	}
	const none = "none"
	asked, left := map[string]bool{}, map[string]int{}
	rows = slices.DeleteFunc(rows, func(row table.Row) bool {
		c := &row.Cells[at]
		word := meaning(fieldUse, clean(k.known[at], table.Cell{Text: ofBuilding(c.Text)}))
		if slices.Contains(useWords, word) || !useWord.MatchString(word) || table.Nothing(word) || unsafe(k.known[at], *c) != "" ||
			!asked[word] && len(asked) == maxUses {
			return false
		}
		asked[word] = true
		answer, answered := k.ask(table.Question{
			Row: row.Number, Column: k.known[at].head, About: "use\n" + word,
			Text: fmt.Sprintf("%s的用途是“%s”。这样写的各行，算哪一种？", row.At(), shorten(word)),
			Choices: []table.Choice{
				{Value: "非住宅", Label: "有自己的产权登记，算非住宅，计票"}, {Value: "住宅", Label: "是住宅，计票"},
				{Value: "车位", Label: "同车位一样对待"}, {Value: none, Label: "没有自己的产权登记，不列入清册"},
			},
		})
		switch {
		case !answered:
			answer = "非住宅" // nothing is imported yet
		case answer == none:
			left[word]++
			return true
		}
		c.Text = answer
		return false
	})
	for _, word := range slices.Sorted(maps.Keys(left)) {
		k.notes = append(k.notes, table.Note{Text: fmt.Sprintf("用途是“%s”的 %d 行，按您的回答没有列入", shorten(word), left[word])})
	}
	return rows
}
