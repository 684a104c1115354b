package staff

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/domain/table"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/rules/identity"
)

// noSuperior stands in a column of superiors and names nobody.
var noSuperior = whole(`[-—–/\\]*|无|暂无|本人|空缺|待定`)

// moveSuperiorsFromParents reads the column of parent units as that of superiors, if it names people of the table: 上级.
func moveSuperiorsFromParents(t *table.Table) {
	names := map[string]bool{}
	for _, row := range t.Rows {
		names[identity.FoldName(row.Text(personName))] = true
	}
	namesPerson := func(row *table.Row) bool {
		return row.Text(unitParent) != "" && names[identity.FoldName(row.Text(unitParent))]
	}
	if t.Has[postSuperior] || !slices.ContainsFunc(t.Rows, namesPerson) {
		return
	}
	t.Has[postSuperior] = true
	for _, row := range t.Rows {
		row.Cells[postSuperior], row.Cells[unitParent] = row.Cells[unitParent], table.Cell{}
	}
}

// readSuperior returns the login of a row's superior, or "". The direct superior holds, unless he heads the row's office
// and the row names a 分管领导 too: the office already leads to the former.
func (r *reader) readSuperior(row *placedRow) string {
	direct, leader := r.findSuperior(row, postSuperior), r.findSuperior(row, postLeader)
	if slices.ContainsFunc(row.placements, func(p record.Placement) bool { return r.officeHead(row.unit.Code, p.Office) == direct }) {
		return cmp.Or(leader, direct)
	}
	return cmp.Or(direct, leader)
}

// findSuperior returns the login of the person whom a cell names, or "". It looks in the row's unit, then in the one above,
// then in the district's departments. It asks about namesakes, and about anybody in a department, who may be one. A merged
// cell often covers the leader's own row, which names nobody.
func (r *reader) findSuperior(row *placedRow, column int) string {
	text := identity.FoldName(row.Text(column))
	if noSuperior.MatchString(text) {
		return ""
	}
	named := r.findNamedIn(text)
	for tier, isNear := range []func(record.Unit) bool{
		func(u record.Unit) bool { return u.Code == row.unit.Code },
		func(u record.Unit) bool { return u.Code == row.unit.Parent },
		func(u record.Unit) bool { return MayLead(u, row.unit) },
	} {
		near := slices.DeleteFunc(slices.Clone(named), func(login string) bool { return !slices.ContainsFunc(r.unitsOf[login], isNear) })
		others := slices.DeleteFunc(slices.Clone(near), func(login string) bool { return login == row.user })
		switch {
		case len(near) == 0:
		case len(others) == 0:
			return ""
		case len(near) == 1 && tier < 2:
			return near[0]
		default:
			return r.askForSuperior(row, column, others)
		}
	}
	row.Doubt(column, "本单位和上级单位都没有「%s」，这一格没有读。请写姓名；没有上级的，由单位负责人审批", table.Shorten(row.Text(column)))
	return ""
}

// MayLead reports whether somebody who works in the unit from can be a superior in unit: not from another street or community.
func MayLead(from, unit record.Unit) bool {
	isLocal := from.Level == procedure.Street || from.Level == procedure.Community
	return from.Code == unit.Code || from.Code == unit.Parent || !isLocal && cmp.Or(from.District, from.Code) == unit.District
}

// findNamedIn returns the logins of those whom a folded text names: by login, by the first name in it, or by their title.
func (r *reader) findNamedIn(text string) (logins []string) {
	if r.known.Own[strings.ToLower(text)] {
		return []string{strings.ToLower(text)}
	}
	runes := []rune(text)
	for from := range runes {
		for to := len(runes); to >= from+2; to-- {
			if logins = r.loginsByName[string(runes[from:to])]; len(logins) > 0 && isBesideName(runes[to:]) {
				return logins
			}
		}
	}
	return r.loginsByTitle[text]
}

// afterName matches what may follow a name in a cell: a mark or a title. So 王芳 is not found in 王芳芳.
var afterName = whole(`|\P{Han}.*|同志|.*(主任|书记|长|委员|领导|主席).*`)

func isBesideName(rest []rune) bool { return afterName.MatchString(string(rest)) }

// askForSuperior asks which of some people is a row's superior. Until that is answered it is none of them.
func (r *reader) askForSuperior(row *placedRow, column int, logins []string) string {
	const nobody = "-"
	q := table.Question{Row: row.Number, Column: r.table.Head(column), Default: nobody, About: row.Text(column) + "\n" + row.unit.Code,
		Text: "上级「" + row.Text(column) + "」是哪一位？", Choices: []table.Choice{{Value: nobody, Label: "先不填"}}}
	for _, login := range logins {
		label := r.unitsOf[login][0].Name + " " + r.titleOf[login] + " " + r.known.Users[login].Name + "（" + login + "）"
		q.Choices = append(q.Choices, table.Choice{Value: login, Label: label})
	}
	answer, _ := r.table.AskAbout(row.Row, q)
	return strings.TrimPrefix(answer, nobody)
}

// rejectCycles rejects the rows whose superior would lead back to their own person.
func (r *reader) rejectCycles(rows []*placedRow) {
	ranks := slices.DeleteFunc(r.before.RanksAfter(r.Staffing), func(p record.Post) bool { return p.Superior == "" })
	for _, row := range rows {
		if len(row.placements) == 0 || row.placements[0].Superior == "" {
			continue
		}
		if superior := row.placements[0].Superior; ranks.IsAbove(row.user, superior) {
			column := postSuperior
			if row.Text(postLeader) != "" {
				column = postLeader
			}
			row.Reject(column, "上级绕成了一个圈：%s又是%s的上级。请去掉其中一位的上级", row.Text(personName), r.known.Users[superior].Name)
		}
	}
}

// HandOverSubordinates adds to change the placements that put a successor in a leaver's place as the superior of others in
// and below a unit. It passes over those who are the successor or above him.
func (k Known) HandOverSubordinates(change *record.Staffing, leaver, successor, unit string) {
	ranks := k.RanksAfter(*change)
	for _, p := range ranks {
		isBelow := strings.HasPrefix(k.Units[p.Unit].Path, k.Units[unit].Path)
		if p.Superior != leaver || p.ID == "" || p.Waits || !isBelow || p.User == successor || ranks.IsAbove(p.User, successor) {
			continue
		}
		if change.Placements == nil {
			change.Placements = map[string]record.Placement{}
		}
		p.Superior = successor
		change.Placements[p.ID] = p.Placement
	}
}
