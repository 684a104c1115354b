package remedy

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file declares the flowcharts that pages show for a supplier's inquiry, challenge and complaint.

var inquiryFlowchart = graph.New(graph.Step(Reply), graph.End())

var challengeFlowchart = graph.New(
	graph.Step(Receipt).When("网上提出的", nil),
	graph.Step(Answer).Ends(procedure.Object, procedure.Rejected, "不成立").
		Ends(procedure.Abandon, procedure.Withdrawn, "撤回质疑"),
	graph.Step(Dismissal).Exception().Entry().Ends(procedure.Refuse, procedure.Refused, "不予受理"),
	graph.End(),
)

var complaintFlowchart = graph.New(
	graph.Step(Admission).
		On(procedure.Supplement, Correction.Name).
		On(procedure.Refuse, Refusal.Name).
		On(Elsewhere, Refusal.Name),
	graph.Step(Correction).Exception().Then(Admission.Name).On(procedure.Abandon, Refusal.Name),
	graph.Step(Refusal).Exception().Ends(procedure.Submit, procedure.Refused, "不予受理"),
	graph.Step(Copies),
	graph.Step(Defence).Maybe(), // the decision does not wait for it if its period was over on paper
	graph.Step(Decision).Ends(procedure.Object, procedure.Rejected, "不成立").
		Ends(procedure.Abandon, procedure.Withdrawn, "撤回投诉"),
	graph.End(),
)
