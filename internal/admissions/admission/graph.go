package admission

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file declares the flowchart that pages show for an application to give work to communities.

// isUrgent is true for emergency work, which the department must pay for even if it is not admitted.
var isUrgent = graph.Facts(func(f Facts) bool { return f.Urgent })

var isPaid = graph.Facts(func(f Facts) bool { return !f.SkipsPayment() })

var hasMoney = graph.Facts(func(f Facts) bool { return !f.NoMoney })

var hasReports = graph.Facts(func(f Facts) bool { return f.Reports != NoReports })

// hearingStep declares a hearing, with the edges of one that follows a decision which has added a community.
func hearingStep(hearing procedure.Stage) graph.Node {
	return graph.Step(hearing).
		Also("新增的社区无异议", Publication.Name).After(Decision, procedure.AgreeIf).
		Also("新增的社区不同意", Decision.Name).After(Decision, procedure.AgreeIf)
}

var flowchart = graph.New(
	graph.Step(FormalReview).
		On(procedure.Supplement, Supplement.Name).
		Ends(procedure.Refuse, procedure.Refused, "不予受理").
		On(procedure.Refuse, Funding.Name).
		As("紧急先行").
		For(isUrgent),
	graph.Step(Supplement).Exception().Then(FormalReview.Name).Ends(procedure.Abandon, procedure.Withdrawn, "放弃补正").
		On(procedure.Abandon, Funding.Name).As("紧急先行").For(isUrgent),
	graph.Together(hearingStep(StreetHearing), hearingStep(CommunityHearing)),
	graph.Step(JointReview).On(procedure.Return, FormalReview.Name),
	graph.Step(Decision).On(procedure.Return, FormalReview.Name).Ends(procedure.Object, procedure.Rejected, "不予准入").
		On(procedure.Object, Funding.Name).As("紧急先行").For(isUrgent).
		Also("新增社区", CommunityHearing.Name).After(Decision, procedure.AgreeIf),
	graph.Step(Publication),
	graph.Step(Funding).TitledUnless(hasMoney, fundingWithoutMoney).When("有经费的", isPaid),
	graph.Step(Handover).TitledUnless(hasMoney, handoverWithoutMoney).
		On(procedure.Received, graph.WaitID("start")).As("").After(Publication, procedure.Publish).
		On(procedure.Missing, Funding.Name).As("经费未到").For(isPaid).
		EndsIf(procedure.Refused, "不予受理").For(isUrgent).After(FormalReview, procedure.Refuse).
		EndsIf(procedure.Withdrawn, "放弃补正").For(isUrgent).After(Supplement, procedure.Abandon).
		EndsIf(procedure.Rejected, "不予准入").For(isUrgent).After(Decision, procedure.Object),
	graph.Wait("start", "等待开始").In(Progress.Segment).Maybe(),
	graph.Together(graph.Wait("execution", "执行期"), graph.Step(Progress).With(AwaitingReports().What).Only(hasReports)),
	graph.End(procedure.Revoked),
	graph.Optional(Inquiry),
)
