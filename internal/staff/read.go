package staff

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/width"

	"gongzhi/internal/identity"
	"gongzhi/internal/record"
	"gongzhi/internal/table"
	"gongzhi/internal/vacancy"
	"gongzhi/procedure"
)

// StaffFault is a validation error in one cell.
type StaffFault struct {
	Sheet  string `json:"sheet,omitempty"`
	Row    int    `json:"row"`
	Column string `json:"column"`
	Value  string `json:"value,omitempty"`
	Why    string `json:"why"`
}

// Report is what importing a table would add.
type Report struct {
	record.Staffing
	Added     int          // appointments: one to a custom post may have several rows in Posts
	Misplaced []StaffFault // posts in units where no procedure looks for them; they do not prevent the import
	Same      int          // posts that are there already
	Bad       []StaffFault
	Unused    []string
	Notes     []table.Note
	Questions []table.Question
}

type reader struct {
	known    Known
	heads    []string
	byName   map[string][]record.Unit // those that are governed
	meanings map[string]string        // the answers about unknown titles, by title
	Report
}

// placedRow is a row with the unit that it names.
type placedRow struct {
	table.Row
	unit record.Unit
}

// Read parses and validates a file. answers resolve the questions of an earlier
// Report.
func Read(name string, content []byte, answers map[string]string, known Known) (Report, error) {
	t, err := table.Read(name, content, spec(), answers)
	if err != nil {
		return Report{}, err
	}
	known.Units, known.Users, known.Own = maps.Clone(known.Units), maps.Clone(known.Users), maps.Clone(known.Own)
	r := &reader{known: known, byName: map[string][]record.Unit{}}
	for _, c := range spec().Columns {
		r.heads = append(r.heads, c.Head)
	}
	t.CopyDown(t.Rows, r.heads)
	r.Unused, r.Notes = t.Unused, t.Notes
	rows := slices.DeleteFunc(t.Rows, r.unfit)
	r.addUnits(rows)
	var placed []placedRow
	for _, row := range rows {
		if len(placed) > 0 && !r.askNamesake(row, placed[len(placed)-1], &t.Interview) {
			continue
		}
		if unit, found := r.unit(row); found {
			placed = append(placed, placedRow{row, unit})
		}
	}
	r.askTitles(placed, &t.Interview)
	r.Questions = t.Questions
	for _, row := range placed {
		r.person(row.Row, row.unit)
	}
	slices.SortStableFunc(r.Bad, func(a, b StaffFault) int { return cmp.Or(cmp.Compare(a.Sheet, b.Sheet), cmp.Compare(a.Row, b.Row)) })
	return r.Report, nil
}

func (r *reader) fault(row table.Row, column int, format string, args ...any) {
	r.Bad = append(r.Bad, StaffFault{row.Sheet, row.Number, r.heads[column], table.Shorten(row.Cells[column].Text), fmt.Sprintf(format, args...)})
}

// unfit tells of a row of which a cell does not hold what was typed.
func (r *reader) unfit(row table.Row) bool {
	before := len(r.Bad)
	for i, c := range row.Cells {
		if table.Nothing(c.Text) || i == postTo && c.Text == "长期" {
			row.Cells[i] = table.Cell{}
			continue
		}
		why := cmp.Or(c.Unfit(cmp.Or(map[int]int{personName: 50}[i], 80)), c.FormulaRisk())
		if i == unitCode || i == personLogin {
			why = cmp.Or(why, c.Mangled())
		}
		if c.Lost() {
			why = table.LostText
		}
		if why != "" {
			r.fault(row, i, "%s", why)
		}
	}
	return len(r.Bad) > before
}

// code is a cell as it is typed on a keyboard for Latin letters.
func code(c table.Cell) string { return width.Fold.String(c.Whole()) }

var loginPattern = regexp.MustCompile(`^[a-z0-9][a-z0-9._-]{1,63}$`)

func (r *reader) person(row table.Row, unit record.Unit) {
	name, login, roles := row.Cells[personName].Text, strings.ToLower(code(row.Cells[personLogin])), identity.Parts(row.Cells[postRoles].Text)
	u, there := r.known.Users[login]
	switch {
	case name == "" && login == "" && len(roles) == 0:
	case name == "":
		r.fault(row, personName, "请写姓名")
	case !loginPattern.MatchString(login):
		r.fault(row, personLogin, "请写账号：2 至 64 个字母、数字、点或者短横")
	case there && !r.known.Own[login]:
		r.fault(row, personLogin, "这个账号已被使用，请换一个")
	case there && !identity.SameName(u.Name, name):
		r.fault(row, personLogin, "这个账号是%s的", u.Name)
	case u.Disabled:
		r.fault(row, personLogin, "这个账号已停用，请先恢复使用")
	case len(roles) == 0:
		r.fault(row, postRoles, "请写岗位")
	default:
		if !there {
			u = record.User{ID: login, Name: name, PasswordGiven: true}
			r.Users, r.known.Own[login] = append(r.Users, u), true
		}
		r.posts(row, unit, u, roles)
	}
}

func (r *reader) posts(row table.Row, unit record.Unit, u record.User, titles []string) {
	from, to := cmp.Or(r.day(row, postFrom), r.known.Today), r.day(row, postTo)
	if to != "" && to < max(from, r.known.Today) {
		r.fault(row, postTo, "早于任职日期，或者已经过去")
	}
	for _, title := range titles {
		rows, why := r.appointment(title, unit, record.Post{User: u.ID, Unit: unit.Code, UnitName: unit.Name, From: from, To: to})
		switch {
		case why != "":
			r.fault(row, postRoles, "%s", why)
		case len(rows) == 0:
		case slices.ContainsFunc(u.Posts, func(p record.Post) bool {
			return p.Unit == unit.Code && p.Role == rows[0].Role && p.Custom == rows[0].Custom && (p.To == "" || p.To >= max(from, r.known.Today))
		}):
			r.Same++
		case slices.Contains(procedure.Separated(), rows[0].Role):
			r.fault(row, postRoles, "%s要在账号里单独任命，由另一人复核", rows[0].RoleName)
		default:
			r.Posts, u.Posts = append(r.Posts, rows...), slices.Concat(u.Posts, rows)
			r.Added++
			for _, p := range rows {
				if why := vacancy.Misplaced(p.Role, unit); why != "" {
					r.Misplaced = append(r.Misplaced, StaffFault{row.Sheet, row.Number, r.heads[postRoles], table.Shorten(title), why})
				}
			}
		}
	}
	r.known.Users[u.ID] = u
}

func (r *reader) day(row table.Row, column int) string {
	if row.Cells[column].Text == "" {
		return ""
	}
	day, why := row.Cells[column].Day()
	if why != "" {
		r.fault(row, column, "%s", why)
		return ""
	}
	return day.String()
}
