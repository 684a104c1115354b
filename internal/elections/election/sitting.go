package election

import (
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

// A by-election fills vacant seats while the other members of the committee, the sitting members, stay in office.
// This file has the rules that depend on them, such as that the committee must include a woman.

// needsWoman reports whether a by-election must elect a woman: it fills an ordinary seat, and no sitting member is
// a woman (art. 8).
func (f Form) needsWoman() bool {
	return f.Partial && f.Members > 0 && !slices.ContainsFunc(f.Sitting, func(m Member) bool { return m.Sex == female })
}

// isOnlySeatForWoman reports whether a by-election fills a single seat, which must go to a woman.
func (f Form) isOnlySeatForWoman() bool { return f.needsWoman() && f.Chairs+f.Vices+f.Members == 1 }

// quotaNote returns the sentence of a notice that a by-election must elect a woman, or "".
func (f Form) quotaNote() string {
	switch {
	case f.isOnlySeatForWoman():
		return "现任成员中无妇女，该名额为妇女名额，仅限妇女当选。"
	case f.needsWoman():
		return "现任成员中无妇女，补选的成员中须至少有 1 名妇女。"
	}
	return ""
}

// checkAgainstSitting checks a nominee against the sitting members, the women's quota and the recorded deaths.
func (ch *checker) checkAgainstSitting(p Person) {
	if ch.form.isOnlySeatForWoman() && p.Sex == "male" {
		ch.Block("election.woman", "people",
			"%s不得被提名：现任成员中无妇女，该名额仅限妇女当选（%s第八条）。请提名妇女",
			p.Name, elections.LawCommittee)
	}

	const namesake = "如为同名居民，请在姓名后用括号写明名单编号或住址"
	if p.isAmong(ch.form.Deceased) {
		mistake := ""
		if ch.form.Repeats != "" {
			mistake = "原选举中登记有误的，请在“撤销误登记”中选择该人员。"
		}
		ch.Block("election.deceased", "people", "%s已登记去世，不得被提名。%s%s", p.Name, mistake, namesake)
	}

	offices := rules.CommitteeOffices()
	for _, m := range ch.form.Sitting {
		switch {
		case ch.form.declaredRelativeOf(p) == m.Name:
			ch.Block("election.sitting", "people", "%s是现任成员%s的近亲属，不得当选（%s第八条）：请提名其他人选",
				p.Name, m.Name, elections.LawCommittee)
		case !p.isAmong([]string{m.Name}):
		case slices.Index(offices, p.Office) < slices.Index(offices, m.Office):
			ch.Warn("election.sitting", "people", "%s是现任%s：如当选%s，其原职务将出缺，成员不足 %d 人时须再次补选",
				p.Name, m.Office.Label(), p.Office.Label(), ch.figures["committee_least"])
		default:
			ch.Block("election.sitting", "people", "%s是现任%s，不得补选为%s（%s第二十四条）：请提名其他人选。%s",
				p.Name, m.Office.Label(), p.Office.Label(), elections.LawCommittee, namesake)
		}
	}
}

// HasOwnRoll reports whether a by-election draws up its own list of voters (a roll). figures are the values of the rule
// pack with which it was filed, and say whether the place requires that. If the residents' representatives in office
// vote, no roll is needed: art. 24 applies only arts. 18 and 19 to a by-election. The exception is version 1 of the
// steps (RepresentativesRegister), in which they register too.
func (f Form) HasOwnRoll(figures map[string]int64) bool {
	return figures["by_election_roll"] == 1 && (f.Mode != rules.ResidentReps || f.Has(RepresentativesRegister))
}

// HasOwnRoll is Form.HasOwnRoll for the facts of a by-election.
func (f Facts) HasOwnRoll(figures map[string]int64) bool {
	return Form{Version: f.Version, Mode: f.Mode}.HasOwnRoll(figures)
}
