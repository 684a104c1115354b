package count

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// The elected chair of a residents' committee should hold the post (the account role) of community director. This
// file finds out whom the result names, and whether that person has the post yet.

// FindDirectorOffice returns the director's post as the last valid ballot has settled it. isSettled is false while
// there is no chair and a further ballot is due.
func FindDirectorOffice(ballots []Ballot) (office elections.Office, isSettled bool) {
	for _, b := range slices.Backward(ballots) {
		if b.Result == nil || b.Result.Result.State != rules.ElectionValid {
			continue
		}
		office = elections.DirectorOffice(b.Result.Result.Seated)
		return office, office.Head != "" || b.Result.Result.Next == rules.NextMayRest
	}
	return office, false
}

// IsChairAwaited reports whether a community's director post is vacant, or has a holder whom the election's result
// does not allow. A former director who still holds it would get the new committee's tasks too.
func (a *Activities) IsChairAwaited(ctx context.Context, number, community string) (bool, error) {
	ballots, err := a.Store.ElectionBallots(ctx, number)
	if err != nil {
		return false, err
	}
	office, isSettled := FindDirectorOffice(ballots)
	directors, err := a.Directors(ctx, community)
	mustLeave := func(p procedure.Person) bool { return !office.MayBeHeldBy(p) }
	return isSettled && (len(directors) == 0 || slices.ContainsFunc(directors, mustLeave)), err
}
