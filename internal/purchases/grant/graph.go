package grant

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/purchases/purchase"
)

// This file declares the flowchart that pages show for a call for grant proposals.

var flowchart = graph.New(
	graph.Step(Approval).On(procedure.Supplement, Revision.Name).Ends(procedure.Object, procedure.Rejected, "不开展"),
	graph.Step(Revision).Exception().Then(Approval.Name).Ends(procedure.Abandon, procedure.Rejected, "不开展"),
	graph.Step(Notice),
	graph.Wait("proposals", "申报项目").By("社会组织"),
	graph.Optional(Change),

	graph.Step(Screening).On(procedure.Supplement, Completion.Name).If("", None.Name).If("", Few.Name),
	graph.Step(Completion).Exception().Then(Screening.Name),
	graph.Step(None).Exception().On(procedure.Submit, Notice.Name).
		Ends(procedure.Abandon, procedure.Rejected, "不再征集"),
	graph.Step(Few).Exception().On(procedure.Submit, Notice.Name).
		Ends(procedure.Abandon, procedure.Rejected, "不再征集"),
	graph.Step(Review),
	graph.Step(Selection),
	graph.Step(Decision).On(procedure.Return, Review.Name).Ends(procedure.Object, procedure.Rejected, "均不资助"),

	graph.Wait(NoticeList, "名单公示").In(Objections.Segment),
	graph.Step(Objections).On(purchase.Hold, Review.Name).EndsIf(procedure.Rejected, "均不资助"),
	graph.Step(Result).Only(graph.Facts(func(f Facts) bool { return f.Has(ResultApart) })).Maybe(),

	graph.Wait(procedure.WaitChild, "各项目实施").In(Succession.Segment).By("社会组织").Maybe(),
	graph.Optional(Opening, Succession),

	graph.Step(Summary),
	graph.End(),
)
