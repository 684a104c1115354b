package purchasing

import (
	"slices"

	"gongzhi/procedure"
)

// CorrectionStage is the amendment in which a case records a correction of its contract ledger.
const CorrectionStage = "correction"

// RefundStage is the stage in which a grant's project collects its surplus.
const RefundStage = "refund"

// Taken reports which entries of the contract ledger a case has already recorded.
type Taken struct {
	Assessed bool // an acceptance of the milestone
	Accepted bool // an acceptance after which the case will not ask for another
	Paid     bool // its payments
	Closing  bool // the termination or the settlement
	Returned bool // the money that came back
}

// UnrecordedCorrections returns the ledger's corrections that no answer of the case has recorded.
func UnrecordedCorrections(book *ContractBook, h procedure.History) []BookCorrection {
	return slices.DeleteFunc(slices.Clone(book.Corrections), func(c BookCorrection) bool {
		return slices.ContainsFunc(h.Answers, func(a procedure.TaskAnswer) bool {
			return a.Stage == CorrectionStage && a.Answer == procedure.Publish && (slices.Contains(a.Covers, c.Key) || c.isQuotedBy(a))
		})
	})
}
