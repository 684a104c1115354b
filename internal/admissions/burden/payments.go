package burden

import (
	"slices"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// repayment is the applicant's answer after a community has denied its payment (费未到).
type repayment struct {
	at  time.Time
	fen int64 // zero if the applicant has answered that the community did no work
}

// applyFunding notes a payment. It is for all communities, unless one of them misses its money.
func (r *reading) applyFunding(task record.TaskProgress, answer procedure.Answer) {
	var fen int64
	if answer == procedure.Paid {
		fen = r.amounts.atAnswer(task)
	}

	isRepeated := r.isMoneyMissing()
	switch {
	case isRepeated && answer != procedure.NoAnswer:
		r.repayments = append(r.repayments, repayment{at: task.ClosedAt, fen: fen})
	case answer == procedure.Paid:
		r.fundedFen = fen
	}
}

// applyHandover notes a community's answer, and what stands as paid to it.
func (r *reading) applyHandover(task record.TaskProgress, answer procedure.Answer) {
	last := r.receipts[task.Unit()]
	next := receipt{answer: answer, didNothing: answer == r.Hooks.NotBegun, paidFen: r.fundedFen}
	next.hasDenied = last.hasDenied

	switch {
	case last.answer == procedure.Missing:
		next.paidFen = r.takeRepayment(task.OpenedAt)
	case last.hasDenied:
		next.paidFen = last.paidFen
	}

	switch answer {
	case procedure.Missing:
		next.hasDenied = true
		next.paidFen = 0
	case procedure.Received:
		next.confirmedFen = r.amounts.atAnswer(task)
	}
	r.receipts[task.Unit()] = next
}

// takeRepayment returns the amount of the repayment upon which a community was asked again at a moment. The task of a
// repayment does not name its community, but the community is asked as soon as it is answered.
func (r *reading) takeRepayment(asked time.Time) int64 {
	latest := -1
	for i, p := range r.repayments {
		isLater := latest < 0 || p.at.After(r.repayments[latest].at)
		if isLater && !p.at.After(asked) {
			latest = i
		}
	}
	if latest < 0 {
		return 0
	}

	fen := r.repayments[latest].fen
	r.repayments = slices.Delete(r.repayments, latest, latest+1)
	return fen
}
