package purchases

import (
	"slices"
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/grant/project"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/remedy"
	"gongzhi/internal/purchases/small"
	wt "gongzhi/workflows/workflowtest"
)

var family = &wt.Family{
	Workflows: Catalog(),
	Procedures: map[procedure.Kind]wt.BuiltIn{
		purchase.Kind:      {Declare: purchase.Procedure, Intake: purchase.Intake(nil)},
		purchase.Inquiry:   {Declare: remedy.Inquiries, Intake: remedy.InquiryIntake(nil)},
		purchase.Challenge: {Declare: remedy.Challenges, Intake: remedy.ChallengeIntake(nil)},
		purchase.Complaint: {Declare: remedy.Complaints, Intake: remedy.ComplaintIntake(nil)},
		small.Kind:         {Declare: small.Procedure, Intake: small.Intake(nil)},
		grant.Kind:         {Declare: grant.Procedure, Intake: grant.Intake(nil)},
		grant.Project:      {Declare: project.Procedure, Intake: project.Intake(nil)},
	},
	Scripts:          mainScripts,
	Variants:         variants,
	ServerAmendments: []string{purchase.Count.Name},
}

func TestScripts(t *testing.T) {
	t.Parallel()
	family.Check(t)
}

func mainScripts() []wt.Script {
	today := slices.Concat(purchaseScripts(), smallScripts(), lotScripts(), grantScripts())
	return slices.Concat(today, firstVersionScripts(wt.NewScriptSet(today)))
}

func variants(main []wt.Script) []wt.Script {
	set := wt.NewScriptSet(main)
	all := slices.Concat(
		purchaseBranches(set), smallContractBranches(set), withdrawalScripts(set), signingScripts(set),
		sectionScripts(set), pendingScripts(set), timeScripts(set),
		afterwardsScripts(set), paperFileScripts(set), paperScripts(set),
	)

	set = wt.NewScriptSet(slices.Concat(main, all))
	all = append(all,
		cancelledScript(set),
		set.Get("purchase").ContinuedFrom("2026-10-23 10:00"),
		set.Get("purchase-back-to-funding").ContinuedFrom("2026-09-02 10:00")) // while its correction is pending
	return append(all, formerVariants(set)...)
}
