package byelection

import (
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/graph"
)

var flowchart = graph.New(
	graph.Step(Scheme),
	election.SharedSteps(election.Procedure(), func(f procedure.Filing) bool { return election.HasOwnRoll(f.Figures) }),
	graph.End(),
)
