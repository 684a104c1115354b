package staff

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/spreadsheet"
	"gongzhi/rules/identity"
)

// This file decides which post each job title in an imported staff table stands for, and asks the user about titles
// that it does not know. A post is either built in, or custom, which means defined by an administrator.

// The meaning of a job title is one of these prefixes, followed by a role or a title. It is the value of the answer to
// the title's question.
const (
	asBuiltIn = "is:"   // it is a built-in post
	asCustom  = "same:" // it is an existing custom post
	asNew     = "new:"  // it is a new custom post with this duty, or with none
)

// title is a job title at one level of the unit tree, with the rows that have it. The director (主任) of a community
// and the director of a street are two titles.
type title struct {
	text    string // with its office where that matters: 财政所主任
	written string // as in the cell
	level   procedure.Level
	rows    []*placedRow

	meaning string // empty while its question is open
	name    string // the name of the custom post, if the meaning is asNew
	isGuess bool   // the meaning is neither a usual one nor the administrator's answer
}

// interpretTitles sets the titles of each row. For a title that is not the name of a post it asks a question. The
// default answer is the title's usual meaning, or else a post that cannot decide cases.
func (r *reader) interpretTitles(rows []*placedRow) {
	var unknown []*title
	byKey := map[string]*title{}
	for _, row := range rows {
		for _, written := range r.splitTitles(row) {
			t := r.readTitle(written, row)
			if t.meaning == "" {
				key := identity.FoldName(t.text) + "\n" + string(t.level)
				if byKey[key] == nil {
					byKey[key], unknown = t, append(unknown, t)
				}
				t = byKey[key]
			}
			t.rows, row.titles = append(t.rows, row), append(row.titles, t)
		}
	}

	levelsOf := map[string]int{}
	for _, t := range unknown {
		levelsOf[identity.FoldName(t.text)]++
	}
	for _, t := range unknown {
		r.askTitle(t, levelsOf[identity.FoldName(t.text)] > 1)
		markRivalHeads(t)
	}
}

// markRivalHeads marks the rows in which several people head one street under the same title. They are more likely the
// heads of its communities, whose column has not been read.
func markRivalHeads(t *title) {
	if t.meaning != asBuiltIn+string(procedure.StreetHead) || strings.Contains(t.text, "副") {
		return
	}
	people := map[string][]string{} // by unit
	for _, row := range t.rows {
		people[row.unit.Code] = record.AppendOnce(people[row.unit.Code], row.user)
	}
	for _, row := range t.rows {
		if n := len(people[row.unit.Code]); n > 1 {
			row.Doubt(postRoles,
				"%s有 %d 位%s，均将成为街道负责人。如实为社区或村的%[3]s，请将社区名称所在列设为“社区”",
				row.unit.Name, n, t.text)
		}
	}
}

// splitTitles returns the job titles of a row. In a table without titles, a new person has the empty one,
// which is asked about.
func (r *reader) splitTitles(row *placedRow) (titles []string) {
	if _, isOld := r.before.Users[row.user]; !r.table.Has[postRoles] && !isOld {
		return []string{""}
	}

	for _, entry := range identity.Parts(row.Cell(postRoles).Text) {
		_, isCustom := r.findCustomPost(entry, row.unit)
		if isCustom {
			titles = append(titles, entry)
			continue
		}
		titles = append(titles, splitConcurrent(entry)...)
	}

	if len(titles) == 0 && row.Text(postRoles) != "" {
		return []string{procedure.Member.Title()}
	}
	return titles
}

// headOrDeputy is a title that depends on the office: the 主任 of 党政办 does not head the street.
var headOrDeputy = whole(`副?(主任|书记|(主要|单位)?负责人|科长|所长|股长|部长|主席|站长|队长)`)

// governmentOffice is the unitKey of the department whose head is the post procedure.GovernmentOffice.
var governmentOffice = regexp.MustCompile(`^县?政府办$`)

// readTitle returns a row's title. Its meaning is set if it is the name of a built-in or custom post, or cannot
// be the name of any.
func (r *reader) readTitle(written string, row *placedRow) *title {
	t := &title{text: written, written: written, level: row.unit.Level}
	if short, found := strings.CutPrefix(written, row.unit.Plain().Name); found && short != "" {
		t.text = short
	}

	switch {
	case row.office != "" && headOrDeputy.MatchString(identity.FoldName(t.text)):
		t.text = row.office + t.text
	case t.text == "主任" && governmentOffice.MatchString(r.districts.unitKey(row.unit.Name)):
		t.text = "区政府办主任"
	}

	if role, found := findBuiltInRole(written); found {
		t.meaning = asBuiltIn + string(role)
		return t
	}

	for _, name := range []string{levelName(t.level) + t.text, t.text, written} {
		if c, found := r.findCustomPost(name, row.unit); found && fitsLevel(c, t.level) {
			t.meaning = asCustom + c.Title
			return t
		}
	}

	if _, invalid := CheckCustomPost(record.CustomPost{Title: written}); invalid != nil && written != "" {
		t.meaning, t.name = asNew, written // postsForTitle says what is wrong
	}
	return t
}

// findCustomPost returns the custom post of a title that applies to a unit. The one defined nearest to the unit wins.
func (r *reader) findCustomPost(title string, unit record.Unit) (found record.CustomPost, ok bool) {
	for _, c := range slices.Concat(r.known.Custom, r.Custom) {
		if c.AppliesTo(unit) && identity.SameName(c.Title, title) &&
			(!ok || len(r.known.Units[c.Owner].Path) > len(r.known.Units[found.Owner].Path)) {
			found, ok = c, true
		}
	}
	return found, ok
}

// suggestMeaning returns the meaning that a title has unless the administrator chooses another, and whether
// that is only a guess.
func suggestMeaning(t *title) (meaning string, isGuess bool) {
	text := identity.FoldName(t.text)
	if role, found := findBuiltInRole(text); found && !slices.Contains(procedure.SeparatedRoles(), role) {
		return asBuiltIn + string(role), false
	}
	if role, found := findSynonym(text, t.level); found {
		return asBuiltIn + string(role), false
	}
	if text == "区政府办主任" && (t.level == procedure.Department || t.level == procedure.District) {
		return asBuiltIn + string(procedure.GovernmentOffice), false
	}
	return asNew + string(guessDuty(text, t.level)), true
}

// askTitle asks what a title means, and sets its meaning and name. atSeveralLevels means that the table has it at
// another level too.
func (r *reader) askTitle(t *title, atSeveralLevels bool) {
	suggested, isGuess := suggestMeaning(t)
	q := r.titleQuestion(t, suggested)
	answered := r.givenAnswer(q) != ""
	if t.text == "" {
		t.meaning, t.name = r.askAbout(t.rows, q), levelName(t.level)+procedure.Member.Title()
		return
	}

	q.Default = suggested
	t.name = t.text
	t.isGuess = isGuess && !answered
	grantsReading := suggested == asBuiltIn+string(procedure.GovernmentOffice) &&
		!r.holdAlready(t.rows, procedure.GovernmentOffice)
	mayLead := notHeld.MatchString(t.text) ||
		districtLeader.MatchString(t.text) ||
		unitLeader.MatchString(t.text) ||
		strings.Contains(t.text, "负责")

	switch {
	case suggested == asNew && mayLead, grantsReading: // a leader with nothing to do, or all cases to read
		t.meaning = r.askAbout(t.rows, q)
	case isGuess:
		for _, row := range t.rows {
			t.meaning = r.table.AssumeAbout(row.Row, q)
		}
	default:
		t.meaning, _ = r.table.Ask(q)
	}

	// A custom post is found by its name at every level, so a name that means something else at another level
	// must say its own.
	isSynonym := slices.ContainsFunc(synonyms, func(s synonym) bool {
		return s.pattern.MatchString(identity.FoldName(t.text))
	})
	_, isTaken := r.findCustomPost(t.text, t.rows[0].unit)
	if atSeveralLevels || isTaken || (t.isGuess && isSynonym) {
		t.name = levelName(t.level) + t.text
	}
	if _, invalid := CheckCustomPost(record.CustomPost{Title: t.name}); invalid != nil {
		t.name = t.written
	}
}

// holdAlready reports whether the people of all rows have a role in their units before the import.
func (r *reader) holdAlready(rows []*placedRow, role procedure.Role) bool {
	for _, row := range rows {
		isHeld := func(p record.Post) bool {
			return p.Unit == row.unit.Code && p.Role == role && !p.Ended(r.known.Today)
		}
		if !slices.ContainsFunc(r.before.Users[row.user].Posts, isHeld) {
			return false
		}
	}
	return true
}

// titleQuestion returns the question whether a job title is a new post or an existing one, with the suggested answer
// first.
func (r *reader) titleQuestion(t *title, suggested string) spreadsheet.Question {
	duties := slices.DeleteFunc(CustomDuties(), func(role procedure.Role) bool {
		return slices.Contains(procedure.Roles(), role) &&
			!slices.ContainsFunc(t.rows, func(row *placedRow) bool {
				return row.unit.Level == role.Level() || (role.Level() == procedure.Department && row.unit.IsDistrict())
			})
	})

	choices := []spreadsheet.Choice{{Value: asNew, Label: "新设岗位，不配置职责：任职人员仅办理自己发起或指定由其办理的事项"}}
	if r.findFinanceRole(t) != "" {
		choices[0].Label = "新设为财务岗位：查看本街道的采购和合同，出纳还可登记支付"
	}

	for _, role := range slices.Backward(duties) { // preparing and reading come first
		choices = append(choices, spreadsheet.Choice{
			Value: asNew + string(role),
			Label: "新设岗位，" + dutyChoiceLabel(role),
		})
	}

	for _, role := range duties {
		choices = append(choices, spreadsheet.Choice{
			Value: asBuiltIn + string(role),
			Label: "对应内置岗位「" + role.Title() + "」",
		})
	}

	for _, c := range r.known.Custom {
		if !slices.ContainsFunc(t.rows, func(row *placedRow) bool { return !c.AppliesTo(row.unit) }) {
			choices = append(choices, spreadsheet.Choice{Value: asCustom + c.Title, Label: "对应自设岗位「" + c.Title + "」"})
		}
	}

	i := max(0, slices.IndexFunc(choices, func(c spreadsheet.Choice) bool { return c.Value == suggested }))
	first := choices[i]
	return spreadsheet.Question{
		Row:     t.rows[0].Number,
		Column:  r.table.Head(postRoles),
		About:   identity.FoldName(t.text) + "\n" + string(t.level),
		Choices: slices.Insert(slices.Delete(choices, i, i+1), 0, first),
		Text: fmt.Sprintf("请选择%s的 %d 位「%s」对应的岗位。",
			levelName(t.level), len(t.rows), cmp.Or(t.text, "未填写职务的人员")),
	}
}

func dutyChoiceLabel(role procedure.Role) string {
	return cmp.Or(map[procedure.Role]string{
		procedure.Assistant:      "代拟：填写后送负责人签发",
		procedure.UnitReader:     "本单位查阅：仅可查看",
		procedure.DistrictReader: "全区查阅：仅可查看",
	}[role], "承担「"+role.Title()+"」的职责")
}

// postsForTitle returns copies of p with the roles that a title means, or why the title is invalid. If it means a new
// custom post, it adds that post to the report. Both results are empty while the title's question is open.
func (r *reader) postsForTitle(t *title, unit record.Unit, p record.Post) (rows []record.Post, why string) {
	if role, ok := strings.CutPrefix(t.meaning, asBuiltIn); ok {
		p.Role, p.RoleName = procedure.Role(role), procedure.Role(role).Title()
		return []record.Post{p}, ""
	}

	name, isOld := strings.CutPrefix(t.meaning, asCustom)
	if !isOld {
		name = t.name
	}
	duty, isNew := strings.CutPrefix(t.meaning, asNew)
	if c, found := r.findCustomPost(name, unit); found && isNew && !fitsLevel(c, t.level) {
		name = levelName(t.level) + name
	}

	if c, found := r.findCustomPost(name, unit); found && (isOld || isNew) {
		return c.Appoint(p), ""
	}
	if isOld {
		return nil, "「" + name + "」是其他区的岗位"
	}
	if !isNew {
		return nil, ""
	}

	c, invalid := CheckCustomPost(record.CustomPost{Title: name, Owner: cmp.Or(unit.District, unit.Code)})
	if invalid != nil {
		return nil, strings.TrimSuffix(invalid.Message, "。")
	}
	if duty != "" {
		c.Duties = []procedure.Role{procedure.Role(duty)}
	}

	plain := c.Title
	if plain == levelName(t.level)+t.text { // a role names its level by itself
		plain = t.text
	}
	c = withLevel(c, postLevel(t.level), plain, unit, slices.Concat(r.known.Custom, r.Custom))
	c.Role = cmp.Or(r.findFinanceRole(t), c.Role)

	// The id must be the same in the preview and in the import, and differ from that of a post that has
	// been renamed since.
	c.ID = fmt.Sprintf("%.12x", sha256.Sum256(fmt.Append(nil, c.Owner, c.Title, r.known.Custom)))
	r.Custom = append(r.Custom, c)
	return c.Appoint(p), ""
}

// financeTitle matches the titles of a street's finance office. Its group is the title of one of
// procedure.FinanceRoles.
var financeTitle = regexp.MustCompile(`^(?:街道|财政所|财务科|财务室)?(财务|会计|出纳)(?:人?员)?$`)

// findFinanceRole returns the role of the finance office that a new post of a street gets, or "" if the title names
// none or another post has that role.
func (r *reader) findFinanceRole(t *title) procedure.Role {
	match := financeTitle.FindStringSubmatch(identity.FoldName(t.text))
	if match == nil || t.level != procedure.Street {
		return ""
	}
	role := procedure.OwnRole(procedure.Street, match[1], nil)
	hasRole := func(c record.CustomPost) bool { return c.Role == role && c.AppliesTo(t.rows[0].unit) }
	if slices.ContainsFunc(slices.Concat(r.known.Custom, r.Custom), hasRole) {
		return ""
	}
	return role
}
