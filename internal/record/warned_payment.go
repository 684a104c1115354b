package record

import (
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// WarnedPayment is a payment that was made despite a warning or after the end of its benefit, or an advance whose
// case has ended without an approval.
type WarnedPayment struct {
	Source   string    `json:"source" doc:"the identifier of the event or of the contract's entry"`
	Case     string    `json:"case,omitempty" doc:"the number of the case; absent for a contract without a case"`
	Contract string    `json:"contract,omitempty" doc:"the id of the contract in whose book it was entered"`
	Title    string    `json:"title" doc:"the title of the case or the contract"`
	Unit     string    `json:"unit" doc:"the code of the paying unit"`
	Payer    string    `json:"payer"`
	At       time.Time `json:"at" doc:"the time at which the warning was recorded"`
	Reason   string    `json:"reason"`
}

// ReasonOf joins the messages of the findings that are marked Doubt, to form the reason of a WarnedPayment. It is
// empty if there are none.
func ReasonOf(found []procedure.Finding) string {
	doubts := slicex.FilterMap(found, func(f procedure.Finding) (string, bool) {
		return strings.TrimSuffix(f.Message, "。"), f.Doubt
	})
	return strings.Join(doubts, "；")
}
