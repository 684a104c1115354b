package staff

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"gongzhi/internal/domain/table"
	"gongzhi/internal/domain/vacancy"
	"gongzhi/internal/identity"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// Report is what importing a table would add.
type Report struct {
	record.Staffing
	table.Summary
	Added     int             // appointments: one to a custom post may have several rows in Posts
	Misplaced []table.BadLine // posts in units where no procedure looks for them; they do not prevent the import
	Same      int             // posts that are there already
}

type reader struct {
	known    Known
	table    *table.Table
	byName   map[string][]record.Unit // those that are governed
	meanings map[string]string        // the answers about unknown titles, by title

	mentions   map[personColumn]mention
	phones     map[string]record.User // the first to whom the table gives each
	workplaces map[string]string      // logins, by workplace account in lower case
	// onlyContacts means that the table has contacts and no post: a person whose number is not known yet is no mistake in it.
	onlyContacts bool
	Report
}

type placedRow struct {
	*table.Row
	unit record.Unit
}

// Read parses a staff table and reports the units, users, posts and contacts that importing it would add. It stores nothing.
// answers resolve the questions of an earlier Report.
func Read(name string, content []byte, answers map[string]string, known Known) (Report, error) {
	t, err := table.Read(name, content, staffTableSpec(), answers)
	if err != nil {
		return Report{}, err
	}
	known.Units, known.Users, known.Own = maps.Clone(known.Units), maps.Clone(known.Users), maps.Clone(known.Own)
	r := &reader{known: known, table: t, byName: map[string][]record.Unit{}, mentions: map[personColumn]mention{}, phones: map[string]record.User{},
		workplaces: map[string]string{}}
	for login, c := range known.Contacts {
		r.workplaces[strings.ToLower(c.Workplace)] = login
	}
	rows := slices.DeleteFunc(slices.Clone(t.Rows), (*table.Row).Rejected)
	r.onlyContacts = slices.ContainsFunc(rows, hasContact) && !slices.ContainsFunc(rows, func(row *table.Row) bool { return row.Text(postRoles) != "" })
	r.addUnits(rows)
	var placed []placedRow
	for _, row := range rows {
		if len(placed) > 0 && !r.askAmbiguousUnit(row, placed[len(placed)-1]) {
			continue
		}
		if unit, found := r.findUnit(row); found {
			placed = append(placed, placedRow{row, unit})
		}
	}
	r.askTitles(placed)
	for _, row := range placed {
		r.readPerson(row.Row, row.unit)
	}
	r.Summary = t.Summary()
	return r.Report, nil
}

// codeText returns a cell as a code: full-width characters are folded, and a trailing .0 is removed.
func codeText(c table.Cell) string { return width.Fold.String(c.Whole()) }

var loginPattern = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]{1,63}$`)

// readPerson validates a row's name and login, and adds its new account, posts and contact changes to the report.
func (r *reader) readPerson(row *table.Row, unit record.Unit) {
	name, login, roles := row.Cells[personName].Text, strings.ToLower(codeText(row.Cells[personLogin])), identity.Parts(row.Cells[postRoles].Text)
	u, there := r.known.Users[login]
	switch {
	case name == "" && login == "" && len(roles) == 0:
	case name == "":
		row.Reject(personName, "请写姓名")
	case !loginPattern.MatchString(login):
		row.Reject(personLogin, "请写账号：2 至 64 个字母、数字、点或者短横")
	case there && !r.known.Own[login]:
		row.Reject(personLogin, "这个账号已被使用，请换一个")
	case there && !identity.SameName(u.Name, name):
		row.Reject(personLogin, "这个账号是%s的", u.Name)
	case u.Disabled:
		row.Reject(personLogin, "这个账号已停用，请先恢复使用")
	case len(roles) == 0 && (!there || !r.onlyContacts && !hasContact(row)):
		row.Reject(postRoles, "请写岗位")
	default:
		if !there {
			u = record.User{ID: login, Name: name, PasswordGiven: true}
			r.Users, r.known.Own[login] = append(r.Users, u), true
		}
		r.readPosts(row, unit, u, roles)
		r.readContact(row, u)
	}
}

// readPosts adds the posts that the job titles give u in unit to the report and to r.known, or counts them in r.Same if u has them. It
// lists posts at a wrong level in r.Misplaced, and rejects the row for an invalid term or title, or a separated role (三员).
func (r *reader) readPosts(row *table.Row, unit record.Unit, u record.User, titles []string) {
	splitTerm(row)
	from, to := cmp.Or(r.readTermDay(row, postFrom), r.known.Today), r.readTermDay(row, postTo)
	if to != "" && to < max(from, r.known.Today) {
		row.Reject(postTo, "早于任职日期，或者已经过去")
	}
	for _, title := range titles {
		rows, why := r.postsForTitle(title, unit, record.Post{User: u.ID, Unit: unit.Code, UnitName: unit.Name, From: from, To: to})
		switch {
		case why != "":
			row.Reject(postRoles, "%s", why)
		case len(rows) == 0:
		case slices.ContainsFunc(u.Posts, func(p record.Post) bool {
			return p.Unit == unit.Code && p.Role == rows[0].Role && p.Custom == rows[0].Custom && (p.To == "" || p.To >= max(from, r.known.Today))
		}):
			r.Same++
		case slices.Contains(procedure.SeparatedRoles(), rows[0].Role):
			row.Reject(postRoles, "%s要在账号里单独任命，由另一人复核", rows[0].RoleName)
		default:
			r.Posts, u.Posts = append(r.Posts, rows...), slices.Concat(u.Posts, rows)
			r.Added++
			for _, p := range rows {
				if why := vacancy.WhyMisplaced(p.Role, unit); why != "" {
					r.Misplaced = append(r.Misplaced, table.BadLine{Sheet: row.Sheet, Row: row.Number, Column: r.table.Head(postRoles), Value: table.Shorten(title), Why: why})
				}
			}
		}
	}
	r.known.Users[u.ID] = u
}

// termPattern has two days or months in one text: 2026.1-2027.12.
var termPattern = regexp.MustCompile(`^([0-9]{4}.*?)\s*(?:[-~—–至到]+\s*([0-9]{4}.*)|[-~—–]*至?今)$`)

// splitTerm moves a term of office written in one cell, such as 2026.1-2027.12, into the row's from and to cells. It rejects an
// unreadable term.
func splitTerm(row *table.Row) {
	text := row.Text(postTerm)
	switch m := termPattern.FindStringSubmatch(text); {
	case text == "" || text == "长期" || row.Text(postTo) != "":
	case m == nil:
		row.Reject(postTerm, "看不出起止，请写成 2026-09-01至2031-08-31")
	default:
		row.Cells[postFrom], row.Cells[postTo], row.Cells[postTerm] = table.Cell{Text: m[1]}, table.Cell{Text: m[2]}, table.Cell{}
	}
}

// readTermDay rewrites a term's start or end cell as a date and returns it, or "" if the cell is empty or open-ended. A month means its
// first day in the start column and its last day in the end column. An unreadable cell rejects the row and gives "".
func (r *reader) readTermDay(row *table.Row, column int) string {
	if text := row.Cells[column].Text; text == "" || column == postTo && (text == "长期" || text == "至今") {
		return ""
	}
	day, last, why := row.Cells[column].Span()
	if cell := row.Cells[column]; !cell.Number && strings.HasSuffix(cell.Text, ".1") && why == "" && day != last {
		last = day.AddMonths(1).AddDays(-1) // as a text it has lost no zero
	}
	if why == "" && day.AddMonths(1).Before(last) {
		why = "看不出是哪个月，请写成 2026-03-02"
	}
	if why != "" {
		row.Reject(column, "%s", why)
		return ""
	}
	if column == postTo {
		day = last
	}
	row.Cells[column] = table.Cell{Text: day.String()}
	return day.String()
}
