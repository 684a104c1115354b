package roll

import (
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// In an imported voter list, different homes look like duplicates if their floor or staircase is in a column whose
// heading the import does not know. This file offers the user to read such a column as that part of the address.

// partAnswer begins the answer that reads such a column. The heading of the part, a colon and the column's key follow.
const partAnswer = "part:"

// OfferParts returns a choice for each way to read an unused column as a part of the address that the file lacks, if
// that column tells apart rows with the same address.
func (p Places) OfferParts(t *spreadsheet.Table) (choices []spreadsheet.Choice) {
	address := func(row *spreadsheet.Row) string {
		place := p.Of(row)
		if place.Room == "" {
			return ""
		}
		return place.Key() + "\n" + place.Floor
	}
	isNoFloor := func(text string) bool {
		_, isFloor := identity.Place{Floor: text}.Level()
		return !isFloor
	}

	for _, c := range t.ColumnsThatTellApart(address) {
		for _, part := range []int{p.Floor, p.Stair} {
			isGiven := slices.ContainsFunc(t.Rows, func(row *spreadsheet.Row) bool { return row.Text(part) != "" })
			if isGiven || (part == p.Floor && slices.ContainsFunc(c.Values, isNoFloor)) {
				continue
			}
			choices = append(choices, spreadsheet.Choice{
				Value: partAnswer + t.Head(part) + ":" + c.Key,
				Label: fmt.Sprintf("不同房屋，“%s”列为%s", c.Title, t.Head(part)),
			})
		}
	}

	return choices
}

// TakePart reads the column that a choice of OfferParts names. It returns false for any other answer.
func (p Places) TakePart(t *spreadsheet.Table, answer string) bool {
	for _, part := range []int{p.Floor, p.Stair} {
		if key, found := strings.CutPrefix(answer, partAnswer+t.Head(part)+":"); found {
			t.ReadPlaceColumn(key, part)
			return true
		}
	}
	return false
}

// AskAboutParts offers the choices of OfferParts, if there are any, in a roll that may have each home only once.
func (p Places) AskAboutParts(t *spreadsheet.Table) {
	parts := p.OfferParts(t)
	if len(parts) == 0 {
		return
	}

	q := spreadsheet.Question{
		Column:  t.Head(p.Room),
		About:   "repeated addresses",
		Text:    "部分行的楼栋和房号相同，但某一未导入列的内容不同。请确认是否为同一房屋。",
		Choices: append([]spreadsheet.Choice{{Value: yes, Label: "同一房屋，标出重复行"}}, parts...),
		Default: yes,
	}
	answer, _ := t.Ask(q)
	p.TakePart(t, answer)
}
