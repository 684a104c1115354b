package recall

import (
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file declares the flowchart that pages show for a recall, the vote to remove committee members.

var flowchart = graph.New(
	graph.Step(Check).Ends(procedure.Refuse, procedure.Refused, "不予受理"),
	graph.Step(Defence),

	graph.Step(Call),
	graph.Wait(election.WaitPolling, "等待投票日"),
	graph.Step(Count).With(election.WaitStationPoll),
	graph.Step(Witnesses).
		On(procedure.Object, Count.Name).
		If("投票无效", Again.Name).
		EndsIf(procedure.Rejected, "未通过"),
	graph.Step(Again).Exception().Then(graph.WaitID(election.WaitPolling)),
	graph.Optional(MoveDay, Vacated, Merged),
	graph.Optional(election.IncidentStages()...),

	graph.Step(Change),
	graph.End(),
)
