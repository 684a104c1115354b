package elections

import (
	"context"
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/features/elections/postponement"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// newPostponementActivities returns the activities of a postponement, which move election days by amending the elections.
func newPostponementActivities(d Deps) *postponement.Activities {
	return &postponement.Activities{
		Filed: d.Filed.Filed,
		Hooks: d.Hooks[electing.Postponement],
		Amend: func(ctx context.Context, key string, by procedure.Actor, m electing.Move) (string, error) {
			form, err := json.Marshal(map[string]calendar.Date{"day": m.Day})
			if err != nil {
				return "", err
			}
			return d.Cases.Amend(ctx, cases.Amendment{Key: key, By: by, Case: m.Case, Stage: m.Stage, Form: form, Reason: m.Reason})
		},
	}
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
