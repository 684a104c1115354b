package ballot

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gongzhi/internal/roll"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/rules/identity"
	"gongzhi/rules/pattern"
)

// This file validates an imported roll, the list of who may vote. The checker turns each row of the spreadsheet into
// a Line, which is one property, household or resident, and rejects invalid rows. The other roll*.go files hold its
// individual steps.

// checker applies the rules of a roll to the rows of a table.
type checker struct {
	*spreadsheet.Table
	layout
	Occasion
	drafts []*draft       // the lines of the current version, then the file's
	codes  map[string]int // how often each code has been assigned
	// byFloor means that room numbers restart on each floor, so a generated code must include the floor.
	byFloor bool
	// hasHandoverDates: some row has a date of handover. marksOnlyDelivered: the column 已交付 has yes in
	// some rows, never no.
	hasHandoverDates, marksOnlyDelivered bool

	// addressParts are further answers to the question about co-owners: see roll.Places.OfferParts.
	addressParts          []spreadsheet.Choice
	hasAskedAboutCoOwners bool
	hasTakenPart          bool // the user has chosen one of addressParts
}

// draft is a row of the file with the line parsed from it, which may be incomplete.
type draft struct {
	row  *spreadsheet.Row
	line Line
	// the owners' identity numbers, as complete as the file has them; never stored; see number
	numbers []identity.Number
	adult   []roll.Adulthood // when each owner comes of age; nil if all have
}

// addCurrentLines puts the stored roll's lines into ch.drafts, so that they are kept and the file's rows are
// compared with them.
func (ch *checker) addCurrentLines() {
	for _, l := range ch.Current {
		l.Owners = slices.Clone(l.Owners)
		d := &draft{
			row:     spreadsheet.NewStoredRow("现有清册的 " + l.Code + " "),
			line:    l,
			numbers: make([]identity.Number, len(l.Owners)),
		}
		for i, o := range l.Owners {
			d.numbers[i], _ = identity.ReadNumber(o.ID)
		}
		ch.drafts = append(ch.drafts, d)
		ch.codes[l.Code] = 1
	}
}

// readRows parses the file's rows into ch.drafts, and rejects those that are invalid or contradict each other. In a
// roll of owners it first merges the rows of co-owners and moves parking spaces to rows of their own.
func (ch *checker) readRows(ctx context.Context) error {
	ch.addressColumns().Read(ch.Table)
	if ch.Counting != rules.ByOwner {
		ch.leaveOutVacantHomes()
	}
	if ch.Counting == rules.ByHousehold {
		ch.leaveOutRelatives()
		ch.addressColumns().AskAboutParts(ch.Table)
	}

	if ch.Counting == rules.ByOwner {
		ch.readRepeatedHomes()
		ch.splitParking()
		ch.checkAssumedHomes()
		ch.doubtOtherEstates()
		ch.Compact()
		says := func(f field, text string) bool {
			return slices.ContainsFunc(ch.Rows, func(row *spreadsheet.Row) bool {
				return ch.text(row, f) != "" && (text == "" || ch.text(row, f) == text)
			})
		}
		ch.hasHandoverDates, ch.marksOnlyDelivered =
			says(fieldHandover, ""), says(fieldDelivered, spreadsheet.Yes) && !says(fieldDelivered, spreadsheet.No)
	}

	ch.byFloor = ch.numbersRoomsByFloor()
	ch.drafts = slices.Grow(ch.drafts, len(ch.Rows))
	for _, row := range ch.Rows {
		if err := ctx.Err(); err != nil {
			return err
		}
		r := rowReader{checker: ch, draft: &draft{row: row}}
		r.readRow()
		ch.drafts = append(ch.drafts, r.draft)
	}

	ch.rejectConflictingLines()
	ch.doubtHugeHomes()
	return ctx.Err()
}

// doubtHugeHomes warns of each home whose area is more than ten times the median, which suggests a
// missing decimal point.
func (ch *checker) doubtHugeHomes() {
	homes := slices.DeleteFunc(slices.Clone(ch.drafts), func(d *draft) bool {
		return d.line.Use != rules.Residential || d.line.Area == 0
	})
	areas := slicex.Map(homes, func(d *draft) int64 { return d.line.Area })
	slices.Sort(areas)
	for _, d := range homes {
		if median := areas[(len(areas)-1)/2]; d.line.Area > 10*median {
			d.row.Doubt(ch.at[fieldArea], "面积为一般住宅的十倍以上，请核对小数点")
		}
	}
}

// buildReport returns the accepted lines with the file's summary. It adds a note if the file's stated total area
// differs from the sum of its rows.
func (ch *checker) buildReport() (report Report) {
	var read int64
	report.Lines = slices.Grow(report.Lines, len(ch.drafts))
	for _, d := range ch.drafts {
		if d.row.IsStored() {
			report.Kept++
		} else {
			report.Rows++
			read += d.line.Area
		}
		if d.row.Good() {
			report.Lines = append(report.Lines, d.line)
			report.Area += d.line.Area
		}
	}

	if ch.Counting == rules.ByOwner {
		total, _ := ch.Total(ch.at[fieldArea])
		if stated, why := parseArea(stripAreaFormatting(total.Rounded()), total.Number); why == "" && stated != read {
			ch.Note("", 0, "文件所列合计为 %s 平方米，已读取各行之和为 %s 平方米，请核对",
				formatArea(stated), formatArea(read))
		}
	}

	report.Summary = ch.Summary()
	return report
}

// formatArea formats an area given in 0.01 m² as square metres.
func formatArea(area int64) string { return fmt.Sprintf("%d.%02d", area/100, area%100) }

// text returns what a row has in a field: nothing if this roll has no such column, or if the cell is unusable.
func (ch *checker) text(row *spreadsheet.Row, f field) string {
	if ch.at[f] < 0 {
		return ""
	}
	return row.Text(ch.at[f])
}

// rejectDraft marks a draft's row as bad, with a message about field f.
func (ch *checker) rejectDraft(d *draft, f field, format string, args ...any) {
	d.row.Reject(ch.at[f], format, args...)
}

// heading returns the heading of a field's column.
func (ch *checker) heading(f field) string { return ch.Head(ch.at[f]) }

// rowReader parses one row of a roll file into its draft.
type rowReader struct {
	*checker
	draft *draft
}

func (r rowReader) fieldText(f field) string { return r.text(r.draft.row, f) }

func (r rowReader) cell(f field) spreadsheet.Cell { return r.draft.row.Cell(r.at[f]) }

// require returns the text of a field, and rejects the row if it is empty.
func (r rowReader) require(f field) string { return r.draft.row.Require(r.at[f]) }

// reject marks the row as bad, with a message about field f.
func (r rowReader) reject(f field, format string, args ...any) {
	r.rejectDraft(r.draft, f, format, args...)
}

var dash = pattern.MustCompile(`[‐‑–—−]`)

// withASCIIHyphens replaces the dashes that users type in a code.
func withASCIIHyphens(code string) string { return dash.ReplaceAllString(code, "-") }

// readRow fills the draft's line from its row, and rejects the row for each invalid field.
func (r rowReader) readRow() {
	l := &r.draft.line
	r.readAddress()
	l.Buyer = r.fieldText(fieldBuyer)
	l.Contact = r.fieldText(fieldContact)
	l.Guardian = r.fieldText(fieldGuardian)
	if l.Voter = r.fieldText(fieldVoter); l.Voter == selfName {
		l.Voter = "" // joint owners have still to choose their voter
	}

	l.Developer = r.fieldText(fieldDeveloper) == spreadsheet.Yes
	if r.Counting == rules.ByResident && r.Has[r.at[fieldIDs]] {
		r.require(fieldIDs)
	}
	r.readOwners()

	if r.Counting == rules.ByOwner {
		l.AreaSource, l.Delivered = parseAreaSource(r.fieldText(fieldSource)), r.readDelivered()
		r.readArea()
		r.checkOwnership()
	}

	r.sayWhoVotes()
	if r.fieldText(fieldIDs) != "" && r.needsNumbers(*l) && !hasAllOwnerIDs(*l) {
		r.draft.row.Doubt(r.at[fieldIDs], "缺少可区分同名人员的证件号码")
	}
}

// sayWhoVotes notes in the row's Result who votes for the home, if that is not the owner named in the row.
func (r rowReader) sayWhoVotes() {
	l, row := &r.draft.line, r.draft.row
	switch {
	case l.Developer:
		row.Result = []string{"尚未售出，由建设单位投票"}
	case r.Counting == rules.ByOwner && !l.Delivered:
		row.Result = []string{"尚未交付，由建设单位投票"}
		r.Note("", 0, "部分房屋尚未交付，由建设单位投票，详见相应行的结果")
	case l.Guardian != "":
		row.Result = []string{"由监护人" + l.Guardian + "投票"}
	case l.Voter != "" && len(l.Owners) == 1 && l.Voter != l.Owners[0].Name:
		row.Result = []string{"由" + l.Voter + "投票"}
	default:
		return
	}
	if l.Use == rules.Parking || l.Use == rules.NonResidential {
		row.Result = append(row.Result, "用途 "+r.fieldText(fieldUse))
	}
}

// readArea reads the home's area. A number that a spreadsheet stores with more than two decimals is
// rounded, as it is shown.
func (r rowReader) readArea() {
	if r.require(fieldArea) == "" {
		return
	}

	cell := r.cell(fieldArea)
	text := cell.Rounded()
	if text != cell.Text {
		r.Note("", 0, "面积超过两位小数的，四舍五入保留两位")
	}

	area, why := parseArea(stripAreaFormatting(text), cell.Number)
	if why != "" {
		r.reject(fieldArea, "%s", why)
		return
	}

	r.draft.line.Area = area
	r.draft.row.SetText(r.at[fieldArea], formatArea(area))
}

// readAddress reads the home's address, use and code. An unreadable address is reported once, not for
// each missing part.
func (r rowReader) readAddress() {
	l, row := &r.draft.line, r.draft.row
	p := r.addressColumns().Of(row)
	l.Building = p.Building
	l.Stair = p.Stair
	l.Floor = p.Floor
	l.Room = p.Room
	if r.Counting == rules.ByOwner {
		l.Use = parseUse(r.require(fieldUse))
	}

	if r.Has[r.at[fieldAddress]] && r.cell(fieldBuilding).Text == "" {
		r.require(fieldAddress)
		if row.IsCellRejected(r.at[fieldAddress]) {
			return
		}
	}

	r.require(fieldBuilding)
	switch l.Code = withASCIIHyphens(r.fieldText(fieldCode)); {
	case l.Code != "":
	case r.HasIn(r.draft.row, r.at[fieldCode]) && !r.Corrected:
		r.require(fieldCode)
	case l.Room == "":
		r.reject(fieldRoom, "未填写，且文件中无“编号”列，无法与其他房屋区分")
	default:
		l.Code = r.generateCode(*l)
	}
}

// numbersRoomsByFloor reports whether generated codes need the floor: codes may be missing, and a room number
// recurs on another floor.
func (ch *checker) numbersRoomsByFloor() bool {
	isStoredWithFloor := func(d *draft) bool { return d.line.Floor != "" }
	hasFloor := func(row *spreadsheet.Row) bool { return ch.text(row, fieldFloor) != "" }
	if !slices.ContainsFunc(ch.drafts, isStoredWithFloor) && !slices.ContainsFunc(ch.Rows, hasFloor) {
		return false
	}

	floors := make(map[identity.Place]string, len(ch.Rows))
	again := func(p identity.Place) bool {
		floor := p.Floor
		p.Floor = ""
		first, there := floors[p]
		floors[p] = floor
		return there && first != floor
	}
	return (!ch.HasThroughout(ch.at[fieldCode]) || ch.Corrected) &&
		(slices.ContainsFunc(ch.drafts, func(d *draft) bool { return again(addressOf(d.line)) }) ||
			slices.ContainsFunc(ch.Rows, func(row *spreadsheet.Row) bool { return again(ch.addressColumns().Of(row)) }))
}

// generateCode builds a code from the address, for a row without one: 1-1-101. Residents of one home also
// get a serial number.
func (ch *checker) generateCode(l Line) string {
	parts := make([]string, 0, 3)
	room := l.Room
	if ch.byFloor {
		room = addressOf(l).Door()
	}

	for _, part := range []string{l.Building, l.Stair, room} {
		for _, word := range []string{"号楼", "号", "楼", "幢", "栋", "座", "单元", "室"} {
			if rest, found := strings.CutSuffix(part, word); found && isDigits(rest) {
				part = rest
			}
		}
		if part != "" {
			parts = append(parts, part)
		}
	}

	home := strings.Join(parts, "-")
	if l.Use == rules.Parking {
		home += "车位"
	}

	for ch.Counting == rules.ByResident {
		ch.codes[home+"-"]++
		if code := home + "-" + strconv.Itoa(ch.codes[home+"-"]); ch.codes[code] == 0 {
			return code
		}
	}

	return home
}

// readDelivered reports whether a home was handed over to its buyer; a sold home without any information counts as
// handed over. It rejects the row for an unusable date. If the row is ambiguous it asks the user, and writes the
// answer into the row.
func (r rowReader) readDelivered() bool {
	row, column := r.draft.row, r.at[fieldDelivered]
	word, text := r.fieldText(fieldDelivered), r.fieldText(fieldHandover)
	if word == "" && !r.draft.line.Developer {
		word = r.spec.Columns[column].Meaning(text)
	}

	switch {
	case word != "" || r.draft.line.Developer:
		return word == spreadsheet.Yes
	case text != "":
		first, last, why := r.cell(fieldHandover).Span()
		if why == "" && !r.Day.IsZero() && last.After(r.Day) && !first.After(r.Day) {
			why = "须填写具体日期，以便判断房屋是否已交付，格式如 2026-03-02"
		}
		if why != "" {
			r.reject(fieldHandover, "%s", why)
		}
		return why != "" || r.Day.IsZero() || !first.After(r.Day)
	case r.marksOnlyDelivered && !row.IsCellRejected(column):
		word = r.AskBlank(row, column)
	case r.hasHandoverDates && !r.Has[column]:
		answer, _ := r.Ask(spreadsheet.Question{
			Row:    row.Number,
			Column: r.heading(fieldHandover),
			About:  "handover",
			Text: fmt.Sprintf("%s未填写“%s”。请确认未填写该日期的房屋是否均未交付。",
				row.At(), r.heading(fieldHandover)),
			Choices: []spreadsheet.Choice{
				{Value: answerNo, Label: "尚未交付，由建设单位投票"},
				{Value: answerYes, Label: "已交付，由业主投票"},
			},
		})
		word = yesOrNo(answer != answerNo)
	default:
		return true
	}

	row.SetText(column, word)
	return word == spreadsheet.Yes
}

func yesOrNo(yes bool) string {
	if yes {
		return spreadsheet.Yes
	}
	return spreadsheet.No
}
