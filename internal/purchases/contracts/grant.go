package contracts

import (
	"gongzhi/calendar"
	"gongzhi/rules"
)

// A grant (公益创投) funds a project of a social organisation, and is paid before anybody knows what the work will
// cost. When the project is over, a settlement fixes its recognised expenses. The buyer then pays what is still owed,
// or the organisation returns the surplus.

// Settlement fixes the recognised expenses of a grant (结算). From then on only that amount is owed, whatever was
// agreed and accepted.
type Settlement struct {
	Spent int64         `json:"spent" doc:"the recognised expenses, in fen"`
	Day   calendar.Date `json:"day"`
	Text  string        `json:"text" minLength:"1" maxLength:"1000" text:"lines" doc:"a note on who has examined the vouchers, and what was taken off"`
	PayBy calendar.Date `json:"pay_by" required:"false" doc:"the last day for payment, which the server reckons from day, whatever is sent"`
}

// Unsettled reports whether the contract is a grant whose expenses are not settled yet.
func (b *Book) Unsettled() bool { return b.Channel == rules.Grant && !b.Void && b.closing == nil }

// applySettlement fixes the final sum of a grant. Nothing is left to accept, and the last instalment becomes
// what is still due.
func (b *Book) applySettlement(seq int, s Settlement) {
	b.fixFinalSum(seq, s.Day, s.Spent, s.PayBy)
	for i := range b.Stages {
		stage := &b.Stages[i]
		b.post(seq, Owed, Claim, stage.Accepted-stage.Paid)
		stage.Accepted, stage.PayBy = stage.Paid, calendar.Date{}
	}
	if due := s.Spent - b.Balances[Paid]; due > 0 {
		last := &b.Stages[len(b.Stages)-1]
		last.Accepted, last.PayBy = last.Accepted+due, s.PayBy
		b.post(seq, Claim, Owed, due)
	}
}

func (ch checker) checkSettlement(s Settlement) error {
	switch {
	case ch.Channel != rules.Grant:
		return conflictf(CodeEntry, "购买服务按成交价支付，无需结算。")
	case ch.closing != nil:
		return conflictf(CodeTwice, "资助已结算。登记有误的，请先冲销该笔记录。")
	case s.Spent < 0 || s.Spent > ch.Price:
		return invalidf(CodeAbove, "认定的支出须在 0 至协议金额 %s 元之间。", rules.Yuan(ch.Price))
	case isBlank(s.Text):
		return invalidf(CodeEntry, "请写明票据核对人及核减内容。")
	}
	return ch.checkDayOfService(s.Day)
}
