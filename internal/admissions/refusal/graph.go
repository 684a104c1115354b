package refusal

import "gongzhi/internal/procedure/graph"

// This file declares the flowchart that pages show for a community's refusal of work.

var flowchart = graph.New(
	graph.Together(
		acknowledgement(OfficeKnows),
		acknowledgement(SupervisionKnows),
		acknowledgement(DepartmentKnows).By(assignerTitle),
	),
	graph.Step(Response).By(assignerTitle).On(Dispute, Ruling.Name).Maybe(),
	graph.Step(Ruling).Exception().Then(graph.Finish),
	graph.End(),
)
