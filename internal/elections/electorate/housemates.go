package electorate

import (
	"fmt"
	"slices"

	"gongzhi/internal/spreadsheet"
)

// A housemate lives with a household's representative. He does not vote in an election by households and has no number
// on its roll, but he may stand, so the roll keeps his particulars.

// takeHousemates returns the housemates in a table that says who represents each household, or who heads it. Their rows
// are merged into that person's. In any other table a second row of a household stays a fault.
func (r *reader) takeHousemates() (housemates []Elector) {
	heads := map[string][]*draft{}
	var others []*draft
	for _, d := range r.drafts {
		if d.row.IsStored() || !d.row.Good() {
			continue
		}
		switch isHead, isStated := representsHousehold(d.row); {
		case isHead:
			heads[d.household()] = append(heads[d.household()], d)
		case isStated:
			others = append(others, d)
		}
	}

	others = slices.DeleteFunc(others, func(d *draft) bool { return len(heads[d.household()]) != 1 })
	if len(others) == 0 {
		return nil
	}

	answer, _ := r.Ask(spreadsheet.Question{
		About: "housemates",
		Text: fmt.Sprintf("每户由表中注明的户代表或户主代表。另有 %d 人与其同户，不列入名单；其信息加密保存，仅在本人被提名时使用。",
			len(others)),
		Default: answerYes,
		Choices: []spreadsheet.Choice{{Value: answerYes, Label: "并入该户"}, {Value: answerNo, Label: "逐行标出，修改后再导入"}},
	})
	if answer != answerYes {
		return nil
	}

	for _, d := range others {
		d.row.MergeInto(heads[d.household()][0].row)
		d.voter.Prints = Prints{}
		housemates = append(housemates, d.voter)
	}
	return housemates
}

// household returns what the rows of one household have in common.
func (d *draft) household() string {
	floor, _ := d.home.Level()
	return fmt.Sprint(d.home.Key(), "\n", floor)
}

// representsHousehold reports whether a row is that of a household's representative, or else of its head, and whether
// the table says so at all.
func representsHousehold(row *spreadsheet.Row) (is, isStated bool) {
	for _, title := range []string{"户代表", "户主"} {
		if relation, isFound := row.RelationTo(title); isFound {
			return relation == title, true
		}
	}
	return false, false
}
