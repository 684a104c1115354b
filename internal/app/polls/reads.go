package polls

import (
	"context"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	pollstore "gongzhi/internal/polls/store"
)

type intakeReader struct{ *pollstore.Reader }

// maxSearchedVotes is how many of a unit's latest votes are searched for failed ones.
const maxSearchedVotes = 200

// FailedVotes returns the votes whose final result rejects the scheme. A vote without a quorum has decided nothing, and
// is not among them. It searches only the unit's latest maxSearchedVotes votes.
func (r intakeReader) FailedVotes(ctx context.Context, unit string) ([]polls.FailedVote, error) {
	latest, err := r.PollsOf(ctx, unit, maxSearchedVotes)
	var failed []polls.FailedVote
	for _, p := range latest {
		if p.HasEndedAs(ballot.OutcomeRejected) {
			failed = append(failed, polls.FailedVote{
				Number:  p.Number,
				Title:   p.Title,
				Content: p.Question + p.Effect + p.Cost,
				Ended:   p.Result.At,
			})
		}
	}
	return failed, err
}
