package project

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/purchases/purchase"
)

// This file declares the flowchart that pages show for a project that has won a grant.

var flowchart = graph.New(
	graph.Step(Agreement).Ends(purchase.Declined, procedure.Rejected, "放弃资助"),

	graph.Step(First).Maybe(),
	graph.Wait(Midterm.Name, "前期实施").By("社会组织").Maybe(),
	graph.Step(Midterm).On(procedure.Supplement, Mending.Name).On(procedure.Revoke, Settlement.Name),
	graph.Step(Mending).Exception().Then(Midterm.Name),
	graph.Step(Second).Maybe(),
	graph.Wait(WaitEnd, "后期实施").By("社会组织").Maybe(),
	graph.Optional(Restatement, Termination),

	graph.Step(Opinion),
	graph.Step(Acceptance).If("不合格", Rework.Name),
	graph.Step(Rework).Exception().On(procedure.Submit, Acceptance.Name),

	graph.Step(Settlement),
	graph.Step(Rest).When("尚有应付款的", nil),
	graph.Step(Refund).When("有结余的", nil).If("更正结算", Rest.Name),
	graph.Step(Closing).If("更正结算", Rest.Name),
	graph.End(procedure.Revoked),
)
