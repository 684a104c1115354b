package checker

import (
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/slicex"
)

// paysWithoutTick reports whether only the label of an answer says that money has been paid.
func paysWithoutTick(a flow.Answer) bool {
	return !a.Pays && phrase.ContainsAny(a.Label, "已付款", "已支付", "已拨付", "已打款", "已转账", "已报销")
}

// hasUntickedPayment reports whether d declares nothing about money, and has an answer that pays without a tick.
func hasUntickedPayment(d *flow.Definition) bool {
	return !d.DeclaresMoney() && d.HasAnswer(paysWithoutTick)
}

// hasSecondAmount reports whether the form has two amounts that might be paid.
func (e *explorer) hasSecondAmount() bool {
	payable := slicex.Filter(e.amounts, func(name string) bool {
		f := e.d.Field(name)
		return (e.d.IsFinalAmount(*f) || f.Computed != nil) && f.Within == ""
	})
	return len(payable) > 1
}
