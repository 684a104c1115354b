package electorate

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/roll"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// Occasion holds the parameters for reading a roll.
type Occasion struct {
	Day    calendar.Date // election day, to which ages and months of work are computed
	Mode   rules.ElectionMode
	Months int64 // months of work in the community that a community worker needs
	// Residence is the months of living here that a resident without local hukou needs, by ResidenceLaw; 0: no minimum.
	Residence    int64
	ResidenceLaw string
	Key          identity.Key      // the district's digest key, which matches people across rolls
	Answers      map[string]string // the user's answers to an earlier report's questions, by ID
	Community    string            // the name of the community that elects
	Current      []Elector         // the voters of the roll's newest version
	// Add adds the file to Current instead of replacing it. A file of corrections is always added.
	Add bool

	typed bool // the row comes from a form, not from a file
}

// Report is the result of reading a roll file. Nothing is stored.
type Report struct {
	spreadsheet.Summary
	Voters []Elector `json:"-"` // the file's valid voters, numbered
	// Deferred are those who are left out only because election day comes too early for them.
	Deferred   []Elector `json:"-"`
	Housemates []Elector `json:"-"` // in an election by households
	Rows       int       `json:"rows"`
	Kept       int       `json:"kept" doc:"voters of the current version, to which the file is added; 0: it replaces them"`
}

// Read parses and validates the roll file called name, and stores nothing. The report holds the valid voters and
// the rejected rows.
func Read(ctx context.Context, name string, content []byte, o Occasion) (Report, error) {
	t, err := spreadsheet.Read(ctx, name, content, specFor(o), o.Answers)
	if err != nil {
		return Report{}, err
	}
	if len(t.Rows) > 0 && !t.Has[colWish] && !t.Corrected {
		t.Note("", 0, "文件中无“登记参选”列，名单所列人员均视为已登记")
	}
	if len(t.Rows) > 0 && !t.Has[colDeprived] {
		t.Note("", 0, "文件中无“被剥夺政治权利”列，请另行核对")
	}

	report := readTable(t, o)
	if report.Kept == 0 && len(report.Voters) > 0 {
		report.WarnOfRemoval("选民名单", "人", countRemovedVoters(o.Current, report.Voters), len(o.Current))
	}
	return report, nil
}

// countRemovedVoters returns how many of the current voters have no namesake among the next ones.
func countRemovedVoters(current, next []Elector) int {
	if len(current) == 0 {
		return 0
	}

	names := make(map[string]bool, len(next))
	for _, v := range next {
		names[v.Name] = true
	}

	return slicex.Count(current, func(v Elector) bool { return !names[v.Name] })
}

// draft is a row of the file with the values that could be parsed from it.
type draft struct {
	row    *spreadsheet.Row
	voter  Elector
	home   identity.Place
	number identity.Number
	adult  roll.Adulthood
	// eligibleOn is the day on which the person is of age, and has lived or worked here long enough.
	eligibleOn calendar.Date
	isBarred   bool // the person is left out whatever the day
}

type reader struct {
	*spreadsheet.Table
	Occasion
	drafts []*draft          // the voters kept from the current version, then the file's rows
	groups map[string]string // the name of each group, by identity.GroupKey
	wishes bool              // some row says whether the person has registered
}

// readTable validates t's rows, marks the bad ones in t, and reports the valid voters, numbered from 1. The
// report omits o.Current.
func readTable(t *spreadsheet.Table, o Occasion) (report Report) {
	r := reader{Table: t, Occasion: o, groups: map[string]string{}}
	if o.Add || t.Corrected {
		for _, v := range o.Current {
			n, _ := identity.ReadNumber(v.ID)
			r.drafts = append(r.drafts, &draft{
				row:    spreadsheet.NewStoredRow("现有名单第 " + v.No + " 号"),
				voter:  v,
				number: n,
				home:   parseStoredHome(v.Home),
			})
			r.groups[identity.GroupKey(v.Group)] = v.Group
		}
		report.Kept = len(o.Current)
	}

	places.Read(t)
	if o.Mode == rules.HouseholdReps {
		places.AskAboutParts(t)
	}
	r.wishes = slices.ContainsFunc(t.Rows, func(row *spreadsheet.Row) bool { return row.Cell(colWish).Text != "" })
	for _, row := range t.Rows {
		r.drafts = append(r.drafts, r.readPerson(row))
	}

	r.checkAges()
	if o.Mode == rules.HouseholdReps && !o.typed {
		report.Housemates = r.takeHousemates()
	}
	r.checkDuplicates()
	for _, d := range r.drafts[report.Kept:] {
		if d.row.Good() {
			report.Voters = append(report.Voters, d.voter)
		}
	}

	report.Deferred = r.listDeferred()
	AssignNumbers(report.Voters)
	report.Summary = t.Summary()
	report.Subtotals = spreadsheet.NewSubtotals("小组", "人")
	for _, d := range r.drafts {
		if d.row.Good() {
			report.Subtotals.Add(d.voter.Group, 0)
		}
	}

	report.Rows = len(report.Voters) + len(report.Housemates) + report.BadRows + report.LeftRows
	return report
}

// parseStoredHome splits a stored address such as 3-1-201 or 3-201 into building, stair and room. Without a
// dash it is all room.
func parseStoredHome(home string) identity.Place {
	switch parts := strings.SplitN(home, "-", 3); len(parts) {
	case 2:
		return identity.Place{Building: parts[0], Room: parts[1]}
	case 3:
		return identity.Place{Building: parts[0], Stair: parts[1], Room: parts[2]}
	}
	return identity.Place{Room: home}
}

// readPerson parses a row into a draft. It marks the row as rejected if a cell is invalid, or as left out if the
// person may not vote.
func (r *reader) readPerson(row *spreadsheet.Row) *draft {
	d := &draft{row: row, home: places.Of(row)}
	v := &d.voter
	v.Name, v.Traits = row.Require(colName), readTraits(row)
	v.Education, v.Affiliation = readWord(row, colEducation), readWord(row, colParty)
	if group := row.Require(colGroup); group != "" { // the first spelling of a group is its name
		key := identity.GroupKey(group)
		v.Group = cmp.Or(r.groups[key], group)
		r.groups[key] = v.Group
		row.SetText(colGroup, v.Group)
	}

	d.home.Room = d.home.Door()
	v.Home = d.home.String()
	r.readIDNumber(d)
	if d.home.Room == "" && r.Mode == rules.HouseholdReps && !row.IsCellRejected(colAddress) {
		row.Reject(colRoom, "未填写：每户派一名代表的，须写明所代表的住户")
	}

	written := row.Require(colKind)
	v.IsKindStated = !row.IsImplied(colKind)
	for kind, word := range kindWords {
		if written == word {
			v.Kind = kind
		}
	}

	switch {
	case v.Kind == Worker:
		r.checkMonths(d, colSince, r.Months, "工作", "城市居民委员会组织法第十六条",
			"社区工作者须写明在本社区工作的起始日期")
	case v.Kind == Resident && r.Residence > 0:
		r.checkMonths(
			d,
			colSettled,
			r.Residence,
			"居住",
			r.ResidenceLaw,
			fmt.Sprintf("户籍不在本社区的居民须居住满 %d 个月（%s），请在“%s”列填写居住起始日期",
				r.Residence, r.ResidenceLaw, r.Head(colSettled)),
		)
	}

	if row.Cell(colWish).Text == "" && r.wishes {
		row.SetText(colWish, r.AskBlank(row, colWish))
	}
	if row.Text(colWish) == spreadsheet.No {
		row.LeaveOut("未表示愿意参加选举（城市居民委员会组织法第十六条）")
	}
	if row.Text(colDeprived) == spreadsheet.Yes {
		row.LeaveOut("被剥夺政治权利（城市居民委员会组织法第十六条）")
	}

	d.isBarred = row.Text(colWish) == spreadsheet.No || row.Text(colDeprived) == spreadsheet.Yes
	return d
}

// readIDNumber sets d's identity number, match digests and date of coming of age. It rejects the row if the number
// is invalid, or absent from a file that has numbers. A person whose number identifies nobody has none, and is
// matched by name and home.
func (r *reader) readIDNumber(d *draft) {
	if (r.Has[colID] || r.typed) && d.row.Require(colID) == "" {
		return
	}

	text := d.row.Text(colID)
	n, why := identity.ReadNumber(text)
	switch identifying, fault := identity.ReadIdentifying(text); {
	case r.typed && why == "" && n.IsZero():
		why = "无证件号码"
	case !r.typed && identifying == nil && fault == "":
		n, why = identity.Number{}, ""
	}

	if why != "" {
		d.row.Reject(colID, "%s", why)
		return
	}
	d.number, d.voter.ID = n, n.Shown()
	d.voter.Prints = newMatchDigests(r.Key, d.voter.Name, n)
	if n.IsZero() {
		d.voter.Prints.Shown = r.Key.Digest("home", identity.FoldName(d.voter.Name), d.voter.Group, d.home.Key())
	}
	if n.IsZero() && text != "" {
		d.row.Doubt(colID, "该号码无法区分同名人员，按无证件号码处理")
	}

	d.adult = roll.ReadAdulthood(d.row, n, colBorn, colAge, r.Day)
	d.voter.Born, d.eligibleOn = monthOfBirth(d.adult), d.adult.Last
}

// monthOfBirth returns the month in which a person was born, or "" if the table does not tell the month.
func monthOfBirth(adult roll.Adulthood) string {
	const adultYears = 18
	first, last := adult.First, adult.Last
	if first.IsZero() || first.Year != last.Year || first.Month != last.Month {
		return ""
	}
	return fmt.Sprintf("%04d-%02d", first.Year-adultYears, first.Month)
}

// checkMonths leaves out a person whose start date in column is less than months before election day. It rejects the
// row if the date is absent, invalid or too vague to decide. doing (the verb), law and missing (the hint for an empty
// cell) go into the messages.
func (r *reader) checkMonths(d *draft, column int, months int64, doing, law, missing string) {
	row := d.row
	if row.Text(column) == "" {
		row.Reject(column, "未填写：%s", missing)
		return
	}

	first, last, why := row.Cell(column).Span()
	since, short := row.Text(column), first.AddMonths(int(months)).After(r.Day)
	if first == last {
		since = first.Long()
	}

	switch {
	case why != "":
		row.Reject(column, "%s", why)
	case short != last.AddMonths(int(months)).After(r.Day):
		row.Reject(column, "无法判断至选举日是否满 %d 个月：请填写完整日期，格式如 2026-03-02", months)
	case short:
		d.eligibleOn = calendar.Later(d.eligibleOn, last.AddMonths(int(months)))
		row.LeaveOut("%s起在本社区%s，至选举日不满 %d 个月（%s）", since, doing, months, law)
	}
}

const (
	answerYes = "yes"
	answerNo  = "no"
)

// checkAges leaves out people under 18 on election day (民法典第十七条; art. 16), and rejects rows whose birth date is
// too vague to tell. It asks the importing user about people without a birth date, and rejects their rows if the user
// has not checked them.
func (r *reader) checkAges() {
	var unknown []*draft
	for _, d := range r.drafts {
		switch adult := d.adult; {
		case d.row.Rejected() || d.row.IsStored():
		case adult.First.IsZero():
			unknown = append(unknown, d)
		case adult.First.After(r.Day) && adult.First == adult.Last:
			d.row.LeaveOut("至选举日未满 18 周岁（%s年满）", adult.First.Long())
		case adult.First.After(r.Day):
			d.row.LeaveOut("至选举日未满 18 周岁")
		case adult.Last.After(r.Day):
			d.row.Reject(colBorn, "无法判断至选举日是否年满 18 周岁：请填写完整出生日期，格式如 2008-03-02")
		}
	}

	if len(unknown) == 0 {
		return
	}

	answer, _ := r.Ask(spreadsheet.Question{
		Column: r.Head(colBorn),
		About:  "ages\n" + r.Day.String(),
		Text: fmt.Sprintf("%s等 %d 人未填写出生日期，且无法从证件号码识别。请确认上述人员至%s是否均年满 18 周岁。",
			spreadsheet.Shorten(unknown[0].voter.Name), len(unknown), r.Day.Long()),
		Choices: []spreadsheet.Choice{
			{Value: answerYes, Label: "已核对，均已年满"},
			{Value: answerNo, Label: "未核对，不列入"},
		},
	})
	if answer != answerNo {
		return
	}

	for _, d := range unknown {
		d.row.Reject(colBorn, "未填写，且无法从证件号码识别")
	}
}

// checkDuplicates leaves out repeated persons (asking the user if in doubt), and rejects reused IDs and second
// household representatives.
func (r *reader) checkDuplicates() {
	own := slices.DeleteFunc(slices.Clone(r.drafts), func(d *draft) bool { return !d.row.Good() })
	mentions := make([]identity.Mention, len(own))
	for i, d := range own {
		mentions[i] = identity.Mention{
			Name:       d.voter.Name,
			Number:     d.number,
			Known:      d.voter.Number,
			Unnumbered: d.number.IsZero(),
		}
	}

	first := identity.Compare(mentions, func(doubt identity.Doubt) bool {
		return r.askIfSamePerson(own[doubt.First], own[doubt.Second], doubt)
	})
	names := map[*spreadsheet.Row]string{}

	homes := roll.Homes{
		Table:  r.Table,
		Places: places,
		Twice: func(first *roll.Home) string {
			return fmt.Sprintf("该户已由%s的“%s”代表，每户限一名代表", first.Row.At(), names[first.Row])
		},
	}

	households := map[string]*roll.Home{} // keyed by 户号
	// numbers holds the stored voters by the digest of their identity number, since the full numbers are not kept.
	numbers := map[string]*draft{}
	for i, d := range own {
		switch stored := numbers[d.voter.Number]; {
		case d.row.IsStored() && d.voter.Number != "":
			numbers[d.voter.Number] = d
		case first[i] != i && !d.row.IsStored():
			d.row.LeaveOut("与%s为同一人", own[first[i]].row.At())
			continue
		case stored != nil:
			d.row.Reject(colID, "与%s的“%s”号码相同", stored.row.At(), stored.voter.Name)
			continue
		}

		if r.Mode != rules.HouseholdReps {
			continue
		}
		home := &roll.Home{
			Place: d.home,
			Row:   d.row,
			Code:  d.voter.Name + "（" + d.voter.Home + "，" + d.voter.ID + "）",
		}

		names[d.row] = d.voter.Name
		homes.All = append(homes.All, home)
		if d.row.IsStored() {
			continue
		}

		if no := d.row.Text(colHousehold); no != "" && households[no] != nil {
			d.row.Reject(colHousehold, "%s", homes.Twice(households[no]))
		} else {
			households[no] = home
		}
	}

	homes.Compare()
}

// askIfSamePerson asks the importing user whether two similar rows are one person. It is false until the user says yes.
func (r *reader) askIfSamePerson(a, b *draft, doubt identity.Doubt) bool {
	if b.row.IsStored() {
		return false
	}

	if doubt.Namesakes {
		return roll.Namesakes{Table: r.Table, Column: colName}.AreOneResident(roll.Namesake{
			Row:  a.row,
			Name: a.voter.Name,
			Home: a.voter.Home,
		}, roll.Namesake{Row: b.row, Name: b.voter.Name, Home: b.voter.Home})
	}

	answer, _ := r.Ask(spreadsheet.Question{
		Row:    b.row.Number,
		Column: r.Head(colName),
		Text: fmt.Sprintf(
			"%s的“%s”（%s）和%s的“%s”（%s）是否为同一人？",
			a.row.At(),
			spreadsheet.Shorten(a.voter.Name),
			a.voter.ID,
			b.row.At(),
			spreadsheet.Shorten(b.voter.Name),
			b.voter.ID,
		),
		About: strings.Join([]string{
			"person", a.voter.Name, a.voter.ID, a.voter.Home, b.voter.Name, b.voter.ID, b.voter.Home,
		}, "\n"),
		Choices: []spreadsheet.Choice{{Value: answerYes, Label: "同一人"}, {Value: answerNo, Label: "不是同一人"}},
	})

	return answer == answerYes
}
