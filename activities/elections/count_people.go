package elections

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// findUnlistedWinners returns the winners so far whose eligibility the voters' roll puts in doubt.
func (a *Counts) findUnlistedWinners(ctx context.Context, number string, seated []rules.Seated) ([]string, error) {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil || hooks.Unlisted == nil {
		return nil, err
	}
	return hooks.Unlisted(ctx, number, form, count.ElectedNames(seated))
}

// listDisqualified returns the people of a case whom the street has disqualified.
func (a *Counts) listDisqualified(ctx context.Context, number string) ([]string, error) {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil || hooks.Disqualified == nil {
		return nil, err
	}
	return hooks.Disqualified(form)
}

// countUnvetted returns how many of the winners so far nobody has vetted.
func (a *Counts) countUnvetted(ctx context.Context, number string, seated []rules.Seated) (int, error) {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil || hooks.Unvetted == nil {
		return 0, err
	}
	unvetted, err := hooks.Unvetted(form, count.ElectedNames(seated))
	return len(unvetted), err
}

// compareWriteIns notes in r and j the elected write-ins who are on the election committee, and the other write-ins
// with votes who are not on the voters' roll. For the elected who are not on it, see Result.Unlisted.
func (a *Counts) compareWriteIns(
	ctx context.Context,
	number string,
	b count.Ballot,
	r *count.Result,
	j *count.Judged,
) error {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil || hooks.Organisers == nil {
		return err
	}

	elected := count.ElectedNames(r.Result.Seated)
	if r.Organisers, err = hooks.Organisers(form, elected); err != nil {
		return err
	}

	if others := b.UnelectedWriteIns(*r); len(others) > 0 {
		r.Strangers, err = hooks.Unlisted(ctx, number, form, others)
	}
	j.Organisers, j.Strangers = len(r.Organisers), len(r.Strangers)
	return err
}

// CancelBallot deletes ballot n unless it has a handout or a sheet, so that it can reopen with other candidates. It
// reports if n is gone.
func (a *Counts) CancelBallot(ctx context.Context, number string, n int) (bool, error) {
	return a.Store.CancelBallot(ctx, number, n)
}

// IsChairAwaited reports whether a community's director post is vacant, or has a holder whom the election's result
// does not allow. A former director who still holds it would get the new committee's tasks too.
func (a *Counts) IsChairAwaited(ctx context.Context, number, community string) (bool, error) {
	ballots, err := a.Store.ElectionBallots(ctx, number)
	if err != nil {
		return false, err
	}
	office, isSettled := count.FindDirectorOffice(ballots)
	directors, err := a.Directors(ctx, community)
	mustLeave := func(p procedure.Person) bool { return !office.MayBeHeldBy(p) }
	return isSettled && (len(directors) == 0 || slices.ContainsFunc(directors, mustLeave)), err
}

// CountMembers returns how many members remain on a residents' committee after a case in which members are voted out
// (a recall) or leave.
func (a *Counts) CountMembers(ctx context.Context, number string) (elections.Remaining, error) {
	hooks, form, err := a.loadCase(ctx, number)
	if err != nil {
		return elections.Remaining{}, err
	}
	if hooks.MembersLeft == nil {
		return elections.Remaining{}, fmt.Errorf("there is no case %s that ends an office", number)
	}
	return hooks.MembersLeft(ctx, number, form)
}
