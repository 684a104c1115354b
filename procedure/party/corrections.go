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
				Trigger: procedure.Trigger{Facts: []string{"valid", "elected", "confirm", "tied"}, Once: procedure.OncePassed(Assembly.Name)},
				Rework:  &procedure.Rework{Stages: []string{Base.Name, Approval.Name}},
			},
		},
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: []string{"community"}},
				Why:     "办件已经记在这个社区名下", Basis: newBasis("本平台设定：一件换届只属于一个党组织", "D"),
				Instead: "请撤销这件办件（不能撤销的，请运行监控终止），为正确的社区重新发起",
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"departments"}, Once: procedure.OncePassed(Assembly.Name)},
				Why:     "党员大会已经选举", Basis: newBasis(law+"：候选人的资格在选举以前审查", "X"),
				Instead: "对当选人的资格有疑问的，由街道党工委在「批准」环节不予批准",
			},
		},
	}
}
