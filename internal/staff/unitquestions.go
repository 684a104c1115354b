package staff

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file asks the user about the rows of a staff table whose unit is unclear, for example because they name an
// unknown district, or a community without the street (subdistrict) to which it belongs.

// unnamedStreet ("street to be determined") is the parent of the communities in a table that names no street. The
// administrator later renames it or moves them.
const unnamedStreet = "待定街道"

// groupRows returns the rows for which key is not empty, grouped by it in the order of the table.
func groupRows(rows []*placedRow, key func(*placedRow) string) [][]*placedRow {
	return slices.DeleteFunc(record.GroupBy(rows, key), func(group []*placedRow) bool { return key(group[0]) == "" })
}

// listNames returns the first few distinct names of the rows' places, for a question.
func listNames(rows []*placedRow) string {
	var names []string
	for _, row := range rows {
		names = record.AppendOnce(names, cmp.Or(row.name, row.office))
	}
	if len(names) > 3 {
		return fmt.Sprintf("%s等 %d 个", strings.Join(names[:3], "、"), len(names))
	}
	return strings.Join(names, "、")
}

// askAboutUnit is askAbout for a question about the unit of rows.
func (r *reader) askAboutUnit(rows []*placedRow, q spreadsheet.Question) string {
	q.Row, q.Column = rows[0].Number, r.table.Head(unitName)
	return r.askAbout(rows, q)
}

// askAboutOtherDistricts asks whether rows that name a district which does not exist are meant for the
// administrator's only one.
func (r *reader) askAboutOtherDistricts(rows []*placedRow) {
	own := r.governedUnits(procedure.District)
	for _, group := range groupRows(rows, func(row *placedRow) string { return row.district }) {
		name := group[0].district
		exists := false
		for _, u := range r.known.Units {
			exists = exists || u.Code == name || identity.SameName(u.Name, name)
		}

		if exists || len(own) != 1 {
			continue
		}

		answer := r.askAboutUnit(group, spreadsheet.Question{
			About: "district\n" + name,
			Text:  fmt.Sprintf("有 %d 行填写的是%s，与%s不符。", len(group), name, own[0].Name),
			Choices: []spreadsheet.Choice{
				{Value: "none", Label: "不导入此类行"},
				{Value: "own", Label: "视为" + own[0].Name + "，照常导入"},
			},
		})
		for _, row := range group {
			if answer == "own" {
				row.district = own[0].Code
				continue
			}
			row.LeaveOut("属于%s", name)
		}
	}
}

// askAboutUnknownNames asks what the names are that show no level and stand below no unit, such as 党政办 or
// 融媒体中心. Among departments they are assumed to be departments.
func (r *reader) askAboutUnknownNames(rows []*placedRow) {
	unknown := slices.DeleteFunc(slices.Clone(rows), func(row *placedRow) bool {
		return row.name != "" || row.office == ""
	})
	if len(unknown) == 0 {
		return
	}

	var choices []spreadsheet.Choice
	for _, level := range []procedure.Level{procedure.Department, procedure.Street, procedure.Community} {
		choices = append(choices, spreadsheet.Choice{Value: string(level), Label: "属于" + level.Title()})
	}
	for _, c := range r.streetChoices() {
		choices = append(choices, spreadsheet.Choice{Value: c.Value, Label: "属于" + c.Label + "的科室"})
	}

	assumed := ""
	if slices.ContainsFunc(rows, func(row *placedRow) bool {
		return row.level == procedure.Department && row.Sheet == unknown[0].Sheet
	}) {
		assumed = string(procedure.Department)
	}

	answer := r.askAboutUnit(unknown, spreadsheet.Question{
		About:   "level",
		Text:    "「" + listNames(unknown) + "」的单位类型无法识别，请选择。",
		Choices: choices,
		Default: assumed,
	})
	for _, row := range unknown {
		if street, isOffice := strings.CutPrefix(answer, inStreet); isOffice {
			row.name, row.level = street, procedure.Street
		} else {
			row.descend(row.office, procedure.Level(answer), row.column)
		}
	}
}

// inStreet is the prefix of an answer that names a street, by its code or, if it is new, by its name.
const inStreet = "street:"

// streetChoices offers the streets that are known so far, and unnamedStreet.
func (r *reader) streetChoices() (choices []spreadsheet.Choice) {
	for _, u := range r.governedUnits(procedure.Street) {
		choices = append(choices, spreadsheet.Choice{Value: inStreet + u.Code, Label: u.Name})
	}
	if len(r.unitsNamed(unnamedStreet)) == 0 {
		choices = append(choices, spreadsheet.Choice{
			Value: inStreet + unnamedStreet,
			Label: "新建街道（暂名" + unnamedStreet + "，可稍后更名）",
		})
	}
	return choices
}

// askForStreets asks in which street the new communities lie whose street the table does not name: once for
// all, or else for each.
func (r *reader) askForStreets(rows []*placedRow) {
	open := slices.DeleteFunc(slices.Clone(rows), func(row *placedRow) bool {
		return row.level != procedure.Community || row.street != "" || !row.Good() ||
			len(r.findUnits(row.place, "")) > 0 || r.explainFormerName(row.name) != ""
	})
	if len(open) == 0 {
		return
	}

	// a street without a district
	if own := r.governedUnits(procedure.Street); len(own) == 1 && own[0].Path == r.known.Area {
		for _, row := range open {
			row.street = own[0].Code
		}
		return
	}

	const each = "each"
	streets := r.streetChoices()
	communities := groupRows(open, func(row *placedRow) string { return identity.FoldName(row.name) })

	ask := func(group []*placedRow, about string, choices []spreadsheet.Choice) string {
		return r.askAboutUnit(group, spreadsheet.Question{
			About:   about,
			Text:    listNames(group) + "为新社区，表中未填写街道。请选择所属街道。",
			Choices: choices,
		})
	}

	common := each
	if len(communities) > 1 {
		common = ask(open, "street", append(slices.Clone(streets), spreadsheet.Choice{
			Value: each,
			Label: "分属不同街道，逐一确认",
		}))
	}

	for _, group := range communities {
		answer := common
		if answer == each {
			answer = ask(group, "street\n"+identity.FoldName(group[0].name), streets)
		}
		for _, row := range group {
			row.street = strings.TrimPrefix(answer, inStreet)
		}
	}
}

// askAboutCommunitiesElsewhere asks whether the communities that a table puts in one street, and that exist
// only in others, are those or new namesakes. They are assumed to be new if they are fewer than half of the
// street's communities.
func (r *reader) askAboutCommunitiesElsewhere(rows []*placedRow) {
	byName := func(row *placedRow) string { return row.name }
	for _, group := range groupRows(rows, func(row *placedRow) string { return row.street }) {
		elsewhere := slices.DeleteFunc(slices.Clone(group), func(row *placedRow) bool {
			return row.level != procedure.Community ||
				len(r.findUnits(row.place, "")) > 0 ||
				r.explainFormerName(row.street) != "" ||
				!slices.ContainsFunc(r.findUnits(place{district: row.district, name: row.name}, ""),
					func(u record.Unit) bool { return !u.Disabled })
		})
		if len(elsewhere) == 0 {
			continue
		}

		const existing, namesake = "existing", "new"
		street, assumed := group[0].street, ""
		if 2*len(groupRows(elsewhere, byName)) < len(groupRows(group, byName)) {
			assumed = namesake
		}

		other := r.known.Units[r.unitsAlike(elsewhere[0].name)[0].Parent]
		answer := r.askAboutUnit(elsewhere, spreadsheet.Question{
			About:   "elsewhere\n" + street,
			Default: assumed,
			Text: fmt.Sprintf("表中填写的是%s，但%s已隶属其他街道（如%s）。",
				street, listNames(elsewhere), other.Name),
			Choices: []spreadsheet.Choice{
				{Value: existing, Label: "对应现有社区"},
				{Value: namesake, Label: "属于不同社区，在" + street + "新建"},
			},
		})

		for _, row := range elsewhere {
			if answer != namesake {
				row.street = ""
			}
		}
	}
}

// askForDistrict asks to which of several districts the new units belong whose district the table does not name.
func (r *reader) askForDistrict(districts []record.Unit) record.Unit {
	q := spreadsheet.Question{Column: r.table.Head(unitParent), About: "district", Text: "请选择表中新单位所属的区。"}
	q.Choices = slicex.Map(districts, func(u record.Unit) spreadsheet.Choice {
		return spreadsheet.Choice{Value: u.Code, Label: u.Name}
	})
	code, _ := r.table.Ask(q)
	return r.known.Units[code]
}

// askWhichNamesake returns the one of several units of a name that a row means. A row below one of them is
// assumed to continue it.
func (r *reader) askWhichNamesake(row *placedRow, namesakes []record.Unit, above record.Unit) record.Unit {
	describe := func(u record.Unit) string { return r.known.Units[u.Parent].Name + "的" + u.Plain().Name }
	if slices.ContainsFunc(namesakes, func(u record.Unit) bool { return u.Code == above.Code }) {
		const same, other = "same", "other"
		text := fmt.Sprintf("有 %d 个单位名为「%s」。自本行起连续多行未注明具体单位，上一行为%s（%s）。",
			len(namesakes), row.name, describe(above), above.Code)
		choices := []spreadsheet.Choice{
			{Value: same, Label: "均为" + describe(above)},
			{Value: other, Label: "不完全相同，逐行确认"},
		}
		if r.askAboutUnit([]*placedRow{row}, spreadsheet.Question{
			About:   above.Code,
			Text:    text,
			Choices: choices,
			Default: same,
		}) == same {
			return above
		}
	}

	q := spreadsheet.Question{
		About: "namesake\n" + row.Sheet + "\n" + row.name + "\n" + row.Text(personName),
		Text:  fmt.Sprintf("有 %d 个单位名为「%s」。请选择%s所指的单位。", len(namesakes), row.name, row.At()),
	}

	q.Choices = slicex.Map(namesakes, func(u record.Unit) spreadsheet.Choice {
		return spreadsheet.Choice{Value: u.Code, Label: describe(u)}
	})
	if chosen := r.askAboutUnit([]*placedRow{row}, q); chosen != "" {
		return r.known.Units[chosen]
	}

	return namesakes[0] // nothing is imported while the question is open; the rows below continue this one
}
