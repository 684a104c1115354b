package polls

import (
	"context"

	"gongzhi/features/polls/ballot"
	pollstore "gongzhi/features/polls/store"
	"gongzhi/procedure/consent/polling"
)

type intakeReader struct{ *pollstore.Reader }

// maxSearchedVotes is how many of a unit's latest votes are searched for failed ones.
const maxSearchedVotes = 200

// FailedVotes returns the votes whose final result rejects the scheme. A vote without a quorum has decided nothing, and
// is not among them. It searches only the unit's latest maxSearchedVotes votes.
func (r intakeReader) FailedVotes(ctx context.Context, unit string) ([]polling.FailedVote, error) {
	polls, err := r.PollsOf(ctx, unit, maxSearchedVotes)
	var failed []polling.FailedVote
	for _, p := range polls {
		if p.HasEndedAs(ballot.OutcomeRejected) {
			failed = append(failed, polling.FailedVote{
				Number:  p.Number,
				Title:   p.Title,
				Content: p.Question + p.Effect + p.Cost,
				Ended:   p.Result.At,
			})
		}
	}
	return failed, err
}
