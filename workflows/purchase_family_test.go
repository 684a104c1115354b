package workflows

import (
	"slices"
	"testing"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/procedure/purchase/grant"
	"gongzhi/procedure/purchase/grant/project"
	"gongzhi/procedure/purchase/remedy"
	"gongzhi/procedure/purchase/small"
)

var purchaseFamily = &family{
	Workflows: purchaseCatalog(),
	Procedures: map[procedure.Kind]builtIn{
		purchase.Kind:      {Declare: purchase.Procedure, Intake: purchase.Intake(nil)},
		purchase.Inquiry:   {Declare: remedy.Inquiries, Intake: remedy.InquiryIntake(nil)},
		purchase.Challenge: {Declare: remedy.Challenges, Intake: remedy.ChallengeIntake(nil)},
		purchase.Complaint: {Declare: remedy.Complaints, Intake: remedy.ComplaintIntake(nil)},
		small.Kind:         {Declare: small.Procedure, Intake: small.Intake(nil)},
		grant.Kind:         {Declare: grant.Procedure, Intake: grant.Intake(nil)},
		grant.Project:      {Declare: project.Procedure, Intake: project.Intake(nil)},
	},
	Scripts:          purchaseMainScripts,
	Variants:         purchaseVariants,
	ServerAmendments: []string{purchase.Count.Name},
}

func TestPurchaseScripts(t *testing.T) {
	t.Parallel()
	purchaseFamily.check(t)
}

func purchaseMainScripts() []script {
	return slices.Concat(purchaseScripts(), smallScripts(), lotScripts(), grantScripts())
}

func purchaseVariants(main []script) []script {
	all := purchaseVersion2Scripts(main)
	set := newScriptSet(slices.Concat(main, all))
	all = slices.Concat(all, purchaseSectionScripts(set), pendingScripts(set), timeScripts(set))
	corrected := newScriptSet(all).get("purchase-v2-back-to-funding")
	return append(all,
		lateScoringScript(set),
		cancelledScript(set),
		set.get("purchase-v2").continuedFrom("2026-10-23 10:00"),
		corrected.continuedFrom("2026-09-02 10:00")) // while its correction is pending
}
