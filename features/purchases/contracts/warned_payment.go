package contracts

import (
	"fmt"

	"gongzhi/internal/record"
	"gongzhi/rules"
)

// WarnedPayment returns an entry of the contract id as a warned payment, or nil if it is no payment or raised no doubt.
func (b *Book) WarnedPayment(id string, e Entry) *record.WarnedPayment {
	reason := record.ReasonOf(e.Warnings)
	if e.Payment == nil || reason == "" {
		return nil
	}
	return &record.WarnedPayment{Source: fmt.Sprintf("contract.%s.%d", id, e.Seq), Case: b.Case, Contract: id, Title: b.Title, Unit: b.Unit,
		Payer: e.By.Title(), At: e.At, Reason: fmt.Sprintf("合同 %s 支付 %s 元，%s", b.Number, rules.Yuan(e.Payment.Fen), reason)}
}
