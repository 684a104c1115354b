package departure

import (
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
)

// corrections returns the rules for correcting a mistyped value in a departure. All its stages form one section,
// which is a part of the workflow that can run again after a correction.
func corrections() procedure.CorrectionRules {
	verifying := func(p procedure.Progress) bool { return p.IsStageOpen(Change.Name) }
	return procedure.CorrectionRules{
		Sections: [][]string{{Adopt.Name, Verify.Name, Change.Name}},
		Consequences: []procedure.Consequence{
			committee.WarnOfCorrectedCount(),
			{
				Trigger: procedure.Trigger{
					Facts: []string{"cause", "body", "eligible", "present", "yes"},
					Once:  changesPath,
				},
				Rework: &procedure.Rework{},
				Steps: "辞职的须「" + Adopt.Title + "」，其他情形由街道「" + Verify.Title +
					"」；到会人数不足的重新召开会议，未通过的继续任职",
			},
			{
				Trigger: procedure.Trigger{Facts: []string{"doubt"}, Once: verifying},
				Rework:  &procedure.Rework{},
				Steps:   "街道按更正后的人数办理「" + Change.Title + "」",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"day", "held"}, Once: procedure.OnceClosed},
				Warning: "已发起补选的，补选办件的「出缺日期」不会同步更正，请在该办件中核对。",
			},
		},
		Finals: []procedure.Final{{
			Trigger: procedure.Trigger{Fields: []string{"community"}},
			Why:     "本办件已登记在该社区名下",
			Basis:   election.PlatformBasis("每个职务终止办件仅对应一个社区"),
			Instead: election.WrongCase,
		}},
	}
}

// changesPath reports whether the correction changes who decides, or what the meeting has decided.
func changesPath(p procedure.Progress) bool {
	path := func(raw []byte) [3]bool {
		f, _ := Parse(raw) // both forms have been checked
		return [3]bool{f.Cause == Resignation, f.Valid(), f.Adopted()}
	}
	return path(p.Form) != path(p.Corrected)
}
