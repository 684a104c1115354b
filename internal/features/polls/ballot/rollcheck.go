package ballot

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/calendar"
	"gongzhi/internal/identity"
	"gongzhi/internal/table"
	"gongzhi/rules"
)

// checker turns the rows of a table into lines and says what is wrong with them.
type checker struct {
	counting rules.Counting
	limits   Limits
	known    []column
	has      []bool // which of them the file has
	drafts   []draft
	bad      []BadLine
	inHome   map[string]int  // residents by the code of their home, where the file has no codes
	shared   map[string]bool // rows whose area is one merged cell with that of another home
	// interview asks the person who brought the file. See ask.
	interview table.Interview
	key       identity.Key  // under which people are remembered
	day       calendar.Date // to which ages are computed
	before    map[string]string
	// handedOver: the file says of some home on which day it was handed over.
	handedOver bool
	notes      []table.Note // what was left out
	byFloor    bool         // see roomsByFloor
	addressed  bool         // building and room stand in one text
}

// draft is a row as far as it could be read.
type draft struct {
	sheet   string // empty where only one was read
	row     int
	line    Line
	numbers []identity.Number // of the owners, as complete as the file has them; never stored
	bad     bool
}

// at says in Chinese where the row stands.
func (d draft) at() string { return table.Row{Sheet: d.sheet, Number: d.row}.At() }

func (k *checker) read(rows []table.Row) {
	k.drafts, k.inHome, k.shared = make([]draft, 0, len(rows)), map[string]int{}, map[string]bool{}
	k.copyDown(rows)
	k.readAddresses(rows)
	k.byFloor = k.roomsByFloor(rows)
	if at := slices.IndexFunc(k.known, func(c column) bool { return c.field == fieldHandover }); at >= 0 {
		k.handedOver = slices.ContainsFunc(rows, func(r table.Row) bool { return r.Cells[at].Text != "" })
	}
	for _, row := range k.readUses(k.joinOwners(rows)) {
		r := rowReader{checker: k, draft: draft{sheet: row.Sheet, row: row.Number}, cells: row.Cells}
		if k.shared[row.At()] {
			r.text[fieldArea] = row.Cells[slices.IndexFunc(k.known, func(c column) bool { return c.field == fieldArea })].Text
			r.blame(fieldArea, "是合并单元格，无法判断是每一处的面积还是合计，请拆开后逐行填写")
		}
		r.read()
		k.drafts = append(k.drafts, r.draft)
	}
	k.compare()
}

// report ends the reading.
func (k *checker) report() Report {
	report := Report{Rows: len(k.drafts), Bad: k.bad, Questions: k.interview.Questions}
	for _, d := range k.drafts {
		if d.bad {
			report.BadRows++
			continue
		}
		report.Lines = append(report.Lines, d.line)
		report.Area += d.line.Area
	}
	order := map[string]int{} // of the sheets
	for _, d := range k.drafts {
		if _, known := order[d.sheet]; !known {
			order[d.sheet] = len(order)
		}
	}
	slices.SortStableFunc(report.Bad, func(a, b BadLine) int {
		return cmp.Or(cmp.Compare(order[a.Sheet], order[b.Sheet]), cmp.Compare(a.Row, b.Row))
	})
	return report
}

// ask puts a question to the person who brought the file, and returns the answer when the file came with one. Until then the caller
// takes whatever reading is safe: nothing is imported while a question is open.
func (k *checker) ask(q table.Question) (answer string, answered bool) {
	return k.interview.Ask(q)
}

// blame notes what is wrong with a row.
func (k *checker) blame(d *draft, f field, value, format string, args ...any) {
	d.bad = true
	if len(k.bad) == k.limits.Bad {
		return // BadRows still counts it
	}
	k.bad = append(k.bad, BadLine{Sheet: d.sheet, Row: d.row, Column: k.head(f), Value: shorten(value), Why: fmt.Sprintf(format, args...)})
}

func (k *checker) head(f field) string {
	i := slices.IndexFunc(k.known, func(c column) bool { return c.field == f })
	if i < 0 {
		return ""
	}
	return k.known[i].head
}

// rowReader reads one row.
type rowReader struct {
	*checker
	draft  draft
	cells  []table.Cell // in the order of known
	text   [fields]string
	blamed [fields]bool // blamed already: one reason for a cell is enough
}

func (r *rowReader) blame(f field, format string, args ...any) {
	if r.blamed[f] {
		return
	}
	r.blamed[f] = true
	r.checker.blame(&r.draft, f, r.text[f], format, args...)
}

func (r *rowReader) cell(f field) table.Cell {
	if at := slices.IndexFunc(r.known, func(c column) bool { return c.field == f }); at >= 0 {
		return r.cells[at]
	}
	return table.Cell{}
}

// read reads the row. A mark for nothing is nothing: else the guardian of many would be one person named 无.
func (r *rowReader) read() {
	r.cells = slices.Clone(r.cells)
	for i, c := range r.cells {
		if table.Nothing(c.Text) {
			r.cells[i] = table.Cell{}
		}
	}
	r.checkAddress()
	for _, c := range r.known {
		r.readText(c)
	}
	r.readPeople()
	l := &r.draft.line
	l.Code = r.text[fieldCode]
	l.Building = r.text[fieldBuilding]
	l.Stair = r.text[fieldStair]
	l.Floor = r.text[fieldFloor]
	l.Room = r.text[fieldRoom]
	l.Buyer, l.Contact = r.text[fieldBuyer], r.text[fieldContact]
	l.Voter, l.Guardian = r.text[fieldVoter], r.text[fieldGuardian]
	if r.counting == rules.ByOwner {
		l.Use, l.AreaSource = use(r.text[fieldUse]), areaSource(r.text[fieldSource])
	}
	if !r.has[0] { // the codes
		if l.Code = r.codeOf(*l); l.Code == "" {
			r.blame(fieldRoom, "没有填写，文件里又没有“编号”一列，无法与别处区分")
		}
	}
	r.readOwners()
	if r.counting == rules.ByOwner {
		l.Developer = r.yes(fieldDeveloper, false)
		l.Delivered = r.delivered()
		r.readArea()
		r.readHolding()
	}
	r.keepNumbersOut()
}

// readText takes the text of one cell and says what is wrong with it whatever its column.
func (r *rowReader) readText(c column) {
	raw := r.cell(c.field)
	if c.field == fieldNames || c.field == fieldIDs || c.field == fieldShares {
		raw.Text = joinLines(raw.Text)
	}
	if c.field == fieldUse {
		raw.Text = ofBuilding(raw.Text)
	}
	r.text[c.field] = raw.Text
	why := unsafe(c, raw)
	if why == "" {
		r.text[c.field] = meaning(c.field, clean(c, raw))
		if r.text[c.field] == "" && r.needs(c) {
			why = "没有填写"
		} else if r.text[c.field] != "" && len(c.choices) > 0 && !slices.Contains(c.choices, r.text[c.field]) {
			why = "只能填" + strings.Join(c.choices, "、")
		}
	}
	if why != "" {
		r.blame(c.field, "%s", why)
		r.text[c.field] = "" // nothing follows from a text that cannot be
	}
}

// needs reports whether the row must fill the column: an unsold home needs no owner's name, it is the developer's.
func (r *rowReader) needs(c column) bool {
	switch c.field {
	case fieldNames:
		developer := r.cell(fieldDeveloper)
		return c.required && meaning(fieldDeveloper, clean(column{field: fieldDeveloper}, developer)) != yesNo[0]
	case fieldCode:
		return c.required && r.has[0]
	default:
		return c.required
	}
}

// wholeFloor is the one text that may start with a minus sign.
var wholeFloor = regexp.MustCompile(`^-[0-9]{1,3}$`)

// unsafe says why the text of a cell is taken into no roll, empty when it may be.
func unsafe(c column, raw table.Cell) string {
	why := raw.Unfit(c.max)
	switch {
	case why != "":
		return why
	case raw.Number && c.field == fieldShares && (raw.Date || !storedShares.MatchString(raw.Text)):
		return "以数字存放，分数可能被当作了日期，请将这一列设为文本后重新填写"
	case raw.FormulaRisk() != "" && (c.field != fieldFloor || !wholeFloor.MatchString(raw.Text)):
		return raw.FormulaRisk()
	}
	switch c.field {
	case fieldHandover:
		return ""
	case fieldShares:
		if raw.Number {
			return "" // 50%
		}
	case fieldArea:
		if raw.Date {
			return "被当作了日期，请改为数值"
		}
		return ""
	case fieldIDs:
		if !raw.Number && identity.HasNumber(raw.Text) {
			return "" // whether its last places were lost, its check tells
		}
	case fieldCode, fieldBuilding, fieldStair, fieldRoom, fieldNames, fieldVoter, fieldGuardian, fieldAddress:
		if raw.Lost() {
			return table.LostText
		}
	}
	return raw.Mangled()
}

// hyphens are the dashes that stand for the hyphen of a code.
var hyphens = strings.NewReplacer("‐", "-", "‑", "-", "–", "-", "—", "-", "−", "-")

// clean makes texts alike that are the same to a person: spaces around, and the width of digits and marks. Names stay as written.
func clean(c column, raw table.Cell) string {
	text := raw.Text
	switch c.field {
	case fieldNames, fieldVoter, fieldGuardian:
		return strings.TrimSpace(norm.NFC.String(text))
	case fieldContact:
		return strings.TrimSpace(norm.NFKC.String(raw.Whole()))
	case fieldCode:
		return strings.TrimSpace(hyphens.Replace(norm.NFKC.String(raw.Whole())))
	case fieldBuilding, fieldStair, fieldFloor, fieldRoom:
		return strings.TrimSpace(norm.NFKC.String(raw.Whole()))
	default:
		return strings.TrimSpace(norm.NFKC.String(text))
	}
}

func (r *rowReader) yes(f field, empty bool) bool {
	if r.text[f] == "" {
		return empty
	}
	return r.text[f] == yesNo[0]
}

func (r *rowReader) readArea() {
	if r.text[fieldArea] == "" {
		return // blamed by readText
	}
	n, why := area(plainArea(r.text[fieldArea]), r.cell(fieldArea).Number)
	if why != "" {
		r.blame(fieldArea, "%s", why)
	}
	r.draft.line.Area = n
}

// shorten makes a value fit for a report.
func shorten(text string) string { return table.Shorten(text) }
