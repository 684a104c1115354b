package ballot

import (
	"fmt"
	"regexp"
	"strings"

	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// When households vote, the roll (the list of voters) has one line for each. An imported file may also list every
// resident, and homes in which nobody lives. This step of the import leaves those rows out.

const householdHead, homeOwner = "户主", "业主"

var vacancy = regexp.MustCompile(`空[置关房户]|^空$|闲置|无人居?住|^(长期)?无人$|未入住`)

// leaveOutVacantHomes leaves out the rows that name nobody and say that the home is empty.
func (ch *checker) leaveOutVacantHomes() {
	var vacant []*spreadsheet.Row
	for _, row := range ch.Rows {
		if ch.text(row, fieldNames) != "" {
			continue
		}
		written := row.Cell(ch.at[fieldNames]).Text
		if (written == "" || identity.IsPlaceholderName(written)) && row.Says(vacancy) {
			vacant = append(vacant, row)
		}
	}
	ch.AssumeLeftOut(vacant, "vacant", fmt.Sprintf("有 %d 处房屋未填写姓名，且注明无人居住。", len(vacant)), "无人居住")
	ch.Compact()
}

// leaveOutRelatives leaves out the other members of each household whose head has a row. A tenant is no member of it.
func (ch *checker) leaveOutRelatives() {
	type home struct {
		code  string
		place identity.Place
	}

	var relatives []*spreadsheet.Row
	var current home
	members, headed := map[home][]*spreadsheet.Row{}, map[home]bool{}
	for n, row := range ch.Rows {
		previous := current
		if !ch.Continues(row) || ch.text(row, fieldCode) != "" || ch.text(row, fieldRoom) != "" {
			current = home{ch.text(row, fieldCode), ch.addressColumns().Of(row)}
		}
		name := row.Cell(ch.at[fieldNames])
		relation, isKnown := row.RelationTo(householdHead)
		if !isKnown {
			relation, isKnown = row.RelationTo(homeOwner)
		}

		sharesName := n > 0 && current == previous && name.Joined && name.Text == ch.text(ch.Rows[n-1], fieldNames)
		switch {
		case current.code == "" && current.place.Room == "":
		case sharesName:
			relatives = append(relatives, row)
		case relation == householdHead, relation == homeOwner:
			headed[current] = true
		case isKnown && !strings.Contains(relation, "租"):
			members[current] = append(members[current], row)
		}
	}

	for h := range headed {
		relatives = append(relatives, members[h]...)
	}
	ch.AssumeLeftOut(relatives, "relatives",
		fmt.Sprintf("每户由户主代表。另有 %d 行为同一户的其他成员。", len(relatives)), "该户由户主代表")
	ch.Compact()
}
