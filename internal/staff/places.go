package staff

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file reads where each person in a staff table works. Tables spread that over several columns or write it as
// one path, which leads from the district through a street or department to a community or an office.

// place is where a row says that its person works. The names are as written; the units may not exist yet.
type place struct {
	district string
	street   string // the street of a community
	name     string // the name of the unit
	level    procedure.Level
	office   string // within the unit: 社区办
	column   int    // that names the unit
}

// placeColumns are the columns that say where somebody works, from the top of the hierarchy down.
var placeColumns = []int{unitParent, unitStreet, unitName, unitCommunity, unitDivision, unitOffice}

// readPlace reads a row's place from its own cells. titled is the place that its titles name.
func (r *reader) readPlace(row *spreadsheet.Row, titled place) place {
	p, stated := place{column: unitName}, levels[row.Text(unitLevel)]
	for _, column := range placeColumns {
		names := r.splitPath(row.Cell(column))
		if column == unitName && len(names) > 1 && row.Text(unitCode) != "" && stated != "" &&
			row.Text(unitParent) != "" {
			names = []string{row.Text(unitName)} // a unit that is fully described keeps its name as written
		}

		if column == unitStreet && p.level == procedure.Street {
			continue
		}

		for i, name := range names {
			withinUnit := cmp.Or(p.level, titled.level) != "" && p.level != procedure.District &&
				!endsWith(p.name, "政府", "区委", "县委")
			level := r.levelOf(name, withinUnit, column)
			if column == unitName && len(names) == 1 && stated != "" {
				level = stated
			}
			if level == "" && column == unitName && p.level == procedure.Street && isShortCommunityName(name) &&
				!hasStreetTitle(row) {
				level = procedure.Community
			}
			// Beside a department or a street's own officer, a community is the one that the person looks after.
			isSettled := p.column == unitName &&
				(p.level == procedure.Department || (p.level == procedure.Street && hasStreetTitle(row)))
			if isSettled && column != unitName && i == 0 {
				level = ""
			}
			p.descend(name, level, column)
		}
	}
	return p
}

// descend moves the place to the next name of its path. A name without a level is an office.
func (p *place) descend(name string, level procedure.Level, column int) {
	switch level {
	case "":
		if !groupName.MatchString(identity.FoldName(name)) &&
			strings.ContainsFunc(name, func(c rune) bool { return unicode.Is(unicode.Han, c) }) {
			p.office = name
		}
		return
	case procedure.District:
		p.district = name
	case procedure.Community:
		if p.level == procedure.Street {
			p.street = p.name
		}
	}

	p.name = name
	p.level = level
	p.office = ""
	p.column = column
}

var (
	pathSeparator = regexp.MustCompile(`\s*(?:[/／\\>＞→;；]|[-—–－]+>?)\s*`)
	// secondPath separates the departments of a person in an export of 企业微信; the first is the main one.
	secondPath = regexp.MustCompile(`^([^;；]*/[^;；]*)[;；].*`)
	officeName = regexp.MustCompile(`(办|室|科|股|所|中心|站|队|部|委|联|工会)$`)
)

// isShortCommunityName reports whether a name below a street may be that of a community without its ending: 新华.
func isShortCommunityName(name string) bool {
	return len([]rune(name)) <= 4 && !officeName.MatchString(name) && !groupName.MatchString(name)
}

// splitPath returns the names in a cell, from the top down: 星梧区/望潮街道/潮声社区, or 望潮街道潮声社区. The name or
// code of a unit stays whole.
func (r *reader) splitPath(c spreadsheet.Cell) []string {
	if u, isCode := r.known.Units[codeText(c)]; isCode {
		return []string{u.Code}
	}
	if c.Text == "" {
		return nil
	}

	parts := pathSeparator.Split(secondPath.ReplaceAllString(c.Text, "$1"), -1)
	isPath := strings.Contains(c.Text, "/") ||
		slices.ContainsFunc(parts[:len(parts)-1], func(part string) bool {
			return r.levelOf(part, false, unitName) != ""
		})
	if len(r.unitsNamed(c.Text)) > 0 || !isPath {
		parts = []string{c.Text}
	}

	return slicex.FlatMap(parts, r.splitJoinedNames)
}

// splitJoinedNames separates a district, a street and a community from the name that they are written in front of.
func (r *reader) splitJoinedNames(name string) []string {
	if name == "" {
		return nil
	}
	if len(r.unitsNamed(name)) > 0 {
		return []string{name}
	}

	name = strings.Join(strings.Fields(name), "")
	for _, district := range r.districts {
		_, rest, found := strings.Cut(name, district)
		if found && rest != "" && levelByName(name, true) != procedure.District {
			level := levelByName(rest, true)
			if level != procedure.Street && level != procedure.Community && !streetAndRest.MatchString(rest) {
				return []string{district, district[len(district)-len("区"):] + strings.TrimPrefix(rest, "区")}
			}
			return append([]string{district}, r.splitJoinedNames(rest)...)
		}
	}

	for _, joined := range []*regexp.Regexp{streetAndRest, townAndVillage, communityAndRest} {
		isWhole := joined == communityAndRest && levelByName(name, false) == procedure.Community
		if m := joined.FindStringSubmatch(trimBodySuffix(name)); m != nil && !isWhole {
			return append(m[1:2], r.splitJoinedNames(m[2])...)
		}
	}

	return []string{name}
}

// levelOf returns the level of the unit that a name in a column means, or "" if it means an office or nothing known.
func (r *reader) levelOf(name string, withinUnit bool, column int) procedure.Level {
	if units := r.unitsNamed(name); len(units) > 0 {
		return units[0].Level
	}
	if u, isCode := r.known.Units[name]; isCode {
		return u.Level
	}
	if groupName.MatchString(identity.FoldName(name)) {
		return ""
	}

	level := levelByName(name, withinUnit)
	switch alike := r.unitsAlike(name); {
	case level != "":
		return level
	case column == unitStreet:
		return procedure.Street
	case column == unitCommunity && !officeName.MatchString(name):
		return procedure.Community
	case len(alike) > 0 && (!withinUnit || alike[0].Level != procedure.Department):
		return alike[0].Level
	case column == unitParent && !strings.HasSuffix(name, "市"):
		return procedure.Street
	}

	return ""
}

// readTitledPlace returns the unit that the nearest of a row's titles names, with the street and the district that
// any of them names.
func (r *reader) readTitledPlace(titles []string) (p place) {
	for _, title := range titles {
		title = strings.Join(strings.Fields(title), "")
		if strings.ContainsAny(title, ":：") && !strings.HasPrefix(title, "附件") {
			continue // 填表单位：… says who wrote the table, not whom it lists
		}

		if i := slices.IndexFunc(r.districts, func(name string) bool { return strings.Contains(title, name) }); i >= 0 {
			p.district = cmp.Or(p.district, r.districts[i])
		}
		street := r.findNameIn(title, procedure.Street, titledStreet)

		community := r.findNameIn(title, procedure.Community, titledCommunity)
		department := r.findNameIn(title, procedure.Department, titledDepartment)
		p.street = cmp.Or(p.street, street)
		switch {
		case p.name != "":
		case community != "":
			p.name, p.level = community, procedure.Community
		case street != "":
			p.name, p.level = street, procedure.Street
		case department != "" && !r.table.Has[unitName]:
			p.name, p.level = "区"+department, procedure.Department
		}
	}
	return p
}

// findNameIn returns the longest name of a governed unit of a level that a text contains, or else the name that
// newName finds, or "".
func (r *reader) findNameIn(text string, level procedure.Level, newName *regexp.Regexp) (longest string) {
	for key, units := range r.byKey {
		if units[0].Level == level && strings.Contains(text, key) &&
			cmp.Or(len(key)-len(longest), strings.Compare(key, longest)) > 0 {
			longest = key
		}
	}
	if m := newName.FindStringSubmatch(text); m != nil && longest == "" {
		return m[1]
	}
	return longest
}

// unitBeforeTitle are the forms of a unit's name in front of a job title. The first that matches holds.
var unitBeforeTitle = []*regexp.Regexp{
	regexp.MustCompile(`^(.+?[^道镇局部]社区)(.+)$`),
	regexp.MustCompile(`^(.{2,}?街道)(.+)$`),
	regexp.MustCompile(`^([^镇]{2,}?(?:局|[^支干]部))(.+)$`),
	regexp.MustCompile(`^(.{2,}?村)(.+)$`),
	regexp.MustCompile(`^(.{2,}?[镇乡])(?:人民政府|政府)?(.+)$`),
	regexp.MustCompile(`^(.{2,}?(?:办公室|办|委员会|[^区县]委|联|中心))(.+)$`),
}

// splitUnitsFromTitles fills the unit and the titles of each row that has both in one cell: 区教育局局长.
func splitUnitsFromTitles(t *spreadsheet.Table) {
	if !t.Has[unitAndRoles] || t.Has[postRoles] {
		return
	}
	t.Has[postRoles] = true
	for _, row := range t.Rows {
		unit, titles := cutUnit(strings.Join(strings.Fields(row.Text(unitAndRoles)), ""))
		row.SetText(unitName, cmp.Or(row.Cell(unitName).Text, unit))
		row.SetText(postRoles, cmp.Or(row.Cell(postRoles).Text, titles))
	}
}

// cutUnit returns the name of the unit with which a text begins, if any, and the job titles behind it.
func cutUnit(text string) (unit, titles string) {
	for _, form := range unitBeforeTitle {
		m := form.FindStringSubmatch(text)
		switch {
		case m == nil:
			continue
		case m[2] == "长": // 区教育局长
			name := []rune(m[1])
			return m[1], string(name[len(name)-1]) + m[2]
		}
		return m[1], m[2]
	}
	return "", text
}

// readPlaces returns the rows with their places. What a row leaves out is taken from its titles or from
// the rows above it.
func (r *reader) readPlaces(rows []*spreadsheet.Row) []*placedRow {
	fillBlankPlaces(rows)
	placed := make([]*placedRow, len(rows))
	var titled, above place
	streetAbove := ""
	for i, row := range rows {
		if i == 0 || !slices.Equal(row.Titles, rows[i-1].Titles) {
			titled = r.readTitledPlace(row.Titles)
			above = place{}
			streetAbove = ""
		}

		p := r.readPlace(row, titled)
		p.district = cmp.Or(p.district, titled.district)
		switch {
		case p.name != "":
		case titled.name != "" && (row.Text(unitName) != "" || !r.table.Has[unitName]):
			p.street = titled.street
			p.name = titled.name
			p.level = titled.level
		case p.office != "" && above.level == procedure.Street:
			p.name, p.level = above.name, above.level
		}

		switch {
		case p.level == procedure.Street && above.level == procedure.Street && p.name != above.name:
			streetAbove = "" // the table lists all streets before their communities
		case p.level == procedure.Street && p.name != above.name:
			streetAbove = p.name
		case p.level == procedure.Community:
			p.street = cmp.Or(p.street, titled.street)
			streetAbove = cmp.Or(p.street, streetAbove)
			if p.street == "" && r.mayLieIn(p.name, streetAbove) {
				p.street = streetAbove
			}
		}

		placed[i], above = &placedRow{Row: row, place: p}, p
	}

	return placed
}

// mayLieIn reports whether a community may be taken to lie in the street above it: it is new, or only that street tells
// it from a namesake.
func (r *reader) mayLieIn(community, street string) bool {
	return len(r.unitsAlike(community)) == 0 ||
		(!r.table.Has[unitCode] && len(r.findUnits(place{name: community, street: street}, "")) == 1)
}

// fillBlankPlaces copies a street, a community or a department into the blank cells below it, if its column has
// each value only in the first row of a run. A blank community stays blank under a new street, and beside a
// street's own officer.
func fillBlankPlaces(rows []*spreadsheet.Row) {
	changed := make([]bool, len(rows))
	for _, column := range []int{unitStreet, unitName, unitCommunity, unitDivision, unitOffice} {
		repeats := false
		for i := 1; i < len(rows); i++ {
			text := rows[i].Text(column)
			repeats = repeats || (text != "" && text == rows[i-1].Text(column) && !groupName.MatchString(text))
		}
		for i := 1; i < len(rows); i++ {
			row, above := rows[i], rows[i-1]
			isBlank := row.Cell(column).Text == "" && column != unitName &&
				!(column == unitCommunity && hasStreetTitle(row))
			if isBlank && !repeats && !changed[i] && slices.Equal(row.Titles, above.Titles) {
				row.SetCell(column, above.Cell(column))
			}
			changed[i] = changed[i] || row.Text(column) != above.Text(column)
		}
	}
}
