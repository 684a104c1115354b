package ballot

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"gongzhi/internal/identity"
	"gongzhi/internal/table"
)

// whereabouts is a column that no template has: registers and property companies often write building, stair and room in one text. It is
// read where the file has no columns for these.
var whereabouts = column{field: fieldAddress, head: "房屋坐落", max: 120}

// wholeAddress reports whether a text is an address of its own where it stands under another heading. Numbers without a word, such as 1-1-101,
// are one only where a room is expected: elsewhere they are codes.
func wholeAddress(head, text string) bool {
	a := identity.ReadAddresses([]string{text})[0]
	return a.Room != "" && (head == "房号" || strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Han, r) }))
}

// readAddresses fills in building, stair, floor and room from the one text that says them all.
func (k *checker) readAddresses(rows []table.Row) {
	at := map[field]int{}
	for i, c := range k.known {
		at[c.field] = i
	}
	from := at[fieldAddress]
	if k.addressed = k.has[from]; !k.addressed {
		return
	}
	texts := make([]string, len(rows))
	for i, row := range rows {
		row.Cells[from].Text = strings.Join(strings.Fields(row.Cells[from].Text), "") // a long one is often broken into lines
		if c := row.Cells[from]; !table.Nothing(c.Text) && unsafe(whereabouts, c) == "" {
			texts[i] = c.Text
		}
	}
	if k.has[at[fieldRoom]] { // 示例花园1号楼, and 101 beside it
		for i, row := range rows {
			if room := row.Cells[at[fieldRoom]].Text; texts[i] != "" && room != "" && identity.ReadAddresses(texts[i : i+1])[0].Room == "" {
				texts[i] += "-" + room
			}
		}
	}
	places := identity.ReadAddresses(texts)
	for i, row := range rows {
		p, c := places[i], row.Cells[from]
		if p.Room == "" || !k.meant(row, c.Text, &p) {
			continue
		}
		for f, text := range map[field]string{fieldBuilding: p.Building, fieldStair: p.Stair, fieldFloor: p.Floor, fieldRoom: p.Room} {
			if cell := &row.Cells[at[f]]; cell.Text == "" {
				*cell = table.Cell{Text: text, Joined: c.Joined, Copied: c.Copied}
			}
		}
	}
}

// meant asks what the numbers of an address count that has no words for it: 1-101 may be building and room, or stair and room.
func (k *checker) meant(row table.Row, text string, p *identity.Address) bool {
	const storey = "floor"
	choices := []table.Choice{{Value: answerYes, Label: "楼栋、房号"}, {Value: answerNo, Label: "不是，改好再导入"}}
	switch p.Bare {
	case 0:
		return true
	case 3:
		choices = []table.Choice{{Value: answerYes, Label: "楼栋、单元、房号"}, {Value: storey, Label: "楼栋、楼层、房号"}, choices[1]}
	}
	answer, _ := k.ask(table.Question{
		Row: row.Number, Column: whereabouts.head, About: fmt.Sprintf("numbers\n%d", p.Bare), Choices: choices,
		Text: fmt.Sprintf("%s的“%s”里，各个数字依次是什么？文件里这样写的，都照这个回答。", row.At(), shorten(text)),
	})
	if answer == storey {
		p.Stair, p.Floor = "", p.Stair
	}
	return answer != answerNo
}

// checkAddress blames a row of which the address does not tell the home, once and not for each part that is missing.
func (r *rowReader) checkAddress() {
	if !r.addressed || r.cell(fieldBuilding).Text != "" {
		return
	}
	cell := r.cell(fieldAddress)
	r.text[fieldAddress] = cell.Text
	why := unsafe(whereabouts, cell)
	switch {
	case why != "":
	case cell.Text == "":
		why = "没有填写"
	default:
		why = "看不出是哪一栋、哪一室，请写成“1号楼1单元101室”"
	}
	r.blame(fieldAddress, "%s", why)
	r.blamed[fieldBuilding], r.blamed[fieldRoom] = true, true
}

// roomsByFloor reports whether rooms are numbered anew on each floor: 2 on the third and 2 on the fourth. Codes that are made of them must say
// the floor then.
func (k *checker) roomsByFloor(rows []table.Row) bool {
	at := map[field]int{}
	for i, c := range k.known {
		at[c.field] = i
	}
	floors := map[[3]string]string{}
	return !k.has[at[fieldCode]] && (k.has[at[fieldFloor]] || k.addressed) && slices.ContainsFunc(rows, func(row table.Row) bool {
		home := [3]string{row.Cells[at[fieldBuilding]].Text, row.Cells[at[fieldStair]].Text, row.Cells[at[fieldRoom]].Text}
		floor := row.Cells[at[fieldFloor]].Text
		first, there := floors[home]
		floors[home] = floor
		return there && first != floor
	})
}
