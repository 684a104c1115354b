package contracts

import "gongzhi/rules"

// Nobody has approved a contract without a case in this system, so a second person reviews it before its first payment.

// Registration is the number of the entry that holds the terms.
const Registration = 1

// Confirmers says in Chinese who reviews a contract without a case.
const Confirmers = "请街道负责人或者区政府办在合同页上点「复核合同」；负责人空缺或者就是登记人的，社区办的另一位同事也可以复核"

// Rejected reports whether the reviewer has refused the contract.
func (b *Book) Rejected() bool { return b.refused(Registration) }

func (b *Book) checkConfirmed() error {
	switch {
	case b.AwaitsReview(Registration):
		return conflict(CodeSecond, "这份合同没有办件，复核同意以后才能支付（本平台设定）：%s。", Confirmers)
	case b.Rejected():
		return conflict(CodeSecond, "这份合同复核没有通过，不能支付。请点「作废登记」，改正以后重新登记，或者先办理采购。")
	}
	return nil
}

// YearTotal is the budget of a contract together with the buyer's other purchases of the same item in the same year.
func (t Terms) YearTotal(l Limits, earlier []rules.Bought) (int64, error) {
	choice, err := t.chooseChannel(earlier, l)
	return choice.Total, ruled(err)
}
