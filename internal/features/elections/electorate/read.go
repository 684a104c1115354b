package electorate

import (
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"gongzhi/calendar"
	"gongzhi/internal/identity"
	"gongzhi/internal/table"
	"gongzhi/rules"
)

// Occasion holds the parameters for reading a roll.
type Occasion struct {
	Day    calendar.Date // election day, to which ages and months of work are computed
	Mode   rules.ElectionMode
	Months int64 // of work here that a community worker needs
	// Residence is the months of living here that a resident without local hukou needs, by ResidenceLaw; 0: no minimum.
	Residence    int64
	ResidenceLaw string
	Key          identity.Key      // under which people are found on two rolls: one for all elections of a district
	Answers      map[string]string // to the questions of an earlier reading, by their IDs
}

// Report is the result of reading a roll file. Nothing is stored.
type Report struct {
	Voters    []Elector        `json:"-"` // numbered
	Rows      int              `json:"rows"`
	Left      []Excluded       `json:"left"` // people who may not vote here
	Bad       []BadRow         `json:"bad"`  // what is wrong with rows, the first ones
	BadRows   int              `json:"bad_rows"`
	Unused    []string         `json:"unused" doc:"headings of which nothing is taken"`
	Notes     []table.Note     `json:"notes" doc:"what was left out"`
	Questions []table.Question `json:"questions"`
}

// Excluded is somebody whom the law leaves out of the roll, with the reason.
type Excluded struct {
	Sheet string `json:"sheet,omitempty"`
	Row   int    `json:"row"`
	Name  string `json:"name"`
	Why   string `json:"why"`
}

// BadRow is one validation error in one row.
type BadRow struct {
	Sheet  string `json:"sheet,omitempty"`
	Row    int    `json:"row"`
	Column string `json:"column"`
	Value  string `json:"value"`
	Why    string `json:"why"`
}

// Read reads a roll from an .xlsx or .csv file. name is the file's name.
func Read(name string, content []byte, o Occasion) (Report, error) {
	t, err := table.Read(name, content, spec, o.Answers)
	if err != nil {
		return Report{}, err
	}
	r := reader{Occasion: o, has: t.Has, interview: t.Interview, report: Report{
		Left: []Excluded{}, Bad: []BadRow{}, Unused: append([]string{}, t.Unused...), Notes: append([]table.Note{}, t.Notes...)}}
	if table.Open(t.Questions) == 0 {
		r.read(t.Rows)
		r.note(colWish, "文件里没有“登记参选”一列，名单上的人都视为已经登记")
		r.note(colDeprived, "文件里没有“被剥夺政治权利”一列，请另行核对")
	}
	r.report.Questions = r.interview.Questions
	return r.report, nil
}

// note tells that a column is not there.
func (r *reader) note(col int, text string) {
	if !r.has[col] {
		r.report.Notes = append(r.report.Notes, table.Note{Text: text})
	}
}

// draft is a row as far as it could be read.
type draft struct {
	row    table.Row
	voter  Elector
	number identity.Number
	of18   calendar.Date // when the person is of age; zero: nothing tells
	bad    bool
	left   string // why the person may not vote here
}

type reader struct {
	Occasion
	has       []bool // by column
	interview table.Interview
	drafts    []*draft
	report    Report
}

func (r *reader) read(rows []table.Row) {
	heads := make([]string, len(columns))
	for i, c := range columns {
		heads[i] = c.Head
	}
	r.interview.CopyDown(rows, heads)
	if !r.has[colBuilding] {
		cutHomes(rows)
	}
	for _, row := range rows {
		for i, c := range row.Cells {
			if table.Nothing(c.Text) {
				row.Cells[i] = table.Cell{}
			}
		}
		d := &draft{row: row}
		r.drafts = append(r.drafts, d)
		r.person(d)
	}
	r.ages()
	r.compare()
	for _, d := range r.drafts {
		switch {
		case d.bad:
			r.report.BadRows++
		case d.left != "":
			r.report.Left = append(r.report.Left, Excluded{Sheet: d.row.Sheet, Row: d.row.Number, Name: d.voter.Name, Why: d.left})
		default:
			r.report.Voters = append(r.report.Voters, d.voter)
		}
	}
	r.report.Rows = len(r.drafts)
	Number(r.report.Voters)
}

// cutHomes cuts the homes that stand in one column, so that 示例花园3号楼1单元201室 and 3-1-201 are one. What cannot be cut stays as it is.
func cutHomes(rows []table.Row) {
	texts := make([]string, len(rows))
	for i, row := range rows {
		texts[i] = row.Cells[colRoom].Text
	}
	for i, at := range identity.ReadAddresses(texts) {
		if c := rows[i].Cells; at.Room != "" && at.Bare == 0 && c[colRoom].Unfit(columns[colRoom].max) == "" && c[colRoom].Mangled() == "" {
			c[colBuilding].Text, c[colStair].Text, c[colRoom].Text = at.Building, at.Stair, at.Door()
		}
	}
}

// blame notes what is wrong with a row.
func (r *reader) blame(d *draft, col int, value, format string, args ...any) {
	d.bad = true
	if len(r.report.Bad) < maxBad {
		r.report.Bad = append(r.report.Bad, BadRow{Sheet: d.row.Sheet, Row: d.row.Number, Column: columns[col].Head, Value: table.Shorten(value), Why: fmt.Sprintf(format, args...)})
	}
}

// text is what a row has in a column, in half width and with the words of the template.
func (r *reader) text(d *draft, col int) string {
	c, cell := columns[col], d.row.Cells[col]
	text := strings.TrimSpace(norm.NFKC.String(cell.Whole()))
	if col == colName {
		text = strings.TrimSpace(norm.NFC.String(cell.Text))
	}
	if word, known := meanings[col][strings.ToUpper(text)]; known {
		text = word
	}
	why, day := cell.Unfit(c.max), false
	if why == "" && text != "" && (col == colBorn || col == colSince || col == colSettled || col == colWish) {
		_, no := cell.Day()
		day = no == ""
	}
	switch {
	case why != "":
	case cell.FormulaRisk() != "":
		why = cell.FormulaRisk()
	case text == "" && (c.Required || col == colWish && r.has[col]):
		why = "没有填写"
	case text == "" || day:
	case len(c.Choices) > 0 && !slices.Contains(c.Choices, text):
		why = "只能填" + strings.Join(c.Choices, "、")
	case (col == colName || col == colGroup) && cell.Lost():
		why = table.LostText
	case col == colID && !cell.Number && identity.HasNumber(cell.Text): // whether its last places were lost, its check tells
	case col != colBorn && col != colSince && col != colSettled:
		why = cell.Mangled()
	}
	if why != "" {
		r.blame(d, col, cell.Text, "%s", why)
		return ""
	}
	if col == colWish && day {
		return yesNo[0] // the day on which somebody came to register
	}
	return text
}

// day reads a day of a column that need not be filled in.
func (r *reader) day(d *draft, col int) calendar.Date {
	if r.text(d, col) == "" {
		return calendar.Date{}
	}
	day, why := d.row.Cells[col].Day()
	if why != "" {
		r.blame(d, col, d.row.Cells[col].Text, "%s", why)
	}
	return day
}

func (r *reader) person(d *draft) {
	v := &d.voter
	v.Name, v.Group = r.text(d, colName), r.text(d, colGroup)
	switch {
	case identity.Reveals(v.Name):
		r.blame(d, colName, v.Name, "姓名里有证件号码或者出生日期")
	case identity.Nobody(v.Name):
		r.blame(d, colName, v.Name, "不是姓名，请写出是谁")
	case identity.AndOthers(v.Name):
		r.blame(d, colName, v.Name, "没有写出每一个人，请一人一行")
	}
	r.number(d)
	var home []string
	for _, col := range []int{colBuilding, colStair, colRoom} {
		if part := r.text(d, col); part != "" {
			home = append(home, part)
		}
	}
	if v.Home = strings.Join(home, "-"); v.Home == "" && r.Mode == rules.HouseholdReps {
		r.blame(d, colRoom, "", "没有填写：每户派一名代表的，须写明是哪一户")
	}
	written := r.text(d, colKind)
	for kind, word := range kindWords {
		if written == word {
			v.Kind = kind
		}
	}
	r.worker(d)
	r.resident(d)
	v.Traits = traits(d.row.Cells)
	if r.text(d, colWish) == yesNo[1] {
		d.left = "没有表示愿意参加选举（城市居民委员会组织法第十六条）"
	}
	if r.text(d, colDeprived) == yesNo[0] {
		d.left = "被剥夺政治权利（城市居民委员会组织法第十六条）"
	}
}

// number reads the number of a document, and the day of birth.
func (r *reader) number(d *draft) {
	text := r.text(d, colID)
	if text == "" {
		return
	}
	n, why := identity.ReadNumber(text)
	if why == "" && n.IsZero() {
		why = "没有号码"
	}
	if why != "" {
		r.blame(d, colID, text, "%s", why)
		return
	}
	d.number, d.voter.ID = n, n.Shown()
	d.voter.Prints = printed(r.Key, d.voter.Name, n)
	d.of18, _ = n.Of18()
	born := r.day(d, colBorn)
	if born.IsZero() {
		return
	}
	if of18 := born.AddMonths(adult * 12); d.of18.IsZero() {
		d.of18 = of18
	} else if of18 != d.of18 {
		r.blame(d, colBorn, d.row.Cells[colBorn].Text, "与证件号码里的出生日期不同")
	}
}

// adult is the age of voters, which somebody reaches on the birthday (民法典第十七条; art. 16).
const adult = 18

// worker leaves out community workers who have not worked here long enough.
func (r *reader) worker(d *draft) {
	if d.voter.Kind != Worker {
		return
	}
	since := r.since(d, colSince, int(r.Months))
	switch {
	case d.bad:
	case since.IsZero():
		r.blame(d, colSince, "", "没有填写：社区工作者须写明从哪天起在本社区工作")
	case since.AddMonths(int(r.Months)).After(r.Day):
		d.left = fmt.Sprintf("%s起在本社区工作，到选举日不满 %d 个月（城市居民委员会组织法第十六条）", sinceText(d, colSince, since), r.Months)
	}
}

// resident leaves out residents without local hukou who have not lived here long enough, where a local rule sets a minimum.
func (r *reader) resident(d *draft) {
	if d.voter.Kind != Resident || r.Residence == 0 {
		return
	}
	since := r.since(d, colSettled, int(r.Residence))
	switch {
	case d.bad:
	case since.IsZero():
		r.blame(d, colSettled, "", "没有填写：户籍不在本社区的须住满 %d 个月（%s），请在“%s”一列写明从哪天起居住", r.Residence, r.ResidenceLaw, columns[colSettled].Head)
	case since.AddMonths(int(r.Residence)).After(r.Day):
		d.left = fmt.Sprintf("%s起在本社区居住，到选举日不满 %d 个月（%s）", sinceText(d, colSettled, since), r.Residence, r.ResidenceLaw)
	}
}

const (
	answerYes = "yes"
	answerNo  = "no"
)

// ages leaves out whoever is not 18 on the election day. Of people whose day of birth is nowhere, the person who brought the file has to know.
func (r *reader) ages() {
	var unknown []*draft
	for _, d := range r.drafts {
		switch {
		case d.bad:
		case d.of18.IsZero():
			unknown = append(unknown, d)
		case d.of18.After(r.Day):
			d.left = fmt.Sprintf("到选举日未满 18 周岁（%s满）", d.of18.Long())
		}
	}
	if len(unknown) == 0 {
		return
	}
	answer, _ := r.interview.Ask(table.Question{
		Column: columns[colBorn].Head, About: "ages\n" + r.Day.String(),
		Text:    fmt.Sprintf("%s等 %d 人的证件号码隐去了出生日期，文件里也没有写。到%s他们都满 18 周岁吗？", table.Shorten(unknown[0].voter.Name), len(unknown), r.Day.Long()),
		Choices: []table.Choice{{Value: answerYes, Label: "都满，已经核对过"}, {Value: answerNo, Label: "没有核对，不列入"}},
	})
	if answer != answerNo {
		return
	}
	for _, d := range unknown {
		r.blame(d, colBorn, "", "没有填写，证件号码里也看不出")
	}
}

// compare finds people, and households, that stand in the table twice.
func (r *reader) compare() {
	var own []*draft
	var mentions []identity.Mention
	for _, d := range r.drafts {
		if !d.bad && d.left == "" {
			own = append(own, d)
			mentions = append(mentions, identity.Mention{Name: d.voter.Name, Number: d.number, Known: d.voter.Number})
		}
	}
	first := identity.Compare(mentions, func(doubt identity.Doubt) bool { return r.same(own[doubt.First], own[doubt.Second]) })
	homes := map[string]*draft{}
	for i, d := range own {
		if first[i] != i {
			d.left = fmt.Sprintf("与%s是同一人", own[first[i]].row.At())
			continue
		}
		if r.Mode != rules.HouseholdReps {
			continue
		}
		home := identity.Place{Building: d.row.Cells[colBuilding].Text, Stair: d.row.Cells[colStair].Text, Room: d.row.Cells[colRoom].Text}.Key()
		if other := homes[home]; other != nil {
			r.blame(d, colRoom, d.voter.Home, "这一户已由%s的“%s”代表，每户只有一名代表", other.row.At(), other.voter.Name)
			continue
		}
		homes[home] = d
	}
}

// same asks whether two rows are one person.
func (r *reader) same(a, b *draft) bool {
	answer, _ := r.interview.Ask(table.Question{
		Row: b.row.Number, Column: columns[colName].Head,
		Text:    fmt.Sprintf("%s的“%s”（%s）和%s的“%s”（%s）是同一人吗？", a.row.At(), table.Shorten(a.voter.Name), a.voter.ID, b.row.At(), table.Shorten(b.voter.Name), b.voter.ID),
		About:   strings.Join([]string{"person", a.voter.Name, a.voter.ID, a.voter.Home, b.voter.Name, b.voter.ID, b.voter.Home}, "\n"),
		Choices: []table.Choice{{Value: answerYes, Label: "同一人"}, {Value: answerNo, Label: "不是同一人"}},
	})
	return answer == answerYes
}
