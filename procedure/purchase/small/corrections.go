package small

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/purchasing"
)

// correctionRules returns what follows when a value of a small purchase is corrected. If the tier changes, the approvals that are
// new are asked for, and the others stand.
func (i intake) correctionRules() procedure.CorrectionRules {
	var stages []string
	for _, s := range Procedure().Stages {
		if s.Name != Revision.Name {
			stages = append(stages, s.Name)
		}
	}
	isSubmitted := func(p procedure.Progress) bool { return !p.IsStageOpen(Revision.Name) }
	const reviewed = "同事审核过这些内容" // a colleague holds the corrector's own post, whose answers need no confirmation otherwise
	return procedure.CorrectionRules{
		Clerical: []string{"voucher"},
		Sections: [][]string{stages},
		Consequences: []procedure.Consequence{
			{Trigger: procedure.Trigger{Facts: []string{"requested", "overrun_tier"}, Once: isSubmitted}, Rework: &procedure.Rework{}},
			{Trigger: procedure.Trigger{Fields: Procedure().Writable(""), Once: procedure.OncePassed(Review.Name)}, Confirmer: buyer, Why: reviewed},
			{Trigger: procedure.Trigger{Fields: Acceptance.Asks, Once: procedure.OncePassed(OverrunReview.Name)}, Confirmer: buyer, Why: reviewed},
		},
		FindFinals: purchasing.FinalOnceRegistered(i, "title", "item", "communities", "supplier", "amount", "budget_line", "signed_on", "from", "until"),
		Instead:    "请在「" + Revision.Title + "」里填写正确的内容",
	}
}

// draftNotice returns the part of a published notice that quotes the facts.
func (f Facts) draftNotice(n procedure.Posted) procedure.Posted {
	if n.What == NoticeChoice || n.What == NoticeOverrun {
		return f.DisplayNotice(n.What, n.Until)
	}
	return f.TerminationNotice()
}
