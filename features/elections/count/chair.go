package count

import (
	"context"
	"slices"

	"gongzhi/procedure"
	"gongzhi/rules"
	"gongzhi/rules/identity"
)

// ElectedChair returns the name of the chair whom the last valid ballot has seated, or "" if there is none.
func ElectedChair(ballots []Ballot) string {
	for _, b := range slices.Backward(ballots) {
		if b.Result == nil || b.Result.Result.State != rules.ElectionValid {
			continue
		}
		seated := b.Result.Result.Seated
		if i := slices.IndexFunc(seated, func(s rules.Seated) bool { return s.Office == rules.Chair }); i >= 0 {
			return seated[i].Name
		}
		break
	}
	return ""
}

// IsChairAwaited reports whether an election has elected a chair who is not the only holder of its community's director
// post. A former director who still holds it would get the new committee's tasks too.
func (c *Activities) IsChairAwaited(ctx context.Context, number, community string) (bool, error) {
	ballots, err := c.Store.ElectionBallots(ctx, number)
	if err != nil {
		return false, err
	}
	chair := identity.BareName(ElectedChair(ballots))
	directors, err := c.Directors(ctx, community)
	isOther := func(p procedure.Person) bool { return identity.BareName(p.Name) != chair }
	return chair != "" && (len(directors) == 0 || slices.ContainsFunc(directors, isOther)), err
}
