package sim

import (
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/slicex"
)

// DebtsOf returns the duties on a person's desk that withdrawn and terminated cases have left.
func DebtsOf(a *Actor) []awaited.DutyView {
	return slicex.Filter(DutiesOf(a), func(d awaited.DutyView) bool { return d.Debt })
}

// SettleDebt records that what a case owed at its end is paid.
func SettleDebt(a *Actor, number string) *Response {
	return a.Post("/cases/"+number+"/settlement", Object{"note": "已经付清，凭证 P-9"})
}
