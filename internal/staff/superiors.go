package staff

import (
	"cmp"
	"slices"
	"strings"

	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file reads each person's superior from an imported staff table. A table may name the direct superior, the
// leader in charge of the person's field (分管领导), or both.

// noSuperior matches the texts that mean "nobody" in a column of superiors.
var noSuperior = whole(`[-—–/\\]*|无|暂无|本人|空缺|待定`)

// readSuperiors sets the superior of each row, unless he would close a cycle. It runs when all people and offices are
// known, because a superior may be listed below those whom he leads.
func (r *reader) readSuperiors(rows []*placedRow) {
	given := map[personUnit]string{}
	for _, row := range rows {
		key := personUnit{row.user, row.unit.Code}
		given[key] = cmp.Or(given[key], r.readSuperior(row))
	}

	for row := r.findRowInCycle(rows, given); row != nil; row = r.findRowInCycle(rows, given) {
		key := personUnit{row.user, row.unit.Code}
		row.Doubt(personName, "上下级关系存在循环：此人同时是%s的上级，其上级信息未读取", r.known.Users[given[key]].Name)
		delete(given, key) // his stored superior counts again
	}

	for _, row := range rows {
		for i := range row.placements {
			row.placements[i].Superior = given[personUnit{row.user, row.unit.Code}]
		}
	}
}

// findRowInCycle returns the first row whose given superior closes a cycle with the stored ones and the rows
// above it, or nil.
func (r *reader) findRowInCycle(rows []*placedRow, given map[personUnit]string) *placedRow {
	ranks := slices.DeleteFunc(r.before.Ranks(), func(p record.Post) bool {
		return p.Superior == "" || given[personUnit{p.User, p.Unit}] != ""
	})
	for _, row := range rows {
		superior := given[personUnit{row.user, row.unit.Code}]
		if superior != "" && ranks.IsAbove(row.user, superior) {
			return row
		}
		ranks = append(ranks, record.Post{User: row.user, Placement: record.Placement{Superior: superior}})
	}
	return nil
}

// readSuperior returns the login of a row's superior, or "". It prefers the direct superior, unless that person heads
// the row's office and the row also names a leader in charge. The office already implies its head.
func (r *reader) readSuperior(row *placedRow) string {
	direct, leader := r.findSuperior(row, postSuperior), r.findSuperior(row, postLeader)
	if slices.ContainsFunc(row.placements, func(p record.Placement) bool {
		return r.officeHead(row.unit.Code, p.Office) == direct
	}) {
		return cmp.Or(leader, direct)
	}
	return cmp.Or(direct, leader)
}

// findSuperior returns the login of the person whom a cell names, or "". It looks in the row's unit, then in the one
// above. A merged cell often covers the leader's own row, which names nobody.
func (r *reader) findSuperior(row *placedRow, column int) string {
	text := identity.FoldName(row.Text(column))
	if noSuperior.MatchString(text) {
		return ""
	}

	named := r.findNamedIn(text)
	for _, unit := range []string{row.unit.Code, row.unit.Parent} {
		near := slices.DeleteFunc(slices.Clone(named), func(login string) bool {
			return !r.worksIn[personUnit{login, unit}]
		})
		switch {
		case slices.Equal(near, []string{row.user}):
			return ""
		case len(near) == 1:
			return near[0]
		case len(near) > 1:
			row.Doubt(column, "有多位「%s」，该单元格未读取。请改填账号：%s",
				spreadsheet.Shorten(row.Text(column)), strings.Join(near, "、"))
			return ""
		}
	}

	row.Doubt(column, "本单位和上级单位均无「%s」，该单元格未读取。请填写姓名；未设上级时，由单位负责人审批",
		spreadsheet.Shorten(row.Text(column)))
	return ""
}

// findNamedIn returns the logins of those whom a folded text names: by login, or by the first name in it.
func (r *reader) findNamedIn(text string) (logins []string) {
	if r.known.Own[strings.ToLower(text)] {
		return []string{strings.ToLower(text)}
	}
	runes := []rune(text)
	for from := range runes {
		for to := len(runes); to >= from+2; to-- {
			logins = r.loginsByName[string(runes[from:to])]
			if len(logins) > 0 && afterName.MatchString(string(runes[to:])) {
				return logins
			}
		}
	}
	return nil
}

// afterName matches what may follow a name in a cell: a mark or a title. So 王芳 is not found in 王芳芳.
var afterName = whole(`|\P{Han}.*|同志|.*(主任|书记|长|委员|领导|主席).*`)
