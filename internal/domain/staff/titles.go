package staff

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/domain/table"
	"gongzhi/internal/identity"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// An unknown title gets one question for the whole table. The value of an answer is one of these prefixes, followed by a role or a title.
const (
	asBuiltIn = "is:"   // it is a built-in post under another name
	asCustom  = "same:" // it is an existing custom post under another name
	asNew     = "new:"  // it is a new custom post with this duty, or with none
)

// unknownTitle is a title that names no post, with the rows that use it.
type unknownTitle struct {
	title string
	row   int // the first
	units []record.Unit
}

// findCustomPost returns the custom post of a title that applies to a unit. The one defined nearest to the unit wins.
func (r *reader) findCustomPost(title string, unit record.Unit) (found record.CustomPost, ok bool) {
	for _, c := range slices.Concat(r.known.Custom, r.Custom) {
		if c.AppliesTo(unit) && identity.SameName(c.Title, title) && (!ok || len(r.known.Units[c.Owner].Path) > len(r.known.Units[found.Owner].Path)) {
			found, ok = c, true
		}
	}
	return found, ok
}

// askTitles asks which post each unknown job title in rows means, and stores the answers in r.meanings for postsForTitle.
func (r *reader) askTitles(rows []placedRow) {
	var unknown []*unknownTitle
	for _, row := range rows {
		for _, title := range identity.Parts(row.Cells[postRoles].Text) {
			_, exists := r.findCustomPost(title, row.unit)
			if _, invalid := CheckCustomPost(record.CustomPost{Title: title}); exists || invalid != nil {
				continue
			}
			i := slices.IndexFunc(unknown, func(u *unknownTitle) bool { return identity.SameName(u.title, title) })
			if i < 0 {
				i, unknown = len(unknown), append(unknown, &unknownTitle{title: title, row: row.Number})
			}
			unknown[i].units = append(unknown[i].units, row.unit)
		}
	}
	r.meanings = map[string]string{}
	for _, u := range unknown {
		r.meanings[identity.FoldName(u.title)], _ = r.table.Ask(r.titleQuestion(*u))
	}
}

// titleQuestion returns the question whether an unknown job title is a new post or an existing one, with the suggested answer first.
func (r *reader) titleQuestion(u unknownTitle) table.Question {
	fits := func(role procedure.Role) bool {
		return !slices.Contains(procedure.Roles(), role) || slices.ContainsFunc(u.units, func(unit record.Unit) bool {
			return unit.Level == role.Level() || role.Level() == procedure.Department && (unit.Level == procedure.District || unit.District == unit.Code)
		})
	}
	duties := slices.DeleteFunc(CustomDuties(), func(role procedure.Role) bool { return !fits(role) })
	choices := []table.Choice{{Value: asNew, Label: "新设岗位，不带职责：只办点名交给他的事"}}
	for _, role := range slices.Backward(duties) { // preparing and reading come first
		choices = append(choices, table.Choice{Value: asNew + string(role), Label: "新设岗位，" + dutyChoiceLabel(role)})
	}
	for _, role := range duties {
		choices = append(choices, table.Choice{Value: asBuiltIn + string(role), Label: "就是内置岗位「" + role.Title() + "」"})
	}
	for _, c := range r.known.Custom {
		if !slices.ContainsFunc(u.units, func(unit record.Unit) bool { return !c.AppliesTo(unit) }) {
			choices = append(choices, table.Choice{Value: asCustom + c.Title, Label: "就是自设岗位「" + c.Title + "」"})
		}
	}
	suggested := suggestAnswer(u.title, u.units[0].Level)
	i := max(0, slices.IndexFunc(choices, func(c table.Choice) bool { return c.Value == suggested }))
	first := choices[i]
	text := fmt.Sprintf("没有「%s」这种岗位，表里至少 %d 行写了它（如%s）。它是什么岗位？建议：%s。", u.title, len(u.units), u.units[0].Name, first.Label)
	first.Label += "（建议）"
	return table.Question{Row: u.row, Column: r.table.Head(postRoles), About: identity.FoldName(u.title), Text: text,
		Choices: slices.Insert(slices.Delete(choices, i, i+1), 0, first)}
}

func dutyChoiceLabel(role procedure.Role) string {
	return cmp.Or(map[procedure.Role]string{
		procedure.Assistant:      "代拟：填好以后交负责人签发",
		procedure.UnitReader:     "本单位查阅：只看不办",
		procedure.DistrictReader: "全区查阅：只看不办",
	}[role], "承担「"+role.Title()+"」的职责")
}

// suggestAnswer returns the Choice.Value to suggest for an unknown job title in a unit of the given level. A usual synonym of a built-in
// post gets that post. Any other title gets a new custom post that cannot decide cases: it only reads, only drafts, or has no duty.
func suggestAnswer(title string, level procedure.Level) string {
	has := func(words ...string) bool {
		return slices.ContainsFunc(words, func(w string) bool { return strings.Contains(title, w) })
	}
	others := map[procedure.Level]map[procedure.Role][]string{
		procedure.Community: {
			procedure.CommunityDirector: {"主任", "居委会主任", "居民委员会主任", "社区居委会主任"},
			procedure.PartySecretary:    {"书记", "社区书记", "党组织书记", "支部书记", "党支部书记", "党总支书记", "党委书记", "社区党委书记"},
			procedure.Witness:           {"监委会主任", "监督委员会主任", "居监会主任"},
			procedure.OwnersCommittee:   {"业主委员会主任"},
		},
		procedure.Street:     {procedure.StreetHead: {"主任", "负责人", "街道主任", "街道办主任", "办事处主任"}},
		procedure.Department: {procedure.DepartmentClerk: {"经办人"}, procedure.DepartmentHead: {"负责人"}},
	}
	for role, names := range others[level] {
		if slices.Contains(names, title) {
			return asBuiltIn + string(role)
		}
	}
	switch {
	case level != procedure.Community && has("区长", "县长", "区委书记", "区委副书记", "常委", "区领导") && !has("社区", "片区"):
		return asNew + string(procedure.DistrictReader)
	case level != procedure.Community && has("书记", "主任", "局长", "部长", "镇长", "领导"):
		return asNew + string(procedure.UnitReader)
	case has("副主任", "副书记", "工作者", "社工", "干事", "专干", "科员", "办事员", "文书", "委员"):
		return asNew + string(procedure.Assistant)
	}
	return asNew
}

// postsForTitle returns copies of p with the roles that a job title stands for, or why the title is invalid. If the user has answered that
// the title is a new custom post, it adds that post to the report. Both results are empty while that question is open.
func (r *reader) postsForTitle(title string, unit record.Unit, p record.Post) (rows []record.Post, why string) {
	if role, ok := findBuiltInRole(title); ok {
		p.Role, p.RoleName = role, role.Title()
		return []record.Post{p}, ""
	}
	if c, ok := r.findCustomPost(title, unit); ok {
		return c.Appoint(p), ""
	}
	c, invalid := CheckCustomPost(record.CustomPost{Title: title, Owner: cmp.Or(unit.District, unit.Code)})
	if invalid != nil {
		return nil, strings.TrimSuffix(invalid.Message, "。")
	}
	meaning := r.meanings[identity.FoldName(title)]
	if role, ok := strings.CutPrefix(meaning, asBuiltIn); ok {
		return r.postsForTitle(procedure.Role(role).Title(), unit, p)
	}
	if other, ok := strings.CutPrefix(meaning, asCustom); ok {
		return r.postsForTitle(other, unit, p)
	}
	duty, ok := strings.CutPrefix(meaning, asNew)
	if !ok {
		return nil, ""
	}
	if duty != "" {
		c.Duties = []procedure.Role{procedure.Role(duty)}
	}
	// The id must be the same in the preview and in the import, and differ from that of a post that has been renamed since.
	c.ID = fmt.Sprintf("%.12x", sha256.Sum256(fmt.Append(nil, c.Owner, c.Title, r.known.Custom)))
	r.Custom = append(r.Custom, c)
	return c.Appoint(p), ""
}
