package small

import (
	"cmp"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
)

// This file declares the flowchart of a small purchase that pages show. Which steps a case has depends on its tier,
// the range of amounts that it falls into.

// ofTier returns the condition that the tier of the amount applied for passes a test.
func ofTier(test func(Tier) bool) procedure.CaseTest {
	return graph.Facts(func(f Facts) bool { return test(cmp.Or(f.Requested, f.Tier)) })
}

// ofOverrun returns the condition that the final sum is above the approved one, and its tier passes a test.
func ofOverrun(test func(Tier) bool) procedure.CaseTest {
	return graph.Facts(func(f Facts) bool { return f.Overrun && test(f.Tier) })
}

func needsReview(t Tier) bool   { return t.Review }
func needsHead(t Tier) bool     { return t.Head }
func needsMeeting(t Tier) bool  { return t.Meeting }
func needsDisplay(t Tier) bool  { return t.Display }
func needsContract(t Tier) bool { return t.Contract }

func approvalStep(s procedure.Stage, needed func(Tier) bool) graph.Node {
	return graph.Step(s).When("按金额分档", ofTier(needed)).On(procedure.Supplement, Revision.Name).
		Ends(procedure.Object, procedure.Rejected, "不批准")
}

func overrunStep(s procedure.Stage, needed func(Tier) bool) graph.Node {
	return graph.Step(s).When("超支的", ofOverrun(needed)).On(procedure.Object, Acceptance.Name)
}

var flowchart = graph.New(
	approvalStep(Review, needsReview),
	approvalStep(Approval, needsHead),
	approvalStep(Meeting, needsMeeting),
	graph.Step(Revision).Exception().Then(Review.Name).Ends(procedure.Abandon, procedure.Withdrawn, "不再购买"),
	graph.Wait(NoticeChoice, "公示").When("按金额分档", ofTier(needsDisplay)).Also("", Acceptance.Name),

	graph.Step(Signing).
		Only(ofTier(needsContract)).
		On(Revise, Revision.Name).
		Ends(procedure.Abandon, procedure.Withdrawn, "不再购买"),
	graph.Step(Performance).Then(graph.Finish).On(Booked, Performance.Name).On(Redo, Signing.Name).
		Ends(Ended, procedure.Revoked, "合同解除"),
	graph.Step(Acceptance).
		Only(ofTier(func(t Tier) bool { return !t.Contract })).
		On(Rework, Acceptance.Name).
		On(Revise, Revision.Name).
		Ends(procedure.Abandon, procedure.Withdrawn, "不再购买"),
	overrunStep(OverrunReview, needsReview),
	overrunStep(OverrunApproval, needsHead),
	overrunStep(OverrunMeeting, needsMeeting),
	graph.Wait(NoticeOverrun, "超支公示").When("超支的", ofOverrun(needsDisplay)),

	graph.Step(Payment).On(Redo, Acceptance.Name),
	graph.End(),
)
