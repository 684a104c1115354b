package ballot

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// When owners vote, the roll (the list of voters) has one line for each property. An imported file may have several
// rows for one property, or two properties in one row. This step of the import merges and splits such rows.

// readRepeatedHomes interprets the rows that repeat a home's address. They are either its co-owners, or different
// homes that a column not read so far tells apart.
func (ch *checker) readRepeatedHomes() {
	places := ch.addressColumns()
	ch.addressParts = places.OfferParts(ch.Table)
	ch.mergeOwnerRows()

	if !ch.hasAskedAboutCoOwners {
		places.AskAboutParts(ch.Table)
	}
}

// mergeOwnerRows merges the rows of co-owners into the first row of their home. In such a row the home's columns are
// empty, are merged cells shared with the row above, or are repeated. If the user says that an unused column tells the
// repeated homes apart, it reads that column and begins again.
func (ch *checker) mergeOwnerRows() {
	area := ch.at[fieldArea]
	var last, origin *spreadsheet.Row                        // origin has the area that the rows below it may share
	homes := make(map[string]*spreadsheet.Row, len(ch.Rows)) // where each home stands first
	for _, row := range ch.Rows {
		into, name := last, row.Cell(ch.at[fieldNames])
		if name.Text == "" || name.Joined || last == nil || last.Sheet != row.Sheet || !ch.Continues(row) {
			home := ch.homeKey(row)
			if into = homes[home]; into == nil {
				homes[home] = row
			} else if answer := ch.askAboutCoOwners(home, into, row); ch.addressColumns().TakePart(ch.Table, answer) {
				ch.mergeOwnerRowsAgain()
				return
			} else if answer == answerNo {
				into = nil
			}
		}

		switch c := row.Cell(area); {
		case into != nil:
			ch.Merge(into, row, ch.at[fieldNames], ch.at[fieldIDs], ch.at[fieldShares])
			continue
		case c.Text != "" && !c.Joined:
			origin = row
		case c.Joined && origin != nil && origin.Cell(area).Text == c.Text:
			for _, r := range []*spreadsheet.Row{origin, row} {
				r.Reject(area, "为合并单元格，无法区分单处面积与合计面积，请拆分后逐行填写")
			}
		}

		last = row
	}

	ch.Compact()
}

// mergeOwnerRowsAgain merges the rows that are still repeated after the address has got another part.
func (ch *checker) mergeOwnerRowsAgain() {
	ch.addressParts = nil
	ch.hasTakenPart = true
	ch.Compact()
	ch.mergeOwnerRows()
}

// homeKey returns a key that is equal for rows with the same home, area and use, or "" for a row
// without a code or room.
func (ch *checker) homeKey(row *spreadsheet.Row) string {
	p, code := ch.addressColumns().Of(row), withASCIIHyphens(ch.text(row, fieldCode))
	if code == "" && p.Room == "" {
		return ""
	}
	size := ch.text(row, fieldArea)
	if n, why := parseArea(stripAreaFormatting(size), row.Cell(ch.at[fieldArea]).Number); why == "" {
		size = strconv.FormatInt(n, 10)
	}
	floor := p.Floor
	if n, known := p.Level(); known {
		floor = strconv.Itoa(n)
	}
	return strings.Join([]string{code, p.Key(), floor, ch.text(row, fieldUse), size, ch.text(row, fieldSource)}, "\n")
}

// askAboutCoOwners returns answerNo unless row may name co-owners of the earlier row before, which has the same
// homeKey. It does not if the rows share a name or one has none. Otherwise it asks the user, unless the row says that
// the home is shared. The answer may also be one of ch.addressParts.
func (ch *checker) askAboutCoOwners(home string, before, row *spreadsheet.Row) (answer string) {
	if home == "" {
		return answerNo
	}

	first, next := identity.Parts(ch.text(before, fieldNames)), identity.Parts(ch.text(row, fieldNames))
	named := func(n string) bool {
		return slices.ContainsFunc(first, func(o string) bool { return identity.SameName(n, o) })
	}
	if len(first) == 0 || len(next) == 0 || slices.ContainsFunc(next, named) {
		return answerNo // the same line twice
	}
	q := spreadsheet.Question{
		Row:    row.Number,
		Column: ch.heading(fieldNames),
		About:  "owners in rows",
		Text: fmt.Sprintf("%s和%s为同一处房屋，业主分别为“%s”和“%s”。请确认同一房屋分行填写的业主是否为共有人。",
			before.At(), row.At(), spreadsheet.Shorten(first[0]), spreadsheet.Shorten(next[0])),
		Choices: []spreadsheet.Choice{
			{Value: answerYes, Label: "是共有人，合为一处"},
			{Value: answerNo, Label: "不是共有人，按重复行提示"},
		},
	}
	q.Choices = append(q.Choices, ch.addressParts...)
	ch.hasAskedAboutCoOwners = true
	if ch.hasTakenPart { // the rows that are still repeated need an answer of their own
		q.About += " of one address"
	}
	if holding := ch.text(row, fieldHolding); holding != "单独" && holding+ch.text(row, fieldShares) != "" {
		q.Default = answerYes
	}
	answer, _ = ch.Ask(q)
	return answer
}

// splitParking moves each parking space that is listed in a home's row to a row of its own. It drops a space without an
// area, which has no title deed of its own. It adds notes on both to the report.
func (ch *checker) splitParking() {
	space, size := ch.at[fieldSpace], ch.at[fieldSpaceArea]
	if !ch.Has[space] && !ch.Has[size] {
		return
	}

	split, bare := 0, 0
	ch.Split(func(row, second *spreadsheet.Row) bool {
		number, area := row.Cell(space), row.Cell(size)
		if row.IsCellRejected(space) || row.IsCellRejected(size) {
			return false
		}

		for _, r := range []*spreadsheet.Row{row, second} {
			r.SetCell(space, spreadsheet.Cell{})
			r.SetCell(size, spreadsheet.Cell{})
		}

		if strings.Trim(area.Text, "0.") == "" {
			if number.Text != "" {
				bare++
			}
			return false
		}

		if code := second.Cell(ch.at[fieldCode]); code.Text != "" {
			second.SetText(ch.at[fieldCode], code.Text+"车位")
		}
		if number.Text != "" {
			second.SetCell(ch.at[fieldStair], spreadsheet.Cell{})
			second.SetCell(ch.at[fieldFloor], spreadsheet.Cell{})
			second.SetCell(ch.at[fieldRoom], number)
		}

		second.SetCell(ch.at[fieldUse], spreadsheet.Cell{Text: "车位"})
		second.SetCell(ch.at[fieldArea], area)
		split++
		return true
	})

	if split > 0 {
		ch.Note("", 0, "有 %d 行另填有车位面积，已分别单列为同一业主的车位；车位是否计票，按本次表决的规定执行", split)
	}
	if bare > 0 {
		ch.Note("", 0, "有 %d 行仅有车位号而无车位面积，相应车位未列入", bare)
	}
}
