package consent

import (
	"context"
	"time"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
)

// This file says who gives an opinion on a proposal, and who hears of it.

// isOwnAdvice reports whether a filing stands for the Party's advice, because the filer is the secretary.
func (i intake) isOwnAdvice(ctx context.Context, form Form, who procedure.Filer, now time.Time) (bool, error) {
	if form.Has(EveryAdviceIsAwaited) {
		return false, nil
	}
	return polls.IsOwnStep(ctx, i, Procedure(), Advice, who.Actor, now)
}

// ConsultsCommittee reports whether the residents' committee gives an opinion. It does on an owners' vote that the
// owners' committee organises.
func (f Facts) ConsultsCommittee() bool {
	return f.Organiser == procedure.OwnersCommittee && !f.IsResidentsVote()
}

// SeatsToTellOfDissent returns those who get a copy if the residents' committee disagrees with the proposal.
func (f Facts) SeatsToTellOfDissent() []procedure.Seat {
	return []procedure.Seat{secretary, {Role: f.Organiser, Where: organiser.Where}}
}
