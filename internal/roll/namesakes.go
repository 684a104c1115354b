package roll

import (
	"fmt"

	"gongzhi/internal/spreadsheet"
)

// Namesake is one of two entries in an imported voter list (roll) that have the same name, and that no identity
// number tells apart. They may be one person or two.
type Namesake struct {
	Row               *spreadsheet.Row
	Name, Home, Phone string
}

// Namesakes asks the user about the namesakes of a roll.
type Namesakes struct {
	*spreadsheet.Table
	Column int // the column of the names
}

// AreOneResident reports whether two namesakes are one resident. It asks only if they share a home, and otherwise marks
// both as doubtful.
func (n Namesakes) AreOneResident(a, b Namesake) bool {
	if a.Home == b.Home {
		return n.askPair(a, b)
	}
	a.Row.Doubt(n.Column, "与%s同名，住址不同，按两人列入", b.Row.At())
	b.Row.Doubt(n.Column, "与%s同名，住址不同，按两人列入", a.Row.At())
	return false
}

// AreOneOwner reports whether the namesakes who own two homes are one person. One question covers all of a file, unless
// the user wants to decide each pair.
func (n Namesakes) AreOneOwner(a, b Namesake) bool {
	const byPhone, byPair = "phone", "each"
	answer, answered := n.Ask(spreadsheet.Question{
		Row:    b.Row.Number,
		Column: n.Head(n.Column),
		About:  "namesakes",
		Text: fmt.Sprintf("%s和%s的业主均为“%s”，且无证件号码可供区分。同一人名下有多处房屋时，人数按一人计算。请确认同名业主是否为同一人。",
			a.Row.At(), b.Row.At(), spreadsheet.Shorten(a.Name)),
		Choices: []spreadsheet.Choice{
			{Value: no, Label: "均非同一人"},
			{Value: yes, Label: "均为同一人"},
			{Value: byPhone, Label: "电话相同的视为同一人"},
			{Value: byPair, Label: "逐一确认"},
		},
	})
	if !answered {
		a.Row.Doubt(n.Column, "与%s同名", b.Row.At())
		b.Row.Doubt(n.Column, "与%s同名", a.Row.At())
	}

	return answer == yes || (answer == byPhone && a.Phone != "" && a.Phone == b.Phone) ||
		(answer == byPair && n.askPair(a, b))
}

func (n Namesakes) askPair(a, b Namesake) bool {
	answer, _ := n.Ask(spreadsheet.Question{
		Row:    b.Row.Number,
		Column: n.Head(n.Column),
		About:  "namesakes\n" + a.Name + "\n" + a.Row.At() + "\n" + b.Row.At(),
		Text: fmt.Sprintf("%s（%s）和%s（%s）均有“%s”，且无证件号码可供区分。请确认是否为同一人。",
			a.Row.At(), a.Home, b.Row.At(), b.Home, spreadsheet.Shorten(a.Name)),
		Choices: []spreadsheet.Choice{{Value: yes, Label: "同一人"}, {Value: no, Label: "非同一人"}},
	})
	return answer == yes
}
