package staff

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file finds the organisational unit of each row in an imported staff table, and plans the units that do not
// exist yet. The levels are city, district, department or street, and community.

var codePattern = regexp.MustCompile(`^[A-Za-z0-9-]{1,32}$`)

var parentLevel = map[procedure.Level]procedure.Level{
	procedure.District: procedure.City, procedure.Department: procedure.District,
	procedure.Street: procedure.District, procedure.Community: procedure.Street,
}

// placeRows adds the new units of a table to the report, and returns the rows whose unit is known. The others are
// rejected, or wait for an answer.
func (r *reader) placeRows(rows []*spreadsheet.Row) []*placedRow {
	r.addCodedUnits(rows)
	placed := r.readPlaces(slices.DeleteFunc(slices.Clone(rows), (*spreadsheet.Row).Rejected))
	r.askAboutOtherDistricts(placed)
	r.askAboutUnknownNames(placed)
	r.askAboutCommunitiesElsewhere(placed)

	// A row that names its street comes first: another row may name the same community alone.
	for _, row := range placed {
		if row.level != procedure.Community || row.street != "" {
			row.unit = r.findOrAddUnit(row, record.Unit{})
		}
	}

	r.askForStreets(placed)
	var above record.Unit
	for _, row := range placed {
		if row.unit.Code == "" && row.level == procedure.Community && !row.Rejected() {
			row.unit = r.findOrAddUnit(row, above)
		}
		above = row.unit
	}

	return slices.DeleteFunc(placed, func(row *placedRow) bool { return row.unit.Code == "" })
}

// addCodedUnits adds the units to which the table gives a code, parents first, so that other rows may name
// them in any order.
func (r *reader) addCodedUnits(rows []*spreadsheet.Row) {
	for _, level := range []procedure.Level{
		procedure.District, procedure.Department, procedure.Street, procedure.Community,
	} {
		for _, row := range rows {
			if row.Text(unitCode) == "" || row.Rejected() {
				continue
			}
			p := r.readPlace(row, place{})
			if p.level == level && (level != procedure.Community || p.street != "") {
				r.findOrAddUnit(&placedRow{Row: row, place: p}, record.Unit{})
			}
		}
	}
}

func (r *reader) indexGovernedUnit(u record.Unit) {
	if !strings.HasPrefix(u.Path, r.known.Area) {
		return
	}
	for _, name := range slices.Compact([]string{identity.FoldName(u.Name), identity.FoldName(u.Plain().Name)}) {
		r.byName[name] = append(r.byName[name], u)
	}
	key := r.districts.unitKey(u.Plain().Name)
	r.byKey[key] = append(r.byKey[key], u)
}

// unitsNamed returns the governed units that have this code, or else this name.
func (r *reader) unitsNamed(name string) []record.Unit {
	if u, there := r.known.Units[name]; there && strings.HasPrefix(u.Path, r.known.Area) {
		return []record.Unit{u}
	}
	return slices.Clone(r.byName[identity.FoldName(name)])
}

// unitsAlike is unitsNamed that also accepts a longer or shorter form of a name: 梧桐里街道办事处 or
// 梧桐里 for 梧桐里街道.
func (r *reader) unitsAlike(name string) []record.Unit {
	if units := r.unitsNamed(name); len(units) > 0 {
		return units
	}
	key := r.districts.unitKey(name)
	if units := r.byKey[key]; len(units) > 0 {
		return slices.Clone(units)
	}
	return slices.Concat(r.byKey[key+"街道"], r.byKey[key+"镇"], r.byKey[key+"社区"], r.byKey[key+"村"])
}

// findUnits returns the governed units that fit a place and, unless it is empty, a code.
func (r *reader) findUnits(p place, code string) []record.Unit {
	districts, streets := r.unitsNamed(p.district), r.unitsAlike(p.street)
	return slices.DeleteFunc(r.unitsAlike(p.name), func(u record.Unit) bool {
		contains := func(d record.Unit) bool { return strings.HasPrefix(u.Path, d.Path) }
		isParent := func(s record.Unit) bool { return s.Code == u.Parent }
		hasOtherCode := code != "" && u.Code != code
		hasOtherLevel := p.level != "" && u.Level != p.level && len(r.unitsNamed(p.name)) == 0
		isInOtherDistrict := p.district != "" && !slices.ContainsFunc(districts, contains)
		isInOtherStreet := p.street != "" && u.Level == procedure.Community && !slices.ContainsFunc(streets, isParent)
		return hasOtherCode || hasOtherLevel || isInOtherDistrict || isInOtherStreet
	})
}

// findOrAddUnit returns the unit of a row's place, which it adds to the report if it is new. It returns the zero Unit
// if it has rejected the row, or if a question is open. above is the unit of the row above.
func (r *reader) findOrAddUnit(row *placedRow, above record.Unit) record.Unit {
	if row.name == "" && row.office == "" {
		row.Reject(unitName, "请填写单位")
	}
	if row.name == "" || !row.Good() {
		return record.Unit{}
	}

	found := r.findUnits(row.place, codeText(row.Cell(unitCode)))
	if inUse := slices.DeleteFunc(slices.Clone(found), func(u record.Unit) bool { return u.Disabled }); len(inUse) > 0 {
		found = inUse
	}

	switch {
	case len(found) == 0:
		return r.addUnit(row)
	case found[0].MergedInto != "":
		row.Reject(row.column, "%s", r.mergedMessage(found[0]))
	case found[0].Disabled:
		row.Reject(row.column, "该单位已停用")
	case len(found) > 1:
		return r.askWhichNamesake(row, found, above)
	default:
		return found[0]
	}

	return record.Unit{}
}

// addUnit adds the unit of a row's place to the report, after its street if that is new too. See
// findOrAddUnit for the result.
func (r *reader) addUnit(row *placedRow) record.Unit {
	if change := r.explainFormerName(row.name); change != "" {
		row.Reject(row.column, "%s", change)
		return record.Unit{}
	}

	parent := r.findOrAddParent(row)
	if parent.Code == "" {
		return record.Unit{}
	}
	u := record.Unit{Code: codeText(row.Cell(unitCode)), Name: row.name, Level: row.level}
	if column, why := r.whyInvalid(u, parent); why != "" {
		row.Reject(column, "%s", why)
		return record.Unit{}
	}

	if u.Code == "" {
		u.Code, u.Name = r.deriveCode(u.Level, parent), completeName(u)
	}
	u = u.PlacedUnder(parent)
	r.Units, r.known.Units[u.Code] = append(r.Units, u), u
	r.indexGovernedUnit(u)
	r.doubtNewUnit(row, u)
	if u.Level == procedure.District {
		r.districts = append(r.districts, identity.FoldName(u.Name))
	}

	return u
}

// doubtNewUnit marks the row that adds a community which nothing calls one, or a unit without a code beside existing
// ones, of which it may be another spelling.
func (r *reader) doubtNewUnit(row *placedRow, u record.Unit) {
	if u.Level == procedure.Community && row.column == unitName && row.Text(unitLevel) == "" &&
		levelByName(row.name, false) == "" {
		row.Doubt(row.column, "「%s」将按社区新建；如非社区，请修改", row.name)
		return
	}
	for _, other := range r.before.Units {
		if other.Parent == u.Parent && other.Level == u.Level && row.Text(unitCode) == "" {
			row.Doubt(row.column, "%s下暂无%s，将新建；如为现有单位的别名，请修改",
				r.known.Units[u.Parent].Name, u.Name)
			return
		}
	}
}

// findOrAddParent returns the unit below which the new unit of a row belongs. See findOrAddUnit for the result.
func (r *reader) findOrAddParent(row *placedRow) record.Unit {
	switch {
	case row.level == procedure.Community && row.street == "":
		return record.Unit{} // askForStreets has asked
	case row.level == procedure.Community:
		street := &placedRow{
			Row:   &spreadsheet.Row{Sheet: row.Sheet, Number: row.Number},
			place: place{district: row.district, name: row.street, level: procedure.Street},
		}
		before := len(r.Units)
		found := r.findOrAddUnit(street, record.Unit{})
		if len(r.Units) > before {
			r.doubtNewUnit(row, found)
		}
		if street.Rejected() {
			row.Reject(unitParent, "%s：%s",
				row.street, cmp.Or(r.explainFormerName(row.street), "请填写您管辖范围内未停用的街道"))
		}
		return found
	}

	name := row.district
	if row.level == procedure.District {
		name = codeText(row.Cell(unitParent))
	}
	parents := r.unitsNamed(name)
	if name == "" && row.level != procedure.District {
		parents = r.governedUnits(procedure.District)
	}

	switch {
	case len(parents) == 0 && name == "":
		row.Reject(row.column, "您的管辖范围内无此单位。如为新单位，请填写上级单位")
	case len(parents) == 0 || parents[0].Disabled:
		row.Reject(unitParent, "请填写您管辖范围内未停用的单位")
	case len(parents) > 1:
		return r.askForDistrict(parents)
	default:
		return parents[0]
	}

	return record.Unit{}
}

// governedUnits returns the governed units of a level that are in use, in the order of their paths.
func (r *reader) governedUnits(level procedure.Level) []record.Unit {
	units := slices.SortedFunc(maps.Values(r.known.Units), func(a, b record.Unit) int {
		return cmp.Compare(a.Path, b.Path)
	})
	return slices.DeleteFunc(units, func(u record.Unit) bool {
		return u.Level != level || u.Disabled || !strings.HasPrefix(u.Path, r.known.Area)
	})
}

// whyInvalid returns the column and the reason for which u cannot be added below parent, or "". u.Code is as
// the table has it.
func (r *reader) whyInvalid(u, parent record.Unit) (column int, why string) {
	other, taken := r.known.Units[u.Code]
	twins := slices.DeleteFunc(r.unitsNamed(u.Name), func(twin record.Unit) bool { return twin.Parent != parent.Code })
	switch {
	case parent.Level != parentLevel[u.Level]:
		return unitParent, u.Level.Title() + "的上级应为" + parentLevel[u.Level].Title()
	case u.Code == "" && u.Level == procedure.District:
		return unitCode, "新建区须填写单位代码，用作办件编号前缀"
	case u.Code == "":
		return 0, ""
	case taken:
		return unitCode, "该代码属于" + r.known.Units[other.Parent].Name + "的" + other.Plain().Name +
			"。如为该单位，请据此修改单位和上级单位；如为新单位，请更换代码"
	case !codePattern.MatchString(u.Code):
		return unitCode, "仅可包含字母、数字和连字符，最多 32 位"
	case len(twins) > 0: // a spreadsheet makes 101 of 0101
		return unitCode, parent.Name + "已有该单位，代码为 " + twins[0].Code
	}

	return 0, ""
}

// deriveCode returns the first free code below a parent: QL-01 for a street, QL-01-01 for its community, QL-B01
// for a department.
func (r *reader) deriveCode(level procedure.Level, parent record.Unit) string {
	prefix := parent.Code[:min(len(parent.Code), 26)] + "-"
	if level == procedure.Department {
		prefix += "B"
	}
	for n := 1; ; n++ {
		code := fmt.Sprintf("%s%02d", prefix, n)
		if _, taken := r.known.Units[code]; !taken && !r.written[cellValue{unitCode, strings.ToLower(code)}] {
			return code
		}
	}
}

// completeName returns the name under which a unit without a code is stored: 东湖 and 东湖街道办事处 become 东湖街道.
func completeName(u record.Unit) string {
	name := trimBodySuffix(u.Name)
	if u.Level != procedure.Department && levelByName(name, false) == "" && len([]rune(name)) <= 4 {
		return name + u.Level.Title()
	}
	return name
}

// explainFormerName says what has become of the unit of a name, if it was merged or renamed and no other
// unit has its name.
func (r *reader) explainFormerName(name string) string {
	named := r.unitsNamed(name)
	switch {
	case slices.ContainsFunc(named, func(u record.Unit) bool { return u.MergedInto == "" }):
		return ""
	case len(named) > 0:
		return r.mergedMessage(named[0])
	}

	for _, code := range slices.Sorted(maps.Keys(r.before.Units)) {
		u := r.known.Units[code]
		hadName := slices.ContainsFunc(u.Former, func(f record.FormerUnit) bool {
			return identity.SameName(f.Name, name)
		})
		if hadName && strings.HasPrefix(u.Path, r.known.Area) {
			if u.MergedInto != "" {
				return r.mergedMessage(u)
			}
			return "该单位已更名为" + u.Name + "，请修改此项"
		}
	}

	return ""
}

// mergedMessage returns the error text for a row that names a unit which was merged into another.
func (r *reader) mergedMessage(u record.Unit) string {
	return "该单位已并入" + r.known.Units[u.MergedInto].Name + "，请修改此项；已填写的代码须一并修改"
}
