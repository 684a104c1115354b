package consent

import (
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/internal/procedure/voting"
)

// This file declares the flowchart that pages show for a vote on a renovation.

var (
	byResidents    = graph.Facts(Facts.IsResidentsVote)
	votedHere      = graph.Facts(func(f Facts) bool { return f.Platform == "" })
	votedElsewhere = graph.Facts(func(f Facts) bool { return f.Platform != "" })
	withConditions = graph.Facts(func(f Facts) bool { return len(f.Rule.Conditions) > 0 })
	withMeeting    = graph.Facts(func(f Facts) bool { return f.Meeting })
	withWorks      = graph.Facts(func(f Facts) bool { return !f.VoteOnly })
	withAppraisal  = graph.Facts(func(f Facts) bool { return !f.VoteOnly && f.IsResidentsVote() })
)

// organiserTitle names the post of the stages that the owners' committee or the residents' committee holds.
const organiserTitle = "组织者"

// drawFlowchart returns the flowchart of the version with the given differences.
func drawFlowchart(earlier procedure.Differences) *procedure.Graph {
	return graph.New(
		drawAdvice(),
		graph.Step(Deliberation).When("居民表决的", byResidents).Ends(procedure.Object, procedure.Rejected, "不提交表决"),

		drawDisplays(earlier),

		graph.Wait(voting.VotingClock, "投票").In(Count.Segment).By("表决人").When("在本系统表决的", votedHere),
		graph.Step(Certify).By(organiserTitle).When("在其他平台表决的", votedElsewhere),
		graph.Step(Count).By(organiserTitle),
		withRecount(graph.Step(Witnessing), earlier),
		graph.Step(SecondEntry).WhenNeeded().Only(votedHere),

		graph.Wait("opinions", "异议期").In(Settle.Segment),
		withRecount(graph.Step(Settle).By(organiserTitle), earlier).EndsIf(procedure.Rejected, "未通过"),
		graph.Step(Ruling).When("异议成立的", nil).
			Ends(Annul, VoidState, "表决无效").
			EndsIf(procedure.Rejected, "未通过"),
		graph.Step(Conditions).In(Settle.Segment).
			When("规则另有条件的", withConditions).
			Ends(procedure.Object, procedure.Rejected, "未通过"),
		graph.Step(Meeting).When("涉及全体居民的", withMeeting).Ends(procedure.Object, procedure.Rejected, "未通过"),
		drawResultDisplay(earlier),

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
}

// drawDisplays returns the steps of the roll and the notice, which lead to the voting.
func drawDisplays(earlier procedure.Differences) graph.Node {
	roll := graph.Step(Roll).By(organiserTitle)
	shown := graph.Wait("roll", "清册公示")
	objections := graph.Step(RollObjections).By(organiserTitle).On(Renew, graph.WaitID("roll"))
	scheme := graph.Step(Scheme).By(organiserTitle)
	notice := graph.Wait("notice", "表决公告")
	if earlier.Has(polls.NoticeFollowsRoll) {
		return graph.Sequence(roll, shown, objections.In(Roll.Segment), scheme, notice)
	}

	return graph.Sequence(
		roll.Also("同时", Scheme.Name),
		shown.Then(RollObjections.Name),
		scheme,
		notice.Then(graph.WaitID(voting.VotingClock)),
		objections,
	)
}

// drawResultDisplay returns the wait for the end of the result's display, in a version that has it.
func drawResultDisplay(earlier procedure.Differences) graph.Node {
	if !earlier.Has(polls.PermitAwaitsDisplay) {
		return graph.Background()
	}
	return graph.Wait("display", "居务公开").When("居民表决的", byResidents)
}

// drawAdvice returns the steps of the Party's advice and of the residents' committee's opinion.
func drawAdvice() graph.Node {
	isAwaited := graph.Facts(func(f Facts) bool { return f.ConsultsCommittee() && f.Has(EveryAdviceIsAwaited) })
	return graph.Sequence(
		graph.Together(
			graph.Step(Advice).Ends(procedure.Object, procedure.Rejected, "不提交表决"),
			graph.Step(CommitteeAdvice).When("业委会组织的", isAwaited)),
		graph.Optional(CommitteeOpinion).Only(graph.Facts(Facts.ConsultsCommittee)))
}

// withRecount adds the way back to the count to a step, in a version that has it.
func withRecount(step graph.Node, earlier procedure.Differences) graph.Node {
	if !earlier.Has(polls.WitnessSendsCountBack) {
		return step
	}
	return step.On(Recount, Count.Name).As("重新核对")
}
