package party

import (
	"gongzhi/procedure"
	"gongzhi/procedure/graph"
)

var flowchart = graph.New(
	graph.Step(Request).When("街道部署的", nil),
	graph.Step(Reply).Ends(procedure.Object, procedure.Rejected, "暂不换届"),

	graph.Step(Recommend),
	graph.Step(Vetting).Maybe().On(procedure.Object, Recommend.Name),
	graph.Step(Approve).On(procedure.Object, Recommend.Name),
	graph.Wait(NoticeCandidates, "人选公示"),

	graph.Step(Assembly).If("须认定", Base.Name),
	graph.Step(Base).Exception().If("票数相同", Runoff.Name).If("无人当选", Assembly.Name),
	graph.Step(Runoff).Exception(),
	graph.Step(Session),
	graph.Optional(MoveDay),

	graph.Step(Approval).On(procedure.Object, Session.Name),
	graph.Step(Handover),
	graph.End(),
)
