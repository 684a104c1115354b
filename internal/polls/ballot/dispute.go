package ballot

import (
	"context"
	"time"
)

// DisputeID is the id of the objection that stands for the witness's disagreement with the count.
const DisputeID = "witness"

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
	err := a.Store.AddUpheldObjection(ctx, d.Number, Objection{
		ID:     DisputeID,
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
