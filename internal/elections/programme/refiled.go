package programme

import (
	"context"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// findLastAttempt returns the case that currently stands for one of a programme's elections. If the original case
// (attempt) was given up and the community's election was filed again, that is the later case. It ignores cases filed
// after the programme was closed. programme holds the programme's events.
func findLastAttempt(
	ctx context.Context, cases procedure.Cases, attempt procedure.Filed, programme []procedure.Event,
) (procedure.Filed, error) {
	if !isGivenUp(attempt) {
		return attempt, nil
	}

	community := elections.ElectingCommunity(attempt.Form, attempt.Unit)
	list := cases.Mentioning
	if attempt.Kind == Party { // its form need not name the community
		list = cases.Concerning
	}

	all, err := list(ctx, community, attempt.Kind)
	own := slices.IndexFunc(all, func(f procedure.Filed) bool { return f.Number == attempt.Number })
	if err != nil || own < 0 {
		return attempt, err
	}

	closing, isClosed := slicex.Find(programme, func(e procedure.Event) bool { return e.Type == procedure.CaseClosed })
	for _, later := range all[own+1:] {
		if !isGivenUp(attempt) || elections.ElectingCommunity(later.Form, later.Unit) != community {
			continue
		}
		first, err := cases.Events(ctx, later.Number, 0, 1)
		if err != nil || len(first) == 0 {
			return attempt, err
		}
		if !isClosed || !first[0].At.After(closing.At) {
			attempt = later
		}
	}

	return attempt, nil
}

func isGivenUp(f procedure.Filed) bool { return !f.State.Open() && f.State != procedure.Completed }
