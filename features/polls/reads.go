package polls

import (
	"context"

	"gongzhi/features/polls/ballot"
	pollstore "gongzhi/features/polls/store"
	"gongzhi/procedure/consent/polling"
	"gongzhi/rules"
)

type intakeReader struct{ *pollstore.Reader }

// maxSearchedVotes is how many of a unit's latest votes are searched for failed ones.
const maxSearchedVotes = 200

// FailedVotes returns the votes that are counted, have not passed and are not void. It searches only the unit's latest
// maxSearchedVotes votes.
func (r intakeReader) FailedVotes(ctx context.Context, unit string) ([]polling.FailedVote, error) {
	polls, err := r.PollsOf(ctx, unit, maxSearchedVotes)
	var failed []polling.FailedVote
	for _, p := range polls {
		if p.Result != nil && !p.IsCountVoid() && p.Result.Verdict.Outcome != rules.Passed {
			failed = append(failed, polling.FailedVote{
				Number:      p.Number,
				Title:       p.Title,
				Content:     p.Question + p.Effect + p.Cost,
				Ended:       p.Result.At,
				Provisional: p.State != ballot.Final,
			})
		}
	}
	return failed, err
}
