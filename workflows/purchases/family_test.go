package purchases

import (
	"slices"
	"testing"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
	"gongzhi/procedure/purchase/grant/project"
	"gongzhi/procedure/purchase/remedy"
	"gongzhi/procedure/purchase/small"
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
	return slices.Concat(purchaseScripts(), smallScripts(), lotScripts(), grantScripts())
}

func variants(main []wt.Script) []wt.Script {
	all := version2Scripts(main)
	set := wt.NewScriptSet(slices.Concat(main, all))
	all = slices.Concat(all, sectionScripts(set), pendingScripts(set), timeScripts(set), version3Scripts(set))
	all = append(all, afterwardsScripts(set)...)
	all = append(all, paperFileScripts(set)...)
	all = append(all, grantVersion5Scripts(set)...)
	all = append(all, paperScripts(set)...)
	corrected := wt.NewScriptSet(all).Get("purchase-v2-back-to-funding")
	return append(all,
		lateScoringScript(set),
		cancelledScript(set),
		set.Get("purchase-v2").ContinuedFrom("2026-10-23 10:00"),
		corrected.ContinuedFrom("2026-09-02 10:00")) // while its correction is pending
}
