package refusal

import (
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// corrections returns the rules for correcting a mistyped value in a refusal. Nobody approves a refusal, so no
// correction needs a confirmation. A unit that is named in place of another is heard from the beginning. Other
// corrections reissue the receipt, and leave the period for objections as it is.
func corrections() procedure.CorrectionRules {
	return procedure.CorrectionRules{
		Clerical:    []string{"remark"},
		Informative: []string{"remark"},
		Finals: []procedure.Final{{
			Trigger: procedure.Trigger{Fields: []string{"department"}, Once: procedure.OnceClosed},
			Why:     "办件已结束，回执无法再送达其他单位",
			Basis:   procedure.Basis{Text: "系统默认：回执须送达布置单位", Tag: rules.Default},
			Instead: "请选择正确的单位后重新提交，回执即时生效",
		}},
	}
}

// draftReceipt returns the text of the receipt, which is all that a refusal issues.
func (f Facts) draftReceipt(procedure.Posted) procedure.Posted {
	return procedure.Posted{Text: f.Receipt}
}
