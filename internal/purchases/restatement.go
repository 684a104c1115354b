package purchases

import (
	"slices"

	"gongzhi/internal/procedure"
)

// Acceptances and payments are entered in the contract ledger, a register outside the case. If an entry there is
// reversed or replaced after the case has recorded it, the case must be updated too. That is a restatement.

// RestatementStage names the optional step in which a case records a restatement.
const RestatementStage = "correction"

// RefundStage is the stage in which the unspent money of a funded project is repaid.
const RefundStage = "refund"

// Taken reports which entries of the contract ledger a case has already recorded.
type Taken struct {
	Assessed bool // an acceptance of the milestone
	Accepted bool // an acceptance after which the case will not ask for another
	Paid     bool // its payments
	Settled  bool // a grant's settlement
	FinalSum bool // the termination, or the payment or refund that follows from the settlement
	Returned bool // the money that came back
}

// UnrecordedRestatements returns the ledger's restatements that no answer of the case has recorded.
func UnrecordedRestatements(book *ContractBook, h procedure.History) []BookRestatement {
	return slices.DeleteFunc(slices.Clone(book.Restatements), func(c BookRestatement) bool {
		return slices.ContainsFunc(h.Answers, func(a procedure.TaskAnswer) bool {
			return a.Stage == RestatementStage && a.Answer == procedure.Publish &&
				(slices.Contains(a.Covers, c.Key) || c.isQuotedBy(a))
		})
	})
}
