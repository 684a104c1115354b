package admission

import (
	"gongzhi/procedure"
	"gongzhi/procedure/graph"
)

var flowchart = graph.New(
	graph.Step(FormalReview).On(procedure.Supplement, Supplement.Name).Ends(procedure.Refuse, procedure.Refused, "不予受理"),
	graph.Step(Supplement).Exception().Then(FormalReview.Name).Ends(procedure.Abandon, procedure.Withdrawn, "放弃补正"),
	graph.Together(graph.Step(StreetHearing), graph.Step(CommunityHearing)),
	graph.Step(JointReview).On(procedure.Return, FormalReview.Name),
	graph.Step(Decision).On(procedure.Return, FormalReview.Name).Ends(procedure.Object, procedure.Rejected, "不予准入"),
	graph.Step(Publication),
	graph.Step(Funding),
	graph.Step(Handover).On(procedure.Missing, Funding.Name).As("经费未到"),
	graph.Wait("start", "等待开始").In(Progress.Segment).Maybe(),
	graph.Together(graph.Wait("execution", "执行期"), graph.Step(Progress)),
	graph.End(procedure.Revoked),
	graph.Optional(Inquiry),
)
