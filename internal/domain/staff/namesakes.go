package staff

import (
	"fmt"
	"slices"

	"gongzhi/internal/domain/table"
	"gongzhi/internal/record"
)

// askAmbiguousUnit asks whether a row with an ambiguous unit name means the same unit as the row above, and if so writes that unit's code
// into the row. It returns false only while the question is unanswered.
func (r *reader) askAmbiguousUnit(row *table.Row, above placedRow) bool {
	namesakes := r.unitsNamed(row.Cells[unitName])
	if len(namesakes) < 2 || row.Cells[unitCode].Text != "" || row.Cells[unitParent].Text != "" ||
		!slices.ContainsFunc(namesakes, func(u record.Unit) bool { return u.Code == above.unit.Code }) {
		return true
	}
	const same, other = "same", "other"
	name := r.known.Units[above.unit.Parent].Name + "的" + above.unit.Plain().Name
	answer, answered := r.table.Ask(table.Question{Row: row.Number, Column: r.table.Head(unitName), About: above.unit.Code,
		Text:    fmt.Sprintf("有 %d 个单位叫「%s」。从这一行起连着的几行没有写是哪一个，上一行是%s（%s）。", len(namesakes), row.Cells[unitName].Text, name, above.unit.Code),
		Choices: []table.Choice{{Value: same, Label: "都是" + name + "（建议）"}, {Value: other, Label: "不都是，我去表里写上单位代码"}}})
	if answer == same {
		row.Cells[unitCode] = table.Cell{Text: above.unit.Code}
	}
	return answered
}
