package election

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/graph"
	"gongzhi/rules"
)

// This file declares the flowchart of an election that pages show. It does not control the workflow.

var (
	chosenByAssembly = graph.Facts(func(f Facts) bool { return f.Chooser == Assembly })
	withProxies      = graph.Facts(func(f Facts) bool { return f.Mode != rules.ResidentReps })
)

func meetsResidents(f procedure.Filing) bool { return HasCandidatesMeeting(f.Figures) }

func followsPartyElection(f procedure.Filing) bool {
	return f.Parent != nil && f.Parent.After != "" && f.Figures[OrderFigure] == OrderWaits
}

// declaredIn returns the stage of that name in p, which may be an earlier version of the procedure.
func declaredIn(p procedure.Procedure, stage procedure.Stage) procedure.Stage {
	declared, _ := p.Stage(stage.Name)
	return declared
}

// newFlowchart draws the version of the election that p declares.
func newFlowchart(p procedure.Procedure) *procedure.Graph {
	g := graph.New(
		graph.Together(graph.Step(Audit), graph.Step(MeetingNotice).When("由居民会议推选时", chosenByAssembly)),
		graph.Step(Committee).Entry(),
		graph.Step(Method),
		graph.Optional(ChangeOrganisers),
		drawVoteAndHandover(p),
		graph.End(),
	)
	graph.Remove(g, IsFormerStep(p))
	return g
}

// drawVoteAndHandover returns the steps from the registration of voters to the end of a regular election. The new
// committee takes over, and has the leaders of the residents' groups chosen, while the street reviews the result.
func drawVoteAndHandover(p procedure.Procedure) graph.Node {
	if p.Differences.Has(HandoverAfterReview) {
		return stepsWithLateHandover(p)
	}

	writeIns := drawWriteIns()
	if waitsForChair(p.Differences) {
		writeIns = followedByAppointment(writeIns)
	}

	review := graph.Together(drawReview(), graph.Step(Handover), graph.Step(Leaders))
	return drawVote(p, nil, writeIns, review)
}

// SharedSteps returns the steps from the registration of voters to the street's review, without a handover, as a
// by-election has them. p is the version of the election to draw. hasRoll reports whether a case makes a roll of its
// own; nil means that all do.
func SharedSteps(p procedure.Procedure, hasRoll procedure.CaseTest) graph.Node {
	return drawVote(p, hasRoll, drawWriteIns(), drawReview())
}

// drawWriteIns returns the step that checks the winners who were not on the ballot paper.
func drawWriteIns() graph.Node {
	return graph.Step(WriteInVetting).When("另选人当选时", nil).If("名额未选满", Arrange.Name)
}

// drawReview returns the street's review of the result.
func drawReview() graph.Node {
	return graph.Step(Review).On(procedure.Object, Bar.Name).On(Recount, Count.Name)
}

// drawRoll returns the registration of voters and the publication of their list.
func drawRoll(hasRoll procedure.CaseTest) (registration, roll graph.Node) {
	registration = graph.Wait(WaitRegistration, "选民登记").In(Roll.Segment)
	roll = graph.Step(Roll).Entry()
	if hasRoll == nil {
		return registration, roll
	}
	return registration.When("另行编制名单时", hasRoll), roll.When("另行编制名单时", hasRoll)
}

// drawObjections returns the step that answers objections to the list of voters.
func drawObjections(p procedure.Procedure) graph.Node {
	if p.Differences.Has(ObjectionsByTask) {
		return objectionsByTask()
	}
	return graph.Step(Objections).Maybe().When("有申诉或更正时", nil)
}

// drawArrangements returns the steps that publish the polling places and the proxies.
func drawArrangements(p procedure.Procedure) (place, proxies graph.Node) {
	if p.Differences.Has(ArrangementsByTask) {
		return arrangementsByTask()
	}
	return graph.Step(Place).When("有变更或改期时", nil), graph.Step(Proxies).When("有新增委托时", withProxies)
}

// drawVote returns the steps from the registration of voters to the count, followed by writeIns and review. A repeated
// election may begin at several of them.
func drawVote(p procedure.Procedure, hasRoll procedure.CaseTest, writeIns, review graph.Node) graph.Node {
	registration, roll := drawRoll(hasRoll)
	place, proxies := drawArrangements(p)
	partyElection := graph.WaitID(procedure.WaitChild)

	return graph.Sequence(
		registration,
		roll.Also("", partyElection),
		graph.Wait(WaitObjections, "申诉期").With(WaitRollAnswers).By("选民").Only(hasRoll),
		drawObjections(p).Then(Final.Name),

		graph.Wait(procedure.WaitChild, "等待党组织换届").In(Nomination.Segment).
			When("党组织先行换届时", followsPartyElection),
		graph.Step(Nomination).Entry(),
		graph.Step(Vetting).On(Replace, partyElection).If("人数不足", partyElection),
		graph.Step(Nominees).Maybe(),
		graph.Step(Preselection).When("被提名人过多时", nil),
		graph.Step(declaredIn(p, Final)).Entry().On(Nominate, Preselection.Name).As("补充提名"),
		graph.Optional(LateVetting, Renomination, Revetting),

		graph.Together(place, graph.Step(Meeting).When("本地规定须召开时", meetsResidents)),
		proxies,
		graph.Wait(WaitPolling, "等待投票日").If("无法如期举行", NewDay.Name),
		graph.Step(Count).With(WaitStationPoll),
		graph.Step(Witnessing).
			On(procedure.Object, Count.Name).
			If("投票人数不足", NewDay.Name).
			If("名额未选满", Arrange.Name),
		graph.Step(NewDay).Exception().Then(Place.Name).If("选民名单须重新核实", Roll.Name).For(hasRoll),
		graph.Step(Arrange).Exception().Then(graph.WaitID(WaitNextBallot)).On(Nominate, Arrange.Name).As(""),
		graph.Wait(WaitNextBallot, "等待再次投票").Exception().Then(Count.Name).If("无法如期举行", Arrange.Name),
		graph.Optional(declaredIn(p, StandDown), MoveDay, MoveNext, EarlyLeave, LateLeave, Disqualify, CorrectRoll,
			AddMobileVoters),
		graph.Optional(MoreNominees, ChangePlace, MoreProxies, LateMeeting),
		graph.Optional(IncidentStages()...),
		graph.Optional(Merged),

		writeIns,
		review,
		graph.Step(Bar).Exception().Then(WriteInVetting.Name).If("名额未选满", Arrange.Name),
	)
}
