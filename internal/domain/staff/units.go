package staff

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/domain/table"
	"gongzhi/internal/identity"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

var codePattern = regexp.MustCompile(`^[A-Za-z0-9-]{1,32}$`)

var parentLevel = map[procedure.Level]procedure.Level{
	procedure.District: procedure.City, procedure.Department: procedure.District, procedure.Street: procedure.District, procedure.Community: procedure.Street,
}

// addUnits indexes the known units by name, then adds to the report the new units that the rows fully describe, parents first.
func (r *reader) addUnits(rows []*table.Row) {
	for _, u := range r.known.Units {
		r.indexGovernedUnit(u)
	}
	for _, level := range []procedure.Level{procedure.District, procedure.Department, procedure.Street, procedure.Community} {
		for _, row := range rows {
			if levels[row.Cells[unitLevel].Text] != level {
				continue
			}
			if u, _, why := r.parseNewUnit(row); why == "" {
				r.Units, r.known.Units[u.Code] = append(r.Units, u), u
				r.indexGovernedUnit(u)
			}
		}
	}
}

func (r *reader) indexGovernedUnit(u record.Unit) {
	for _, name := range []string{u.Name, u.OwnName} {
		name = identity.FoldName(name)
		if name != "" && strings.HasPrefix(u.Path, r.known.Area) {
			r.byName[name] = append(r.byName[name], u)
		}
	}
}

// unitsNamed returns the units in the administrator's area whose code, or else whose name, equals the cell's text.
func (r *reader) unitsNamed(c table.Cell) []record.Unit {
	if u, there := r.known.Units[codeText(c)]; there && strings.HasPrefix(u.Path, r.known.Area) {
		return []record.Unit{u}
	}
	return slices.Clone(r.byName[identity.FoldName(c.Text)])
}

// parseNewUnit returns the new unit that a row describes, or the invalid column and the reason.
func (r *reader) parseNewUnit(row *table.Row) (u record.Unit, column int, why string) {
	u = record.Unit{Code: codeText(row.Cells[unitCode]), Name: row.Cells[unitName].Text, Level: levels[row.Cells[unitLevel].Text]}
	parents := r.unitsNamed(row.Cells[unitParent])
	other, taken := r.known.Units[u.Code]
	switch {
	case u.Name == "":
		return u, unitName, "请写单位"
	case u.Code == "":
		return u, unitName, "您管辖的单位里没有它，或者上级单位不对。新单位请写单位代码、单位层级和上级单位"
	case taken:
		return u, unitCode, "这个代码是" + r.known.Units[other.Parent].Name + "的" + other.Plain().Name + "：是它的，请照此改写单位和上级单位；是新单位的，请换一个代码"
	case !codePattern.MatchString(u.Code):
		return u, unitCode, "只能是字母、数字和短横，至多 32 个"
	case u.Level == "":
		return u, unitLevel, "新单位请写层级：区、区级部门、街道或者社区"
	case len(parents) != 1 || parents[0].Disabled:
		return u, unitParent, "请写一个您管辖的、在用的单位；有同名的，写它的代码"
	case parents[0].Level != parentLevel[u.Level]:
		return u, unitParent, u.Level.Title() + "的上级应是" + parentLevel[u.Level].Title()
	}
	parent := parents[0]
	for _, twin := range r.unitsNamed(row.Cells[unitName]) {
		if twin.Parent == parent.Code { // a spreadsheet makes 101 of 0101
			return u, unitCode, parent.Name + "已有这个单位，代码是 " + twin.Code
		}
	}
	return u.PlacedUnder(parent), 0, ""
}

// findUnit returns the one unit in use that matches a row's name, code and parent. Otherwise it rejects the row.
func (r *reader) findUnit(row *table.Row) (record.Unit, bool) {
	own, parents := codeText(row.Cells[unitCode]), r.unitsNamed(row.Cells[unitParent])
	found := slices.DeleteFunc(r.unitsNamed(row.Cells[unitName]), func(u record.Unit) bool {
		below := u.Path == r.known.Area || slices.ContainsFunc(parents, func(p record.Unit) bool { return p.Code == u.Parent })
		return own != "" && u.Code != own || row.Cells[unitParent].Text != "" && !below
	})
	switch {
	case len(found) == 0:
		_, column, why := r.parseNewUnit(row)
		for _, c := range []int{unitParent, unitName} {
			if change := r.explainFormerName(row.Cells[c]); change != "" {
				column, why = c, change
			}
		}
		row.Reject(column, "%s", why)
	case len(found) > 1:
		row.Reject(unitName, "有 %d 个单位叫这个名称，请写单位代码或者上级单位", len(found))
	case found[0].MergedInto != "":
		row.Reject(unitName, "%s", r.mergedMessage(found[0]))
	case found[0].Disabled:
		row.Reject(unitName, "这个单位已停用")
	default:
		return found[0], true
	}
	return record.Unit{}, false
}

// explainFormerName says what has become of the unit that a cell names, if it was merged or renamed and no other unit has its name.
func (r *reader) explainFormerName(c table.Cell) string {
	named := r.unitsNamed(c)
	switch {
	case slices.ContainsFunc(named, func(u record.Unit) bool { return u.MergedInto == "" }):
		return ""
	case len(named) > 0:
		return r.mergedMessage(named[0])
	}
	for _, code := range slices.Sorted(maps.Keys(r.known.Units)) {
		u := r.known.Units[code]
		if strings.HasPrefix(u.Path, r.known.Area) && slices.ContainsFunc(u.Former, func(f record.FormerUnit) bool { return identity.SameName(f.Name, c.Text) }) {
			if u.MergedInto != "" {
				return r.mergedMessage(u)
			}
			return "它已改名为" + u.Name + "，请改写这一栏"
		}
	}
	return ""
}

// mergedMessage returns the error text for a row that names a unit which was merged into another.
func (r *reader) mergedMessage(u record.Unit) string {
	return "它已并入" + r.known.Units[u.MergedInto].Name + "，请改写这一栏；写了代码的，代码也要改"
}
