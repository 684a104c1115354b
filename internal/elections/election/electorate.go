package election

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// This file compares the people whom the form names with the roll, which is the official list of voters (选民名单).
// Each voter has a number on the roll, which tells people of the same name apart.

// mention is a place where the form names a person who may be on the roll.
type mention struct {
	field string
	row   string // the field name under which a finding about this person is shown
	name  string
	no    *string
}

// mentions returns each nominee, staffer and party to a proxy who has a name. It first clones f's lists, into which
// mention.no points.
func (f *Form) mentions() (all []mention) {
	f.People = slices.Clone(f.People)
	f.Staff = slices.Clone(f.Staff)
	f.Proxies = slices.Clone(f.Proxies)
	for i, p := range f.People {
		all = append(all, mention{field: "people", row: f.personField(i), name: p.typedName(), no: &f.People[i].No})
	}
	for i, s := range f.Staff {
		all = append(all, mention{field: "staff", row: rowField("staff", i), name: s.Name, no: &f.Staff[i].No})
	}
	for i, p := range f.Proxies {
		row := rowField("proxies", i)
		all = append(all, mention{field: "proxies", row: row, name: p.Voter, no: &f.Proxies[i].VoterNo},
			mention{field: "proxies", row: row, name: p.Agent, no: &f.Proxies[i].AgentNo})
	}
	return slices.DeleteFunc(all, func(m mention) bool { return strings.TrimSpace(m.name) == "" })
}

// checkAgainstRoll compares the form's number of voters and its names with the voters' roll. It copies that
// number and the roll numbers into ch.form, and records namesakes. field names the list of people that the
// stage enters, or is empty.
func (ch *checker) checkAgainstRoll(ctx context.Context, rolls elections.Electorates, h *history, field string) error {
	voters, err := rolls.VotersOn(ctx, ch.number)
	if err != nil {
		return err
	}

	switch ch.stage {
	case Final.Name:
		err = ch.checkFinalVoters(ctx, rolls, h, voters)
	case Roll.Name:
		err = ch.checkPublishedVoters(ctx, rolls, h, voters)
	}
	if err != nil {
		return err
	}

	if ch.stage != Roll.Name {
		ch.form.Voters = ch.form.base().Count(voters)
	}
	if field == "" {
		return nil
	}

	mentions := ch.form.mentions()
	lines := rollLinesFromMentions(mentions)
	if voters > 0 {
		names := slicex.Map(mentions, func(m mention) string { return m.name })
		if lines, err = rolls.Bearers(ctx, ch.number, names); err != nil {
			return err
		}
		lines = slices.DeleteFunc(lines, ch.form.isIdleHousemate)
		if field == "people" {
			struck, err := rolls.StruckOff(ctx, ch.number, names)
			if err != nil {
				return err
			}
			mentions = ch.reportStruckNominees(h, mentions, elections.IndexRoll(lines), elections.IndexRoll(struck))
		}
	}

	strangers := ch.assignRollNumbers(mentions, elections.IndexRoll(lines), field, voters > 0)
	if voters > 0 && len(strangers) > 0 {
		ch.reportNotOnRoll(field, strangers)
	}
	if field == "people" || field == "staff" {
		ch.noteNamesakes(elections.IndexRoll(lines))
	}

	return nil
}

// isIdleHousemate reports whether a line is that of a housemate of a household's representative, and no nominee has its
// name.
func (f Form) isIdleHousemate(l elections.RollLine) bool {
	hasName := func(p Person) bool { return identity.BareName(p.typedName()) == identity.BareName(l.Name) }
	return l.No == "" && !slices.ContainsFunc(f.People, hasName)
}

// rollLinesFromMentions returns a roll line for each distinct mention with a roll number. They stand in for a roll that
// was not imported.
func rollLinesFromMentions(mentions []mention) (lines []elections.RollLine) {
	seen := map[string]bool{}
	for _, m := range mentions {
		if key := identity.BareName(m.name) + voterKey(m.name, *m.no); *m.no != "" && !seen[key] {
			seen[key] = true
			lines = append(lines, elections.RollLine{No: elections.RollNumber(*m.no), Name: m.name})
		}
	}
	return lines
}

// assignRollNumbers sets the roll number of each mention that matches one line. In the list named by field, it also
// blocks a wrong number, asks for the number of a namesake, and returns those who are not on the roll. imported is
// false if roll was built from the form.
func (ch *checker) assignRollNumbers(
	mentions []mention, roll elections.RollIndex, field string, imported bool,
) (strangers []mention) {
	for _, m := range mentions {
		_, remark := identity.SplitRemark(m.name)
		lines := roll.Find(m.name, *m.no)
		switch {
		case *m.no == "" && remark != "" && (!imported || (m.field == "staff" && len(lines) > 1)):
			// The remark after the name is accepted as identifying the person. A roll on paper cannot be checked, and
			// staff need not be voters.
		case len(lines) == 1:
			*m.no = lines[0].No
		case m.field != field:
		case *m.no != "":
			ch.Block("election.roll_number", m.row, "选民名单第 %.10s 号不是%s，请核对编号%s",
				*m.no, m.name, describeLines("：", roll.Find(m.name, "")))
		case len(lines) > 1 && field == "proxies": // the proxy would hold for all of them
			ch.Block("election.namesake", m.row, "选民名单上有 %d 位%s，请填写名单编号%s",
				len(lines), m.name, describeLines("：", lines))
		case len(lines) > 1:
			// The warning lists addresses, so it is only shown. The doubt, which is stored, has none.
			ch.Warn("election.namesake", m.row, "请填写%s的名单编号%s", m.name, describeLines("：", lines))
			ch.Doubt("election.namesake", m.row, "选民名单上有 %d 位%s，未填写名单编号，无法确定具体人员",
				len(lines), m.name)
		default:
			strangers = append(strangers, m)
		}
	}
	return strangers
}

// describeLines lists the numbers and homes of namesakes after a prefix. It returns "" if there are none.
func describeLines(prefix string, lines []elections.RollLine) string {
	if len(lines) == 0 {
		return ""
	}
	said := make([]string, len(lines))
	for i, l := range lines {
		said[i] = cmp.Or(l.No, "无编号的在姓名后用括号注明小组或住址")
		if l.Group+l.Home != "" {
			said[i] += "（" + strings.TrimSpace(l.Group+" "+l.Home) + "）"
		}
	}
	return prefix + strings.Join(said, "、")
}

// reportNotOnRoll warns of nominees or parties to a proxy who are not on the roll. In the mode AllVoters it blocks
// such a proxy instead.
func (ch *checker) reportNotOnRoll(field string, strangers []mention) {
	names := slicex.Map(strangers, func(m mention) string { return m.name })
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	said := strings.Join(names[:min(len(names), 5)], "、")
	switch {
	case field == "people" && ch.form.Mode == rules.HouseholdReps:
		ch.Warn("election.stranger", "people", "%s不是户代表，名单中没有其信息。请核对姓名，并填写身份证号、政治面貌、户籍和学历", said)
	case field == "people":
		ch.Warn("election.stranger", "people", "选民名单中未找到%s，请核对", said)
	case field != "proxies":
	case ch.form.Mode == rules.AllVoters:
		for _, m := range strangers {
			ch.Block("election.proxy", m.row, "选民名单中未找到%s：只有选民可以委托和接受委托（%s第十九条）",
				m.name, elections.LawCommittee)
		}
	default: // the roll has one of each household
		ch.Warn("election.stranger", "proxies", "名单中未找到%s，请核对是否为本社区选民", said)
	}
}

// franchise returns a form's rules for who may vote, with its proxies and nominees; zero for a by-election
// without its own roll.
func (i Shared) franchise(raw []byte, figures map[string]int64) (elections.Franchise, error) {
	f, err := i.parse(raw)
	if err != nil || (f.Partial && !f.HasOwnRoll(figures)) {
		return elections.Franchise{}, err
	}

	pack, err := procedure.Filing{Figures: figures}.Load(PackID)
	of := elections.Franchise{
		Community: f.Community,
		Day:       f.Day,
		Mode:      f.Mode,
		Base:      f.base(),
		Partial:   f.Partial,
		Places:    PlacesOf(f.Stations),
		Months:    pack.Figures["worker_months"].Value,
		Residence: pack.Figures[elections.ResidenceFigure].Value,
	}

	of.Proxies = slicex.Map(f.Proxies, func(p Proxy) elections.Proxy { return elections.Proxy(p) })
	of.Nominees = slicex.Map(f.People, func(p Person) elections.RollLine {
		return elections.RollLine{No: p.No, Name: p.typedName()}
	})
	return of, err
}
