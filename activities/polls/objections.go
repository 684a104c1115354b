package polls

import (
	"context"
	"time"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
)

// Dispute is the input of DisputePoll.
type Dispute struct {
	Number string    `json:"number"`
	By     string    `json:"by"` // the witness's name
	At     time.Time `json:"at"`
}

// DisputePoll stores the witness's disagreement with the count as an objection that is already upheld, so that only the
// street can let the result stand, and tells the street. Her reason stays with her answer, because no opinion passes
// through a workflow.
func (a *Activities) DisputePoll(ctx context.Context, d Dispute) error {
	err := a.Store.AddUpheldObjection(ctx, d.Number, ballot.Objection{
		ID:     ballot.DisputeID,
		Who:    d.By,
		Text:   "监票人对计票有异议。",
		At:     d.At,
		Answer: "监票人的异议不由组织者答复，须报街道决定结果是否有效。",
		By:     "系统",
	})
	if err != nil {
		return err
	}
	return a.ReportDispute(ctx, d.Number)
}

// FinishRuledPoll makes a result final that the street has let stand against an upheld objection. A refusal, such as an
// unanswered objection, is returned in f.Why.
func (a *Activities) FinishRuledPoll(ctx context.Context, number string) (f Finished, err error) {
	if err = ballot.CheckObjectionUpheld(ctx, a.Store, number); err == nil {
		err = a.Store.FinishPoll(ctx, number)
	}
	if err != nil {
		f.Why, err = splitRefusal(err)
		return f, err
	}
	return a.describeRuledPoll(ctx, number)
}

// describeRuledPoll returns the result of FinishRuledPoll for a poll that it has made final.
func (a *Activities) describeRuledPoll(ctx context.Context, number string) (Finished, error) {
	poll, err := a.Store.Poll(ctx, number)
	if err != nil {
		return Finished{}, err
	}
	upheld, err := ballot.LoadUpheldObjections(ctx, a.Store, number)
	return Finished{Ruled: poll.DescribeObjections(ballot.Review{Upheld: upheld, Ruling: procedure.Keep})}, err
}
