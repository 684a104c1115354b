package notify

import (
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// ReportPayment returns the messages that tell the recipients in to of a payment that was made despite a warning.
// kind is empty for a payment that was entered directly in a contract's ledger. Messages leave the platform, so they
// carry remark instead of the payment's reason, which may name amounts and payees.
func ReportPayment(p record.WarnedPayment, kind procedure.Kind, remark string, to []procedure.Holder) []Message {
	m := Message{
		Source:    p.Source + ".payment",
		Kind:      Payment,
		At:        p.At,
		Title:     p.Title,
		Procedure: kind,
		From:      p.Payer,
		Remark:    remark,
		Contract:  p.Contract,
	}
	if p.Contract == "" { // a message has one link
		m.Case = p.Case
	}
	return slicex.Map(to, func(h procedure.Holder) Message {
		m.To = h
		return m
	})
}
