package api

import (
	"context"
	"slices"

	"gongzhi/features/polls/ballot"
	"gongzhi/internal/record"
	"gongzhi/procedure/consent/polling"
	"gongzhi/procedure/slicex"
)

// This file has the witness's part in the objections to a vote's result.

// loadToObject loads a poll for a caller who registers an objection about "roll" or "result". The witnesses may
// register one to the result, so that it does not depend on the organiser whose count it questions.
func (h *Handlers) loadToObject(ctx context.Context, number, about string) (loadedPoll, error) {
	if about == "result" {
		return h.loadForBallotEntry(ctx, number)
	}
	return h.loadAsOrganiser(ctx, number)
}

// takesResultObjections reports whether an objection to a poll's result can be registered now.
func takesResultObjections(p ballot.Poll) bool {
	isRollOpen := !p.Frozen && p.State == ballot.Preparing
	return !isRollOpen && p.State != ballot.Final && p.State != ballot.Void
}

// awaitsRulingOnDispute reports whether the witness disagrees with a count on which the street has yet to rule.
func (h *Handlers) awaitsRulingOnDispute(ctx context.Context, number string, state ballot.PollState) (bool, error) {
	if state != ballot.Counted {
		return false, nil
	}
	list, err := h.Store.Objections(ctx, number, "result")
	return slices.ContainsFunc(list, isDispute), err
}

func isDispute(o ballot.Objection) bool { return o.ID == ballot.DisputeID }

// readObjections returns a poll's stored objections. The witness's disagreement gets the reason of her answer.
func (h *Handlers) readObjections(ctx context.Context, number, about string) ([]ballot.Objection, error) {
	list, err := h.Store.Objections(ctx, number, about)
	i := slices.IndexFunc(list, isDispute)
	if err != nil || i < 0 {
		return list, err
	}

	tasks, err := h.Reader.CaseTasks(ctx, number)
	list[i].Text += slicex.First(tasks, func(t record.Task) bool { return t.Answer == polling.Dispute }).Opinion
	return list, err
}
