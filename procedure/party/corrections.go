package party

import "gongzhi/procedure"

// corrections returns what follows when a value of a Party election is corrected. The whole election is one section.
func corrections() procedure.CorrectionRules {
	stages := procedure.Map(Procedure().Stages, func(s procedure.Stage) string { return s.Name })
	return procedure.CorrectionRules{
		Names:    []string{"people", "votes.name", "again.name", "more.name", "secretary", "deputies"},
		Sections: [][]string{stages},
		Consequences: []procedure.Consequence{
			{
				Trigger: procedure.Trigger{Facts: []string{"departments"}, Once: procedure.OnceEntered(Vetting.Name)},
				Rework:  &procedure.Rework{Stages: []string{Approve.Name}},
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"people"}, Once: needsNewDisplay},
				Rework:  &procedure.Rework{Notices: []string{NoticeCandidates}},
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"valid", "elected", "confirm", "tied"}, Once: procedure.OncePassed(Assembly.Name)},
				Rework:  &procedure.Rework{Stages: []string{Base.Name, Approval.Name}},
			},
		},
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: []string{"community"}},
				Why:     "办件已经记在这个社区名下", Basis: newBasis("本平台设定：一件换届只属于一个党组织", "D"),
				Instead: "请为正确的社区重新发起。这一件还没有办结的，请撤销它；不能撤销的，请运行监控终止",
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"departments"}, Once: procedure.OncePassed(Assembly.Name)},
				Why:     "党员大会已经选举", Basis: newBasis(law+"：候选人的资格在选举以前审查", "X"),
				Instead: "请街道党工委向漏掉的部门查询。书记、副书记不合格而还没有批准的，在「批准」环节不予批准；其他情形由街道党工委在本平台以外处理",
			},
		},
	}
}

// needsNewDisplay reports whether the correction adds a candidate after the names were displayed, and before the members have met.
func needsNewDisplay(p procedure.Progress) bool {
	was, _ := Parse(p.Form) // both forms have been checked
	is, _ := Parse(p.Corrected)
	return len(is.People) > len(was.People) && procedure.OncePosted(NoticeCandidates)(p) && !p.HasPassed(Assembly.Name)
}
