package count

import (
	"context"
	"slices"

	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file checks the people in a counted result. It finds the runners-up who stand in the next round of voting, and
// checks write-ins: people who got votes although they were not printed on the ballot paper.

// nextRunners returns the runners-up who supply the candidates if result r requires a second or a repeated
// ballot, or else nil.
func (b Ballot) nextRunners(r Result) []rules.Runners {
	b.Result = &r
	switch {
	case r.Result.Next == rules.NextSecond:
		return b.Next(Second).Election.Runners
	case r.Result.Next == rules.NextAnew && b.Tie == nil:
		return b.Election.Runners
	}
	return nil
}

// assessCandidates sets r.Runners to the runners-up, j.Changed if a revised result differs from the earlier one in
// b.Result, j.Short if the second ballot would lack candidates, and j.Unvetted to the number of winners not vetted.
// list holds the current candidates.
func (a *Activities) assessCandidates(
	ctx context.Context, o Opening, b Ballot, list rules.Election, r *Result, j *Judged,
) error {
	r.Runners = b.nextRunners(*r)
	if old := b.Result; old != nil && o.Revised {
		j.Changed = old.Result.String() != r.Result.String() || !slices.Equal(old.Result.Seated, r.Result.Seated)
	}

	if r.Result.Next == rules.NextSecond {
		next := rules.Election{
			Contests: r.Open,
			Runners:  r.Runners,
			Seated:   r.Result.Seated,
			Women:    r.Women,
			Barred:   r.Barred,
		}.Refill(list)
		j.TooFewCandidates = j.TooFewCandidates || slices.ContainsFunc(next.Contests, rules.Contest.Short)
	}

	hooks, form, err := a.loadCase(ctx, o.Number)
	if err != nil || hooks.Unvetted == nil {
		return err
	}
	unvetted, err := hooks.Unvetted(form, electedNames(r.Result.Seated))
	j.Unvetted = len(unvetted)
	return err
}

// compareWriteIns notes in r and j the elected write-ins who are on the election committee, and the other write-ins
// with votes who are not on the voters' roll. For the elected who are not on it, see Result.Unlisted.
func (a *Activities) compareWriteIns(ctx context.Context, number string, b Ballot, r *Result, j *Judged) error {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil || hooks.Organisers == nil {
		return err
	}

	elected := electedNames(r.Result.Seated)
	if r.Organisers, err = hooks.Organisers(form, elected); err != nil {
		return err
	}

	var others []string
	for _, o := range r.Sheet.Offices {
		for _, v := range o.Votes {
			if v.For > 0 && !b.isCandidate(v.Name) && !slices.Contains(elected, v.Name) &&
				!slices.Contains(others, v.Name) {
				others = append(others, v.Name)
			}
		}
	}

	if len(others) > 0 {
		r.Strangers, err = hooks.Unlisted(ctx, number, form, others)
	}
	j.Organisers, j.Strangers = len(r.Organisers), len(r.Strangers)
	return err
}

// electedNames returns the names of the seated members whom this case has elected.
func electedNames(seated []rules.Seated) []string {
	return slicex.FilterMap(seated, func(s rules.Seated) (string, bool) { return s.Name, !s.Sitting })
}

// CancelBallot deletes ballot n unless it has a handout or a sheet, so that it can reopen with other candidates. It
// reports if n is gone.
func (a *Activities) CancelBallot(ctx context.Context, number string, n int) (bool, error) {
	return a.Store.CancelBallot(ctx, number, n)
}
