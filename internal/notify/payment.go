package notify

import (
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// ReportPayment returns the messages that copy the warning of a payment to some holders. kind is empty for a contract's book.
func ReportPayment(p record.WarnedPayment, kind procedure.Kind, to []procedure.Holder) []Message {
	m := Message{Source: p.Source + ".payment", Kind: Payment, At: p.At, Title: p.Title, Procedure: kind, From: p.Payer, Remark: p.Reason,
		Contract: p.Contract}
	if p.Contract == "" { // a message has one link
		m.Case = p.Case
	}
	return procedure.Map(to, func(h procedure.Holder) Message {
		m.To = h
		return m
	})
}
