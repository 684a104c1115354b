package staff

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/internal/staff/vacancy"
	"gongzhi/rules/identity"
)

// This file is the entry point of the staff import. It reads a spreadsheet of units, people and their posts into a
// Report, and stores nothing. "Governed" units and accounts are those that the importing administrator manages, and a
// "folded" name is one that identity.FoldName has normalised.

// Report is what importing a table would add.
type Report struct {
	record.Staffing
	spreadsheet.Summary
	Added     int                   // appointments: one to a custom post may have several rows in Posts
	Misplaced []spreadsheet.BadLine // posts in units where no procedure looks for them; they do not prevent the import
	Same      int                   // posts that are there already
	// Departures are the appointments that the table no longer has. Only a caller who is told to may end them.
	Departures []Departure
}

type reader struct {
	known  Known // with what the table adds
	before Known // without it
	table  *spreadsheet.Table

	districts districtNames
	byName    map[string][]record.Unit // the governed units, by folded name
	byKey     map[string][]record.Unit // the same, by unitKey
	written   map[cellValue]bool       // the codes and logins that the table has, which derived ones must avoid

	loginsByName  map[string][]string // the logins of governed accounts, by folded name
	loginsByPhone map[string][]string // the logins of governed accounts, by their stored mobile number
	phonesByName  map[string][]string // that the table has, by folded name
	rowPhones     map[string]string   // that the rows so far give, by login
	rowUnits      map[personUnit]bool

	mentions   map[personColumn]mention
	phones     map[string]record.User // the first to whom the table gives each
	workplaces map[string]string      // logins, by workplace account in lower case
	// onlyContacts means that the table has contacts and no post: a person whose number is not known yet is
	// no mistake in it.
	onlyContacts bool

	officeHeads map[unitOfficeKey]string // the logins that the table gives
	comparison
	Report
}

// cellValue is a text in lower case that a column has.
type cellValue struct {
	column int
	text   string
}

// placedRow is a row with what is known of it so far.
type placedRow struct {
	*spreadsheet.Row
	place
	unit   record.Unit
	user   string // login
	titles []*title

	placements []record.Placement // the placement of each title
}

// Read parses a staff table and reports the units, users, posts and contacts that importing it would add. It stores
// nothing. answers resolve the questions of an earlier Report.
func Read(ctx context.Context, name string, content []byte, answers map[string]string, known Known) (Report, error) {
	t, err := spreadsheet.Read(ctx, name, content, staffTableSpec(), answers)
	if err != nil {
		return Report{}, err
	}

	splitUnitsFromTitles(t)
	r := newReader(t, known)
	rows := slices.DeleteFunc(slices.Clone(t.Rows), (*spreadsheet.Row).Rejected)
	r.onlyContacts = slices.ContainsFunc(rows, hasContact) &&
		!slices.ContainsFunc(rows, func(row *spreadsheet.Row) bool { return row.Text(postRoles) != "" })

	people := slices.DeleteFunc(r.placeRows(rows), func(row *placedRow) bool {
		r.noteUnit(row)
		if r.hasLeft(row) {
			r.leavers[row.unit.Code] = append(r.leavers[row.unit.Code], identity.FoldName(row.Text(personName)))
			return true
		}
		return !r.findOrAddPerson(row)
	})

	r.interpretTitles(people)
	r.indexRows(people)
	for _, row := range people {
		r.readOffices(row)
	}

	r.readSuperiors(people)
	for _, row := range people {
		r.readPosts(row)
		r.readContact(row.Row, r.known.Users[row.user])
	}

	r.listDepartures()
	if !t.Has[personName] && len(rows) > 0 {
		t.Note("", 0, "表中无“姓名”列，仅创建单位。如需创建账号，请每人填写一行")
	}

	r.Summary = t.Summary()
	r.Subtotals = spreadsheet.NewSubtotals("单位", "人")
	counted := map[[2]string]bool{} // a person may have several rows in a unit
	for _, row := range people {
		if key := [2]string{row.user, row.unit.Code}; row.Good() && !counted[key] {
			counted[key] = true
			name := row.unit.Plain().Name
			if len(r.byName[identity.FoldName(name)]) > 1 {
				name = r.known.Units[row.unit.Parent].Name + name
			}
			r.Subtotals.Add(name, 0)
		}
	}

	return r.Report, nil
}

// newReader indexes what is known, and the codes, logins and phones of the table.
func newReader(t *spreadsheet.Table, known Known) *reader {
	r := &reader{
		known:         known,
		before:        known,
		table:         t,
		districts:     listDistrictNames(known),
		byName:        map[string][]record.Unit{},
		byKey:         map[string][]record.Unit{},
		written:       map[cellValue]bool{},
		loginsByName:  map[string][]string{},
		phonesByName:  map[string][]string{},
		rowPhones:     map[string]string{},
		rowUnits:      map[personUnit]bool{},
		mentions:      map[personColumn]mention{},
		phones:        map[string]record.User{},
		workplaces:    map[string]string{},
		officeHeads:   map[unitOfficeKey]string{},
		loginsByPhone: map[string][]string{},
		comparison:    newComparison(),
	}

	r.known.Units = maps.Clone(known.Units)
	r.known.Users = maps.Clone(known.Users)
	r.known.Own = maps.Clone(known.Own)
	for _, code := range slices.Sorted(maps.Keys(known.Units)) {
		r.indexGovernedUnit(known.Units[code])
	}

	for _, login := range slices.Sorted(maps.Keys(known.Users)) {
		if known.Own[login] {
			name := identity.FoldName(known.Users[login].Name)
			r.loginsByName[name] = append(r.loginsByName[name], login)
			phone := known.Contacts[login].Phone
			r.loginsByPhone[phone] = append(r.loginsByPhone[phone], login)
		}
	}

	for login, c := range known.Contacts {
		r.workplaces[strings.ToLower(c.Workplace)] = login
	}

	for _, row := range t.Rows {
		for _, column := range []int{unitCode, personLogin} {
			r.written[cellValue{column, strings.ToLower(codeText(row.Cell(column)))}] = true
		}
		name := identity.FoldName(row.Text(personName))
		r.phonesByName[name] = append(r.phonesByName[name], firstMobile(row))
	}

	return r
}

// codeText returns a cell as a code: full-width characters are folded, and a trailing .0 is removed.
func codeText(c spreadsheet.Cell) string { return width.Fold.String(c.Whole()) }

// givenAnswer returns the answer that came with the file for q, or "", without asking q.
func (r *reader) givenAnswer(q spreadsheet.Question) string {
	q.Default = ""
	answer, _ := (&spreadsheet.Interview{Answers: r.table.Answers}).Ask(q)
	return answer
}

// askAbout asks q, which concerns rows, and returns its answer or "". With a Default, the rows are doubtful until the
// user has answered.
func (r *reader) askAbout(rows []*placedRow, q spreadsheet.Question) (answer string) {
	for _, row := range rows {
		answer, _ = r.table.AskAbout(row.Row, q)
	}
	return answer
}

// readPosts adds the posts that a row's job titles give to the report and to r.known, or counts them in r.Same if the
// person has them. It lists posts at a wrong level in r.Misplaced, and rejects the row for an invalid term or title.
func (r *reader) readPosts(row *placedRow) {
	splitTerm(row.Row)
	from, to := cmp.Or(r.readTermDay(row.Row, postFrom), r.known.Today), r.readTermDay(row.Row, postTo)
	if to != "" && to < max(from, r.known.Today) {
		row.Reject(postTo, "早于任职日期或已过期")
	}

	user, unit := r.known.Users[row.user], row.unit
	isHeld := func(p record.Post) bool {
		return p.Unit == unit.Code && (p.To == "" || p.To >= max(from, r.known.Today))
	}

	kept := slices.DeleteFunc(slices.Clone(r.before.Users[user.ID].Posts), func(p record.Post) bool {
		return !isHeld(p) || r.isTakenOver(p)
	})
	for i, t := range row.titles {
		placement := row.placements[i]
		if t.isGuess && len(kept) > 0 {
			r.Same++ // the administrator has chosen a post for this title before
			r.keepPosts(kept, placement)
			row.Result = append(row.Result, "已有岗位，不另行任命为"+t.text)
			continue
		}

		rows, why := r.postsForTitle(t, unit, record.Post{
			User:      user.ID,
			Unit:      unit.Code,
			UnitName:  unit.Name,
			From:      from,
			To:        to,
			Placement: placement,
		})

		held := slices.DeleteFunc(slices.Clone(user.Posts), func(p record.Post) bool {
			return len(rows) == 0 || !isHeld(p) || appointmentOf(p).unitPost != appointmentOf(rows[0]).unitPost
		})
		switch {
		case why != "":
			row.Reject(postRoles, "%s", why)
		case len(rows) == 0:
		case len(held) > 0:
			r.Same++
			r.keepPosts(held, placement)
			row.Result = append(row.Result, DescribePost(rows)+"，岗位不变")
		case slices.Contains(procedure.SeparatedRoles(), rows[0].Role):
			row.Reject(postRoles, "%s须在账号中单独任命，并经他人复核", rows[0].RoleName)
		case r.isOutdated(row, rows[0]):
			row.Result = append(row.Result, "已卸任"+rows[0].RoleName+"，不重新任命")
		default:
			r.Posts, user.Posts = append(r.Posts, rows...), slices.Concat(user.Posts, rows)
			r.Added++
			r.noteListed(rows[0])
			row.Result = append(row.Result, DescribePost(rows))
			r.listMisplaced(row, t, rows)
		}
	}

	r.describePlacement(row)
	account := "新账号 "
	if _, isOld := r.before.Users[user.ID]; isOld {
		account = "已有账号 "
	}

	row.Result = append(row.Result, account+user.ID)
	r.known.Users[user.ID] = user
}

// DescribePost returns the name of an appointment, given as one post for each role. That of a custom post is
// followed by its duties.
func DescribePost(posts []record.Post) string {
	if posts[0].Custom == "" {
		return posts[0].RoleName
	}
	var duties []string
	for _, p := range posts {
		if p.Role != procedure.Member && !p.Role.Own() {
			duties = append(duties, p.Role.Title())
		}
	}
	return posts[0].RoleName + "（" + cmp.Or(strings.Join(duties, "、"), "未配置职责") + "）"
}

// listMisplaced adds to r.Misplaced those of a title's posts that no procedure looks for in the row's unit.
func (r *reader) listMisplaced(row *placedRow, t *title, posts []record.Post) {
	for _, p := range posts {
		if why := vacancy.WhyMisplaced(p.Role, row.unit); why != "" {
			row.Doubt(postRoles, "%s", why)
			r.Misplaced = append(r.Misplaced, spreadsheet.BadLine{
				Sheet:  row.Sheet,
				Row:    row.Number,
				Column: r.table.Head(postRoles),
				Value:  spreadsheet.Shorten(t.text),
				Why:    why,
			})
		}
	}
}
