package small

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// newPayout returns what a small purchase pays, with or without a contract's book. The payee that the payer enters is
// compared with the supplier by the check of the stage Payment, or by that book.
func newPayout(isInBook bool) *procedure.Payout {
	return &procedure.Payout{
		Amount:   "final",
		Limit:    "amount",
		Payees:   []string{"supplier"},
		Reviewed: procedure.FieldValue{Field: "pay_step", Is: string(purchases.StepReview)},
		Entered:  procedure.EnteredTransfer{Payee: "payee", Account: "account", Voucher: "voucher"},
		IsInBook: isInBook,
	}
}
