package contracts

import (
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Some entries of a contract's book need the review of a second person. This file validates that review.

// IsAuthor reports whether somebody has made the entry seq or, if that reverses money already paid, the entry of that
// money.
func (b *Book) IsAuthor(seq int, who procedure.Actor) bool {
	e := b.Entries[seq-1]
	return e.By.User == who.User || (b.isOrReversesAlreadyPaid(e) && b.Subject(e).By.User == who.User)
}

// checkReview refuses a review of an entry that awaits none, a review by the entry's author, and a rejection
// without a reason.
func (ch checker) checkReview(e Entry) error {
	r := e.Review
	if !ch.AwaitsReview(r.Seq) {
		return conflictf(CodeEntry, "第 %d 笔记录无需复核，或已复核、已冲销。请刷新页面。", r.Seq)
	}

	returned := ch.findConfirmedReturn(e)
	switch debt := ch.Entries[r.Seq-1].WriteOff; {
	case ch.Entries[r.Seq-1].BankReturn != nil && ch.IsAuthor(r.Seq, e.By):
		return conflictf(CodeSecond, "退票须由登记人以外的人员复核，请街道负责人或区政府办办理。")
	case returned != nil:
		return ch.checkNothingRecovered(returned.Seq)
	case ch.ConcernsAlreadyPaid(r.Seq) && ch.IsAuthor(r.Seq, e.By):
		return conflictf(CodeSecond, "已付款补登及其冲销须由登记人以外的人员复核：%s。", Confirmers)
	case ch.IsAgreement(r.Seq) && ch.Entries[r.Seq-1].By.User == e.By.User:
		return conflictf(CodeSecond, "合同和补充合同须由登记人以外的人员复核：%s。", Confirmers)
	case ch.Postpones(r.Seq) && ch.Entries[r.Seq-1].By.User == e.By.User:
		return conflictf(CodeSecond, "付款期限须由登记人以外的人员复核，请街道负责人或区政府办办理。")
	case debt != nil && ch.Entries[r.Seq-1].By.User == e.By.User:
		return conflictf(CodeSecond, "%s须由登记人以外的人员复核，请街道负责人或区政府办办理。", debt.title())
	case debt != nil && r.Approved && debt.Fen > ch.Overpayment():
		return conflictf(CodeAbove, "登记后另有款项收回，当前未收回金额仅 %s 元。请选择不同意，由经办人重新登记。",
			rules.Yuan(ch.Overpayment()))
	case ch.Entries[r.Seq-1].By.User == e.By.User:
		return conflictf(CodeSecond,
			"增加的预算须由他人复核，请街道负责人或社区办其他人员办理。登记有误的，可自行冲销。")
	case !r.Approved && isBlank(r.Why):
		return invalidf(CodeEntry, "请写明不同意的理由。")
	}

	return nil
}
