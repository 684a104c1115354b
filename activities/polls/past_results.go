package polls

import (
	"context"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/record"
)

// PastActivityResults returns a function that lists the results which a past call of one of these activities may have
// had, the likeliest first. It serves to rebuild a case: see module.Module.PastActivityResults.
func PastActivityResults(a *Activities) func(context.Context, record.PastCall) ([]any, error) {
	return func(ctx context.Context, call record.PastCall) (results []any, _ error) {
		switch call.Activity {
		case "FreezeRoll":
			return []any{Frozen{}, Frozen{Why: call.Subject()}}, nil
		case "FinishPoll":
			return []any{Finished{}, Finished{Why: call.Subject()}}, nil
		case "FinishRuledPoll": // earlier releases did not describe the ruling
			ruled, err := a.describeRuledPoll(ctx, call.Args[0].(string))
			return []any{ruled, Finished{}, Finished{Why: call.Subject()}}, err
		case "QuoratePoll", "HasPaperBallots", "HasResultObjections":
			return []any{true, false}, nil
		case "EndVoting":
			p, err := a.Store.Poll(ctx, call.Args[0].(Ending).Number)
			entering := p.EntryUntil != nil
			return []any{entering, !entering}, err
		case "DatePoll":
			r := call.Args[0].(ballot.Dating)
			p, err := a.Store.Poll(ctx, r.Number)
			if err != nil {
				return nil, err
			}
			for _, cal := range call.Calendars {
				if d, err := r.DatesWithDays(cal, p.Days); err == nil {
					results = append(results, ballot.Dated{Dates: d})
				}
			}
		case "PostponePoll":
			for _, cal := range call.Calendars {
				results = append(results, call.Args[0].(ballot.Postponing).Dates(cal))
			}
		case "CountPoll": // only the last count is kept, and only the last one decides
			p, err := a.Store.Poll(ctx, call.Args[0].(string))
			if err != nil {
				return nil, err
			}
			var t ballot.Tally
			if p.Result != nil {
				t = p.PublicResult().Tally()
			}
			return []any{t, ballot.Tally{Why: call.Subject()}}, nil
		}
		return results, nil
	}
}
