package purchases

import (
	"strings"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// postNotice publishes the notice with the code what; a lot posts only an excerpt of a notice that repeats its parent's. An
// invitation or an award also sets the abort notice, and the notice of a failed tender clears it and is reported.
func (c purchaseCase) postNotice(what string) {
	if c.IsOver() {
		return
	}
	notice := c.matter.Notice(what)
	if c.isRepeatingParent() && (what == purchase.NoticeStart || what == purchase.NoticeChange) {
		notice = purchase.AsExcerpt(notice, c.Filing().Parent.Case)
	}
	c.Post(notice)
	switch kind, _, _ := strings.Cut(what, "-"); kind {
	case purchase.NoticeStart, purchase.NoticeResult:
		c.EarlyEnd().SetNotice(new(c.matter.Notice(purchase.NoticeVoid)))
	case purchase.NoticeVoid:
		c.reportCancellation()
		c.EarlyEnd().SetNotice(nil)
	}
}

// reportCancellation tells the finance department that a published round has ended without a contract, because it
// has failed or was cancelled (财政部令第87号 art. 29).
func (c purchaseCase) reportCancellation() {
	isPublished := c.EarlyEnd().Notice() != nil && purchase.UnderProcurementLaw(c.matter.Channel)
	if isPublished && c.UsesNewPath(gate.FinanceIsToldOfCancellation) {
		reportToFinance(c.Case, "已经公告的采购终止了", "原因见终止公告")
	}
}

// reportToFinance sends the finance department a copy that says what has happened and where to read more. If nobody
// holds that post, it tells the buyer and the head to report it themselves.
func reportToFinance(c caserun.Case, what, more string) {
	if c.Seats().IsManned(purchase.FiledWith()) {
		c.CopyTo("报告财政部门："+what+"，"+more, purchase.FiledWith(), "")
		return
	}
	for _, seat := range []procedure.Seat{purchase.Again.Seat, purchase.Again.EscalateTo} {
		c.CopyTo("区财政局没有人在系统里接收报告："+what+"，请另行书面报告", seat, "")
	}
}

// remindOfDeposits notifies the buyer and the head by when the deposits must be returned after an early end. A closed case has no
// tasks, so they get a copy, which stays unread until they open it.
func (c purchaseCase) remindOfDeposits() {
	held := c.EarlyEnd().Notice() != nil && c.takesDeposits() && c.matter.Lots == 0
	if !held || !c.UsesNewPath(gate.DepositsRecalledAtEarlyEnd) {
		return
	}
	period, err := purchase.Losers.Within.Period(c.Filing().Figures)
	c.Fail(err)
	due := c.DeadlineFrom(c.Now(), purchase.Losers.Title, period).Day
	for _, seat := range []procedure.Seat{purchase.Losers.Seat, purchase.Losers.EscalateTo} {
		c.CopyTo("采购已经终止，收到的保证金请在"+due.Long()+"以前全部退还", seat, "")
	}
}
