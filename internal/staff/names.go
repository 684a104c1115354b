package staff

import (
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// A staff table may have an unknown name with the mobile number of an existing user. This file asks whether the table
// corrects that user's name or lists a successor.

// askAboutName marks a row with a new name whose mobile number belongs to somebody in its unit. If the user says that
// the table corrects that person's name, it adds the correction to the report and returns his login. Otherwise it
// returns "": the row is about a successor, who has taken over the office's phone.
func (r *reader) askAboutName(row *placedRow) string {
	const successor, corrects = "successor", "name:"
	name, phone := row.Cell(personName).Text, firstMobile(row.Row)
	if name == "" || phone == "" {
		return ""
	}

	choices := []spreadsheet.Choice{{Value: successor, Label: "该手机号已改由他人使用，另建账号"}}
	var owners []string
	for _, login := range r.loginsByPhone[phone] {
		if u := r.known.Users[login]; r.mayBeMisnamed(u, row) {
			owners = append(owners, u.Name)
			choices = append(choices, spreadsheet.Choice{
				Value: corrects + login,
				Label: "同一人，将" + u.Name + "改为" + name + "，账号不变",
			})
		}
	}

	if len(owners) == 0 {
		return ""
	}

	q := spreadsheet.Question{
		Row:     row.Number,
		Column:  r.table.Head(personName),
		Default: successor,
		Choices: choices,
		About:   "name\n" + name + "\n" + row.unit.Code,
		Text:    name + "的手机号和本单位的" + strings.Join(owners, "、") + "相同。请确认属于姓名更正还是人员更换。",
	}

	answer, _ := r.table.AskAbout(row.Row, q)
	login, isCorrected := strings.CutPrefix(answer, corrects)
	if !isCorrected {
		return ""
	}

	r.correctName(login, name)
	return login
}

// mayBeMisnamed reports whether a row can be about u: he works in its unit, the administrator may rename him, and the
// table does not have him under his present name.
func (r *reader) mayBeMisnamed(u record.User, row *placedRow) bool {
	posts := slices.DeleteFunc(slices.Clone(u.Posts), func(p record.Post) bool { return p.Ended(r.known.Today) })
	isInUnit := func(p record.Post) bool { return p.Unit == row.unit.Code }
	isOutsideArea := func(p record.Post) bool { return !strings.HasPrefix(r.known.Units[p.Unit].Path, r.known.Area) }
	if u.Disabled || !slices.ContainsFunc(posts, isInUnit) || slices.ContainsFunc(posts, isOutsideArea) {
		return false
	}
	return !slices.ContainsFunc(r.table.Rows, func(o *spreadsheet.Row) bool {
		return identity.SameName(o.Text(personName), u.Name) &&
			(nameSameUnit(o, row.Row) || firstMobile(o) == firstMobile(row.Row))
	})
}

// correctName adds the new name of an account to the report. Later rows find the account under that name.
func (r *reader) correctName(login, name string) {
	u, key := r.known.Users[login], identity.FoldName(name)
	former := identity.FoldName(u.Name)
	r.loginsByName[former] = slices.DeleteFunc(r.loginsByName[former], func(other string) bool {
		return other == login
	})
	r.loginsByName[key] = append(r.loginsByName[key], login)
	u.Name = name
	r.known.Users[login] = u
	if r.Names == nil {
		r.Names = map[string]string{}
	}
	r.Names[login] = name
}
