package elections

import (
	"context"
	"time"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/internal/record"
)

// A case whose Temporal history is lost can be rebuilt by replaying its workflow (docs/recovery.md). Where the result
// of an activity was not stored, the rebuild tries the possible results that this file lists.

// pastActivityResults returns the function that lists what an activity of elections may have returned in a past call.
func pastActivityResults(
	counts *electionactivities.Counts, rolls *electionactivities.Rolls,
) func(context.Context, record.PastCall) ([]any, error) {
	return func(ctx context.Context, call record.PastCall) ([]any, error) {
		switch call.Activity {
		case "CountBallot":
			return electionactivities.PastCountResults(ctx, *counts, call)
		case "CountMembers":
			return electionactivities.PastMemberCounts(ctx, counts, call)
		case "CancelBallot", "RestoreLaterBallots", "IsChairAwaited":
			return []any{true, false}, nil
		case "MoveElections":
			return []any{nil, []string{call.Subject()}}, nil
		case "ElectorateChanges":
			today, err := rolls.ElectorateChanges(ctx, call.Args[0].(string), call.Args[1].(time.Time),
				call.Args[2].(int64))
			return []any{today, electionactivities.Changes{Voters: today.Voters, Corrected: !today.Corrected}}, err
		}
		return nil, nil
	}
}
