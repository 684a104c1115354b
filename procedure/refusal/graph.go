package refusal

import (
	"gongzhi/procedure/graph"
)

var flowchart = graph.New(
	graph.Together(graph.Step(OfficeKnows), graph.Step(SupervisionKnows), graph.Step(DepartmentKnows)),
	graph.End(),
)
