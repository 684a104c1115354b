package polls

import (
	"context"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
)

// DatePoll computes the dates of a vote's notice and stores the voting window. It returns the dates with the notice's
// warning of what the result reveals.
func (a *Activities) DatePoll(ctx context.Context, r ballot.Dating) (ballot.Dated, error) {
	cal, err := a.Calendar(ctx)
	if err != nil {
		return ballot.Dated{}, err
	}

	p, err := a.Store.Poll(ctx, r.Number)
	if err != nil {
		return ballot.Dated{}, err
	}
	d, err := r.DatesWithDays(cal, p.Days)
	if err != nil {
		return ballot.Dated{}, err
	}

	if d.Voting != nil {
		if err := a.Store.AnnouncePoll(ctx, r.Number, d.Notice.Due, d.Voting.Due); err != nil {
			return ballot.Dated{}, err
		}
	}

	p, err = a.Store.Poll(ctx, r.Number)
	return ballot.Dated{Dates: d, Disclosure: p.DisclosureInNotice()}, err
}

// PostponePoll stores and returns the new dates of a postponed vote.
func (a *Activities) PostponePoll(ctx context.Context, r ballot.Postponing) (voting.Dates, error) {
	cal, err := a.Calendar(ctx)
	if err != nil {
		return voting.Dates{}, err
	}
	d := r.Dates(cal)
	return d, a.Store.AnnouncePoll(ctx, r.Number, d.Notice.Due, d.Voting.Due)
}

// QuoratePoll reports whether so many have taken part that the vote could pass. It stores Poll.WeighedPaper.
func (a *Activities) QuoratePoll(ctx context.Context, number string) (bool, error) {
	p, err := a.Store.Poll(ctx, number)
	if err != nil {
		return false, err
	}
	totals, err := a.Store.Totals(ctx, number)
	if err != nil {
		return false, err
	}

	isEnough, err := p.Rule.HasEnoughTurnout(totals, rules.Weight{})
	if err != nil || !p.CountsReceivedPaper {
		return isEnough, err
	}

	var weighed int64
	if !isEnough {
		received, err := a.Store.ReceivedPaper(ctx, p)
		if err != nil {
			return false, err
		}
		if isEnough, err = p.Rule.HasEnoughTurnout(totals, received.Least); err != nil {
			return false, err
		}
		if isEnough {
			weighed = received.Ballots
		}
	}
	return isEnough, a.Store.SetWeighedPaper(ctx, number, weighed)
}
