package departure

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file declares the flowchart that pages show when a member leaves the committee during its term.

var flowchart = graph.New(
	graph.Step(Adopt).Then(Change.Name).
		Ends(procedure.Abandon, procedure.Withdrawn, "撤回辞职").
		EndsIf(procedure.Rejected, "继续任职"),
	graph.Step(Verify).Entry().Ends(procedure.Object, procedure.Rejected, "继续任职"),
	graph.Step(Change).Ends(procedure.Object, procedure.Rejected, "继续任职"),
	graph.End(),
)
