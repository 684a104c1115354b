package roll

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// Places reads the address of a home from a row of an imported voter list. It holds the indexes of the address
// columns in the spreadsheet.Spec.
type Places struct {
	Estate, Building, Stair, Floor, Room, Address int
	// Exact: building and room must be known. Otherwise an address that cannot be split is kept as the room.
	Exact bool
}

// Of returns the building, stair, floor and room that a row's cells hold.
func (p Places) Of(row *spreadsheet.Row) identity.Place {
	return identity.Place{
		Building: row.Text(p.Building),
		Stair:    row.Text(p.Stair),
		Floor:    row.Text(p.Floor),
		Room:     row.Text(p.Room),
	}
}

// isWholeAddress reports whether text, a cell under the heading head, is an address down to the room. Bare numbers,
// such as 1-1-101, count only in the room column: elsewhere they are codes.
func isWholeAddress(head, text string) bool {
	a := identity.ReadAddresses([]string{text})[0]
	return a.Room != "" &&
		(head == "房号" || strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Han, r) }))
}

// Read splits each row's address into its empty building, stair, floor and room cells, unless the row has a building.
// If the file has several estates, Read prefixes each building with its estate. It clears the cells that it has used,
// and may ask the user or reject rows.
func (p Places) Read(t *spreadsheet.Table) {
	texts := make([]string, len(t.Rows))
	for i, row := range t.Rows {
		if row.Cell(p.Building).Text != "" {
			continue
		}
		texts[i] = strings.Join(strings.Fields(row.Text(p.Address)), "")
		if room := row.Text(p.Room); texts[i] != "" && room != "" {
			if a := identity.ReadAddresses(texts[i : i+1])[0]; a.Room == "" { // 示例花园1号楼, and 101 beside it
				texts[i] += "-" + room
			} else if a.House {
				row.SetCell(p.Building, row.Cell(p.Address))
				row.SetCell(p.Address, spreadsheet.Cell{})
				texts[i] = ""
			}
		}
	}

	if slices.ContainsFunc(texts, func(text string) bool { return text != "" }) {
		for i, a := range identity.ReadAddresses(texts) {
			p.splitAddress(t, t.Rows[i], texts[i], a)
		}
	}

	p.prefixEstates(t)
}

// splitAddress fills a row's empty building, stair, floor and room cells from the parsed address a, and clears the
// address cell. An address that cannot be split rejects the row if p.Exact is set, and otherwise becomes the room.
func (p Places) splitAddress(t *spreadsheet.Table, row *spreadsheet.Row, text string, a identity.Address) {
	from := row.Cell(p.Address)
	switch {
	case text == "":
		return
	case !p.Exact && (a.Room == "" || a.Bare > 0 || a.House):
		row.SetCell(p.Room, spreadsheet.Cell{Text: text, Joined: from.Joined})
	case a.Room == "" || !p.askNumbers(t, row, &a):
		row.Reject(p.Address, "无法识别楼栋和房号，格式如“1号楼1单元101室”")
		return
	default:
		for column, part := range map[int]string{
			p.Building: a.Building,
			p.Stair:    a.Stair,
			p.Floor:    a.Floor,
			p.Room:     a.Room,
		} {
			if row.Cell(column).Text == "" {
				row.SetCell(column, spreadsheet.Cell{Text: part, Joined: from.Joined})
			}
		}
	}
	row.SetCell(p.Address, spreadsheet.Cell{})
}

// askNumbers asks what the bare numbers of an address such as 1-2-101 mean. If the middle one is the floor, it moves
// a.Stair to a.Floor. It returns false only if the user refuses every offered reading.
func (p Places) askNumbers(t *spreadsheet.Table, row *spreadsheet.Row, a *identity.Address) bool {
	const storey = "floor"
	choices := []spreadsheet.Choice{{Value: yes, Label: "楼栋、房号"}, {Value: no, Label: "否，修改后再导入"}}
	switch a.Bare {
	case 0:
		return true
	case 3:
		choices = []spreadsheet.Choice{
			{Value: yes, Label: "楼栋、单元、房号"},
			{Value: storey, Label: "楼栋、楼层、房号"},
			choices[1],
		}
	}

	answer, _ := t.Ask(spreadsheet.Question{
		Row:     row.Number,
		Column:  t.Head(p.Address),
		About:   fmt.Sprintf("numbers\n%d", a.Bare),
		Choices: choices,
		Default: yes,
		Text: fmt.Sprintf("请选择%s的“%s”中各数字依次表示的含义。文件中的同类写法均按此处理。",
			row.At(), spreadsheet.Shorten(row.Text(p.Address))),
	})
	if answer == storey {
		a.Stair, a.Floor = "", a.Stair
	}

	return answer != no
}

const (
	yes = "yes"
	no  = "no"
)

// prefixEstates prefixes building names with the estate if the file has several (甲园1, 乙园1), and clears
// the estate cells.
func (p Places) prefixEstates(t *spreadsheet.Table) {
	first, several := "", false
	for _, row := range t.Rows {
		estate := row.Text(p.Estate)
		first = cmp.Or(first, estate)
		several = several || (estate != "" && estate != first)
	}
	for _, row := range t.Rows {
		estate, building := row.Text(p.Estate), row.Cell(p.Building)
		if several && estate != "" && (building.Text != "" || !p.Exact) {
			parts := identity.Parts(estate)
			for i, part := range parts {
				if !strings.ContainsFunc(part, func(r rune) bool { return r < '0' || r > '9' }) {
					parts[i] += "期" // a number alone would run into that of the building
				}
			}
			parts = slices.DeleteFunc(parts, func(part string) bool { return strings.Contains(building.Text, part) })
			row.SetText(p.Building, strings.Join(parts, "")+building.Text)
		}
		if !row.IsCellRejected(p.Estate) && !row.IsCellRejected(p.Address) {
			row.SetCell(p.Estate, spreadsheet.Cell{})
		}
	}
}
