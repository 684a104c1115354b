package consent

import (
	"gongzhi/procedure"
	"gongzhi/procedure/graph"
)

// This file declares the flowchart that pages show for a vote on a renovation.

var (
	byResidents = graph.Facts(Facts.IsResidentsVote)
	byOwners    = graph.Facts(func(f Facts) bool {
		return f.Organiser == procedure.OwnersCommittee && !f.IsResidentsVote()
	})
	votedHere      = graph.Facts(func(f Facts) bool { return f.Platform == "" })
	votedElsewhere = graph.Facts(func(f Facts) bool { return f.Platform != "" })
	withConditions = graph.Facts(func(f Facts) bool { return len(f.Rule.Conditions) > 0 })
	withMeeting    = graph.Facts(func(f Facts) bool { return f.Meeting })
	withWorks      = graph.Facts(func(f Facts) bool { return !f.VoteOnly })
	withAppraisal  = graph.Facts(func(f Facts) bool { return !f.VoteOnly && f.IsResidentsVote() })
)

// organiserTitle names the post of the stages that the owners' committee or the residents' committee holds.
const organiserTitle = "组织者"

var flowchart = graph.New(
	graph.Together(
		graph.Step(Advice).Ends(procedure.Object, procedure.Rejected, "不提交表决"),
		graph.Step(CommitteeAdvice).When("业委会组织的", byOwners)),
	graph.Step(Deliberation).When("居民表决的", byResidents).Ends(procedure.Object, procedure.Rejected, "不提交表决"),

	graph.Step(Roll).By(organiserTitle),
	graph.Wait("roll", "清册公示"),
	graph.Step(RollObjections).By(organiserTitle).On(Renew, graph.WaitID("roll")),

	graph.Step(Scheme).By(organiserTitle),
	graph.Wait("notice", "表决公告"),

	graph.Wait(procedure.VotingClock, "投票").In(Count.Segment).By("业主、居民").When("在本系统表决的", votedHere),
	graph.Step(Certify).By(organiserTitle).When("在其他平台表决的", votedElsewhere),
	graph.Step(Count).By(organiserTitle),
	graph.Step(Witnessing).On(Recount, Count.Name).As("重新核对"),
	graph.Step(SecondEntry).WhenNeeded().Only(votedHere),

	graph.Wait("opinions", "异议期").In(Settle.Segment),
	graph.Step(Settle).By(organiserTitle).On(Recount, Count.Name).As("重新核对").EndsIf(procedure.Rejected, "未通过"),
	graph.Step(Ruling).When("异议成立的", nil).
		Ends(Annul, VoidState, "表决无效").
		EndsIf(procedure.Rejected, "未通过"),
	graph.Step(Conditions).In(Settle.Segment).
		When("规则另有条件的", withConditions).
		Ends(procedure.Object, procedure.Rejected, "未通过"),
	graph.Step(Meeting).When("涉及全体居民的", withMeeting).Ends(procedure.Object, procedure.Rejected, "未通过"),
	graph.Wait("display", "居务公开").When("居民表决的", byResidents),

	graph.Step(Permit).By(organiserTitle).
		When("有工程的", withWorks).
		Ends(procedure.Abandon, procedure.Withdrawn, "不再实施"),
	graph.Step(Works).By(organiserTitle).When("有工程的", withWorks).On(Disclose, Works.Name).As("").
		Ends(procedure.Abandon, procedure.Withdrawn, "不再实施"),
	graph.Step(Accounts).By(organiserTitle).When("有工程的", withWorks),
	graph.Step(Appraisal).When("经居民表决且有工程的", withAppraisal).On(procedure.Dissatisfied, Rectify.Name),
	graph.Step(Rectify).Exception(),
	graph.End(),
)
