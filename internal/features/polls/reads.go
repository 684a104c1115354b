package polls

import (
	"context"

	"gongzhi/internal/features/polls/ballot"
	pollstore "gongzhi/internal/features/polls/store"
	"gongzhi/procedure/consent/polling"
	"gongzhi/rules"
)

// reads is what intakes read of polls.
type reads struct{ *pollstore.Reader }

// lookedBack is how many votes of a unit are looked at for one that failed lately.
const lookedBack = 200

// FailedVotes implements polling.Votes.
func (r reads) FailedVotes(ctx context.Context, unit string) ([]polling.FailedVote, error) {
	polls, err := r.PollsOf(ctx, unit, lookedBack)
	var failed []polling.FailedVote
	for _, p := range polls {
		if p.State == ballot.Final && p.Result != nil && p.Result.Verdict.Outcome != rules.Passed {
			failed = append(failed, polling.FailedVote{Number: p.Number, Title: p.Title, Ended: p.Finished()})
		}
	}
	return failed, err
}
