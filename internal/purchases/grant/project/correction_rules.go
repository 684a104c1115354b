package project

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
)

// correctionRules returns the rules for correcting a mistyped value in a funded project. Correcting the instalments
// or the dates sends the case back to its first payment.
func (i intake) correctionRules() procedure.CorrectionRules {
	return procedure.CorrectionRules{
		Sections: [][]string{{
			Agreement.Name, First.Name, Midterm.Name, Mending.Name, Second.Name, Opinion.Name, Acceptance.Name,
			Rework.Name,
		}},
		Consequences: []procedure.Consequence{
			{
				Trigger: procedure.Trigger{Facts: []string{"first", "second", "mid", "until"}},
				Rework:  &procedure.Rework{},
				Steps:   "拨款、中期评估和验收按更正后的金额和日期安排，已办环节不再重新办理",
			},
		},
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: []string{"call", "place", "fen"}},
				Why:     "该部分内容取自已公布的资助名单",
				Basis:   grant.PlatformBasis("项目按资助名单立项"),
				Instead: "不应资助的，在「" + Agreement.Title + "」中登记放弃；已签订的，办理「" + Termination.Title +
					"」",
			},
			purchases.FinalAsBooked("checked", "heard", "satisfied", "spent"),
		},
		FindFinals: purchases.FinalOnceRegistered(i, Agreement.Asks...),
		Instead:    "项目已转入结算，请按实际的支出结算",
	}
}
