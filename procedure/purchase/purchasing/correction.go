package purchasing

import (
	"slices"
	"strings"

	"gongzhi/procedure"
)

// CorrectionStage is the amendment in which a case records a correction of its contract ledger.
const CorrectionStage = "correction"

// RefundStage is the stage in which a grant's project collects its surplus.
const RefundStage = "refund"

// Revoked starts a line of ContractBook.Changes that takes back the change which follows it.
const Revoked = "以下变更登记有误，现予撤销："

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
			return a.Stage == CorrectionStage && a.Answer == procedure.Publish && c.isQuotedBy(a)
		})
	})
}

// isQuotedBy reports whether an answer's note contains the correction's Text, or its Reference if the answer is later than the
// entry: an earlier answer may refer to a voided registration under the same number.
func (c BookCorrection) isQuotedBy(a procedure.TaskAnswer) bool {
	return strings.Contains(a.Note, c.Text) || a.At.After(c.At) && strings.Contains(a.Note, c.Reference)
}
