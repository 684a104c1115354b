package polls

import (
	"context"
	"fmt"
	"strings"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// loadMatterFacts returns facts for the summary on a case's page: the result of a vote that is counted, or the
// turnout of one that is open, and the number of objections that await an answer.
func (h *Handlers) loadMatterFacts(ctx context.Context, kase record.Case) ([]procedure.MatterFact, error) {
	m, err := h.loadPoll(ctx, kase.Number)
	if procedure.AsError(err) != nil { // the workflow has not created the poll yet
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	facts, err := h.describeStanding(ctx, m)
	if err != nil || m.poll.State == ballot.Final || m.poll.State == ballot.Void {
		return facts, err
	}

	objections, err := h.Store.Objections(ctx, kase.Number, "")
	if open := slicex.Count(objections, func(o ballot.Objection) bool { return o.Answered == nil }); open > 0 {
		facts = append(facts, procedure.MatterFact{Title: "异议", Text: fmt.Sprintf("%d 件待答复", open)})
	}
	return facts, err
}

// describeStanding returns the result of a vote that is counted, or the turnout of one that is open.
func (h *Handlers) describeStanding(ctx context.Context, m loadedPoll) ([]procedure.MatterFact, error) {
	if result := m.poll.PublicResult(); result != nil {
		outcome, err := h.loadOutcome(ctx, m.poll)
		return []procedure.MatterFact{{Title: "计票结果", Text: summarizeResult(*result, outcome)}}, err
	}
	if m.poll.State != ballot.Open || m.poll.Platform != "" {
		return nil, nil
	}

	totals, err := h.Store.Totals(ctx, m.poll.Number)
	if err != nil {
		return nil, err
	}
	var turnout Turnout
	turnout.fill(m.poll, totals)
	cast := fmt.Sprintf("%s/%s %s",
		rules.Thousands(turnout.Cast.Heads), rules.Thousands(turnout.All.Heads), headUnit(m.poll.Options.Counting))
	return []procedure.MatterFact{{Title: "已投票", Text: cast}}, nil
}

// summarizeResult returns the outcome of a vote with the head counts that decide it, for example 通过，参与 59/72
// 人，同意 45/59 人 (passed, 59 of 72 took part, 45 of 59 agreed).
// A share of the floor area is named only if it was missed.
func summarizeResult(r ballot.Result, outcome ballot.PollOutcome) string {
	if outcome.Code == ballot.OutcomeCounting || outcome.Code == ballot.OutcomeVoid {
		return outcome.Label
	}

	parts := []string{outcome.Conclusion(r)}
	for _, t := range r.Verdict.Tests {
		switch {
		case !t.Decides:
		case t.Measure == rules.Heads:
			parts = record.AppendOnce(parts, t.Fraction(r.Totals.Counting))
		case !t.Met && t.Quorum():
			parts = append(parts, "参与的面积未达到规定比例")
		case !t.Met:
			parts = append(parts, "同意的面积未达到规定比例")
		}
	}
	return strings.Join(parts, "，")
}
