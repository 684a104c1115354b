package elections

import (
	"context"
	"encoding/json"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
)

// A postponement, or a complaint against a result, is a case of its own that changes another case, the election. This
// file connects their Temporal activities to the case service, which makes the change.

// newPostponementActivities returns the activities of a postponement, which move election days by
// amending the elections.
func newPostponementActivities(d Deps) *electionactivities.Postponements {
	return &electionactivities.Postponements{
		Filed: d.Filed.Filed,
		Hooks: d.Hooks[elections.Postponement],
		Amend: func(ctx context.Context, key string, by procedure.Actor, m elections.Move) (string, error) {
			form, err := json.Marshal(map[string]calendar.Date{"day": m.Day})
			if err != nil {
				return "", err
			}
			return d.Cases.Amend(ctx, cases.Amendment{
				Key:    key,
				By:     by,
				Case:   m.Case,
				Stage:  m.Stage,
				Form:   form,
				Reason: m.Reason,
			})
		},
	}
}

// newOrderActivities returns the activity of a complaint, which reopens a ballot by correcting its election.
func newOrderActivities(d Deps) *electionactivities.Orders {
	reopen := func(
		ctx context.Context, key string, by procedure.Actor, number string, ballot int, reason string,
	) error {
		// After a refusal the order stays open: it keeps the result from being filed, or is carried out on paper.
		_, err := d.Corrections.ReopenBallot(ctx, corrections.OrderedRecount{
			Key:    key,
			By:     by,
			Case:   number,
			Ballot: ballot,
			Reason: reason,
		})
		return err
	}
	return &electionactivities.Orders{Cases: d.Filed, Reopen: reopen}
}

// TermEnds returns the last day of the term of a community's committee, or zero if it is unknown.
func (r Reads) TermEnds(ctx context.Context, community string) (calendar.Date, error) {
	terms, err := r.Terms(ctx)
	for _, t := range terms {
		if t.Community == community {
			return t.Ends, nil
		}
	}
	return calendar.Date{}, err
}
