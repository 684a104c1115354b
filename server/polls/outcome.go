package polls

import (
	"context"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
)

// This file reads what ballot.Poll.Outcome needs from the case and the objections.

// OutcomeView is how a vote stands.
type OutcomeView struct {
	Outcome   ballot.PollOutcome `json:"outcome" doc:"how the vote stands. Read this, and not the verdict of the count, to learn whether it has passed"`
	Contested string             `json:"contested,omitempty" doc:"a Chinese text on the upheld objections to the count and the street's ruling; it names nobody"`
}

func newOutcomeView(p ballot.Poll, review ballot.Review) OutcomeView {
	return OutcomeView{Outcome: p.Outcome(review), Contested: p.DescribeObjections(review)}
}

// loadReview returns what has been said of a poll's count. It reads nothing before the count.
func (h *Handlers) loadReview(ctx context.Context, p ballot.Poll) (review ballot.Review, _ error) {
	if p.Result == nil {
		return review, nil
	}

	tasks, err := h.Reader.CaseTasks(ctx, p.Number)
	if err != nil {
		return review, err
	}
	for _, t := range tasks {
		switch {
		case t.Stage == witnessStage && t.Answer == procedure.Agree:
			review.IsConfirmed = true
		case t.Stage == polls.RulingStage:
			review.Ruling = t.Answer
		}
	}

	review.Upheld, err = ballot.LoadUpheldObjections(ctx, h.Store, p.Number)
	return review, err
}

// loadOutcome returns how a vote stands. It reads no review for a final result, which a list mostly holds.
func (h *Handlers) loadOutcome(ctx context.Context, p ballot.Poll) (_ ballot.PollOutcome, err error) {
	var review ballot.Review
	if p.State == ballot.Counted {
		review, err = h.loadReview(ctx, p)
	}
	return p.Outcome(review), err
}

// publishedPoll is a poll as the public and its voters may know it.
type publishedPoll struct {
	ballot.Poll
	view   OutcomeView
	review ballot.Review
}

// loadPublishedPoll reads a poll for a caller without an account. Every route that could show its count uses this.
func (h *Handlers) loadPublishedPoll(ctx context.Context, number string) (publishedPoll, error) {
	p, err := h.Store.Poll(ctx, number)
	if err != nil {
		return publishedPoll{}, err
	}

	review, err := h.loadReview(ctx, p)
	published := p.AsPublished(review)
	return publishedPoll{Poll: published, view: newOutcomeView(published, review), review: review}, err
}

// labelAfterVoting returns the label of an outcome, or "" until voting is over.
func labelAfterVoting(o ballot.PollOutcome) string {
	if o.Code == ballot.OutcomePreparing || o.Code == ballot.OutcomeVoting {
		return ""
	}
	return o.Label
}
