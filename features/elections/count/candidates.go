package count

import (
	"context"
	"slices"

	"gongzhi/rules"
)

// nextRunners returns the runners-up who supply the candidates if result r requires a second or a repeated ballot, or else nil.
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

// assessCandidates sets r.Runners to the runners-up, j.Changed if a revised result differs from the earlier one in b.Result, j.Short if
// the second ballot would lack candidates, and j.Unvetted to the number of winners not vetted. list holds the current candidates.
func (c *Activities) assessCandidates(ctx context.Context, o Opening, b Ballot, list rules.Election, r *Result, j *Judged) error {
	r.Runners = b.nextRunners(*r)
	if old := b.Result; old != nil && o.Revised {
		j.Changed = old.Result.String() != r.Result.String() || !slices.Equal(old.Result.Seated, r.Result.Seated)
	}
	if r.Result.Next == rules.NextSecond {
		next := rules.Election{Contests: r.Open, Runners: r.Runners, Seated: r.Result.Seated, Women: r.Women, Barred: r.Barred}.Refill(list)
		j.TooFewCandidates = j.TooFewCandidates || slices.ContainsFunc(next.Contests, rules.Contest.Short)
	}
	hooks, form, err := c.loadCase(ctx, o.Number)
	if err != nil || hooks.Unvetted == nil {
		return err
	}
	unvetted, err := hooks.Unvetted(form, electedNames(r.Result.Seated))
	j.Unvetted = len(unvetted)
	return err
}

// electedNames returns the names of the seated members whom this case has elected.
func electedNames(seated []rules.Seated) (names []string) {
	for _, s := range seated {
		if !s.Sitting {
			names = append(names, s.Name)
		}
	}
	return names
}

// CancelBallot deletes ballot n unless it has a handout or a sheet, so that it can reopen with other candidates. It reports if n is gone.
func (c *Activities) CancelBallot(ctx context.Context, number string, n int) (bool, error) {
	return c.Store.CancelBallot(ctx, number, n)
}
