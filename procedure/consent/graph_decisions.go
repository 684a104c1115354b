package consent

import (
	"gongzhi/procedure"
	"gongzhi/procedure/consent/polling"
	"gongzhi/procedure/graph"
)

// This file draws the steps of the flowchart in which a proposal and a count are judged.

// drawAdvice returns the steps of the Party's advice and of the residents' committee's opinion.
func drawAdvice() graph.Node {
	isAwaited := graph.Facts(func(f Facts) bool { return f.ConsultsCommittee() && f.Has(EveryAdviceIsAwaited) })
	return graph.Sequence(
		graph.Together(
			graph.Step(Advice).Ends(procedure.Object, procedure.Rejected, "不提交表决"),
			graph.Step(CommitteeAdvice).When("业委会组织的", isAwaited)),
		graph.Optional(CommitteeOpinion).Only(graph.Facts(Facts.ConsultsCommittee)))
}

// drawWitnessing returns the witness's step.
func drawWitnessing(earlier procedure.Differences) graph.Node {
	return withRecount(graph.Step(Witnessing), earlier)
}

// drawSettlement returns the step in which the objections to the result are answered.
func drawSettlement(earlier procedure.Differences) graph.Node {
	return withRecount(graph.Step(Settle).By(organiserTitle), earlier).EndsIf(procedure.Rejected, "未通过")
}

// withRecount adds the way back to the count to a step, in a version that has it.
func withRecount(step graph.Node, earlier procedure.Differences) graph.Node {
	if !earlier.Has(polling.WitnessSendsCountBack) {
		return step
	}
	return step.On(Recount, Count.Name).As("重新核对")
}
