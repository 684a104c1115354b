package party

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// corrections returns the rules for correcting a mistyped value in a Party election. The whole election is one
// section, which is a part of the workflow that can run again after a correction.
func corrections() procedure.CorrectionRules {
	stages := procedure.StageNames(Procedure().Stages)
	return procedure.CorrectionRules{
		Informative: []string{"contact"},
		AskedUnits:  map[string]string{"departments": Vetting.Name},
		Names: []string{
			"people", "particulars.name", "unfit", "withdrawn", "deceased", "unseated", "votes.name", "again.name",
			"more.name", "refill.name", "refill_again.name", "secretary", "deputies",
		},
		Sections: [][]string{stages},
		Consequences: []procedure.Consequence{
			{
				Trigger: procedure.Trigger{
					Facts: []string{"departments"},
					Once:  procedure.OnceEntered(Vetting.Name, Approve.Name),
				},
				Rework: &procedure.Rework{Stages: []string{Approve.Name}},
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"people"}, Once: needsNewDisplay},
				Rework:  &procedure.Rework{Notices: []string{NoticeCandidates}},
			},
			{
				Trigger: procedure.Trigger{
					Facts: []string{"valid", "elected", "confirm", "tied", "unfilled"},
					Once:  procedure.OncePassed(Assembly.Name),
				},
				Rework: &procedure.Rework{Stages: []string{Base.Name, Approval.Name}},
			},
			{
				Trigger: procedure.Trigger{
					Facts: []string{"led", "leader_left", "refilled"},
					Once:  procedure.OnceEntered(Approval.Name),
				},
				Rework: &procedure.Rework{Stages: []string{Approval.Name}},
			},
		},
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: []string{procedure.ClerksField}},
				Why:     "经办人已按批复指定",
				Basis:   newBasis("系统默认：经办人的更换单独记录", rules.Default),
				Instead: "请街道在办件页的「经办人」中更换",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"community"}},
				Why:     "本办件已登记在该社区名下",
				Basis:   newBasis("系统默认：每个换届办件仅对应一个党组织", rules.Default),
				Instead: "请选择正确的社区重新发起。本办件尚未办结的，请撤销；无法撤销的，请联系运行监控人员终止",
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"departments"}, Once: procedure.OncePassed(Assembly.Name)},
				Why:     "党员大会已完成选举",
				Basis:   newBasis(law+"：候选人的资格在选举前审查", rules.ExcerptRead),
				Instead: "请街道党工委向遗漏的部门查询。发现人选不合格且尚未批准的，办理「当选人变动」；已批准的，由街道党工委线下处理",
			},
			{
				Trigger: procedure.Trigger{
					Fields: []string{"unfit", "withdrawn", "deceased"},
					Once:   isLeaverUnknownToVoters,
				},
				Why:     "党员大会已按公布的候选人选举",
				Basis:   newBasis(law+"：候选人的资格在选举前审查", rules.ExcerptRead),
				Instead: "当选人不应当选的，请在批准前办理「当选人变动」",
			},
		},
	}
}

// needsNewDisplay reports whether the correction adds a candidate after the names were displayed, and before the
// members have met.
func needsNewDisplay(p procedure.Progress) bool {
	was, _ := Parse(p.Form) // both forms have been checked
	is, _ := Parse(p.Corrected)
	return len(is.People) > len(was.People) && procedure.OncePosted(NoticeCandidates)(p) && !p.HasPassed(Assembly.Name)
}

// isLeaverUnknownToVoters reports whether the members have met, and the correction changes who had dropped out,
// not only a spelling.
func isLeaverUnknownToVoters(p procedure.Progress) bool {
	was, _ := Parse(p.Form) // it is stored
	is, err := Parse(p.Corrected)
	return p.HasPassed(Assembly.Name) &&
		(err != nil || (slices.Equal(was.People, is.People) && !slices.Equal(was.standing(), is.standing())))
}
