package polls

import (
	"context"
	"slices"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file has the parts of the witness and the clerk in the objections to a vote's result.

// loadToObject loads a poll for a caller who registers an objection about "roll" or "result". The witnesses may
// register one to the result, so that it does not depend on the organiser whose count it questions.
func (h *Handlers) loadToObject(ctx context.Context, number, about string) (loadedPoll, error) {
	if about == "result" {
		return h.loadForBallotEntry(ctx, number)
	}
	return h.loadForClericalWork(ctx, number)
}

// checkMayAnswer refuses a clerk's answer to an objection to the result. To uphold or dismiss one is a decision, and
// the objection may be about her own work.
func (h *Handlers) checkMayAnswer(ctx context.Context, m loadedPoll, id string) error {
	if m.isOrganiser {
		return nil
	}

	toResult, err := h.Store.Objections(ctx, m.poll.Number, "result")
	if slices.ContainsFunc(toResult, func(o ballot.Objection) bool { return o.ID == id }) {
		return procedure.Errorf(procedure.Forbidden, "clerk.decision", "对结果的异议须由组织者答复，经办人仅可登记。")
	}
	return err
}

// readObjections returns a poll's stored objections. The witness's disagreement gets the reason of her answer.
func (h *Handlers) readObjections(ctx context.Context, number, about string) ([]ballot.Objection, error) {
	list, err := h.Store.Objections(ctx, number, about)
	i := slices.IndexFunc(list, ballot.Objection.IsDispute)
	if err != nil || i < 0 {
		return list, err
	}

	tasks, err := h.Reader.CaseTasks(ctx, number)
	list[i].Text += slicex.First(tasks, func(t record.Task) bool { return t.Answer == polls.Dispute }).Opinion
	return list, err
}
