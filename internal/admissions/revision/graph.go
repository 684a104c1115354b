package revision

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file declares the flowchart that pages show for a revision of the district's list of community tasks.

var flowchart = graph.New(
	graph.Step(Hearing),
	graph.Step(Decision).On(procedure.Return, Hearing.Name).Ends(procedure.Object, procedure.Rejected, "不调整"),
	graph.Step(Publication),
	graph.End(),
)
