package purchases

import (
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file publishes the public notices of a purchase, and reports cancelled tenders and collusion to the finance
// department. A round is one attempt at the tender.

// postNotice publishes the notice with the code what. A lot posts only an excerpt of a notice that repeats its
// parent's. An invitation or an award also sets the notice to publish if the case ends early. The notice of a failed
// tender clears that one, and the failure is reported.
func (c purchaseCase) postNotice(what string) {
	if c.IsOver() {
		return
	}

	notice := c.facts.Notice(what)
	if c.isRepeatingParent() && (what == purchase.NoticeStart || what == purchase.NoticeChange) {
		notice = purchase.AsExcerpt(notice, c.Filing().Parent.Case)
	}
	c.Post(notice)

	switch kind, _, _ := strings.Cut(what, "-"); kind {
	case purchase.NoticeStart, purchase.NoticeResult:
		c.isRoundPublic = true
		c.EarlyEnd().SetNotice(new(c.facts.Notice(purchase.NoticeVoid)))
	case purchase.NoticeVoid:
		c.reportCancellation()
		c.isRoundPublic = false
		c.hasReportedCollusion = false
		c.EarlyEnd().SetNotice(nil)
	}
}

// reportCancellation tells the finance department that a published round has ended without a contract, because it
// has failed or was cancelled (财政部令第87号 art. 29).
func (c purchaseCase) reportCancellation() {
	isPublished := c.EarlyEnd().Notice() != nil && purchase.UnderProcurementLaw(c.facts.Channel)
	if !isPublished || !c.UsesNewPath(gate.FinanceIsToldOfCancellation) {
		return
	}
	const cancelled = "已公告的采购已终止"
	if c.facts.Colluded {
		reportToFinance(c.Case, cancelled+"，"+collusionFound, collusionDetails)
		return
	}
	reportToFinance(c.Case, cancelled, "原因见终止公告")
}

// The words that report collusion. They name no supplier, because all who see the case can read a copy.
const (
	collusionFound   = "评审人员认定有供应商串通"
	collusionDetails = "涉及的供应商及认定理由见街道另行报送的评审报告"
)

// reportCollusion tells the finance department once that the committee has found collusion. In a round without a
// candidate, reportCancellation does so instead.
func (c purchaseCase) reportCollusion() {
	isAboutToFail := c.isRoundPublic && c.facts.Ranked == 0
	isDue := c.facts.Colluded && !c.hasReportedCollusion && !isAboutToFail
	if isDue && c.UsesNewPath(gate.FinanceIsToldOfCollusion) {
		c.hasReportedCollusion = true
		reportToFinance(c.Case, collusionFound, collusionDetails)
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
		c.CopyTo("区财政局在本系统中暂无人员接收报告："+what+"，请另行书面报告", seat, "")
	}
}

// remindOfDeposits notifies the buyer and the head by when the deposits must be returned after an early end. A closed
// case has no tasks, so they get a copy, which stays unread until they open it.
func (c purchaseCase) remindOfDeposits() {
	held := c.EarlyEnd().Notice() != nil && c.takesDeposits() && c.facts.Lots == 0
	if !held && c.isReturningDeposits {
		c.remindOfUnreturnedDeposits()
	}
	if !held || !c.UsesNewPath(gate.DepositsRecalledAtEarlyEnd) {
		return
	}
	period, err := purchase.Losers.Within.Period(c.Filing().Figures)
	c.Fail(err)
	due := c.DeadlineFrom(c.Now(), purchase.Losers.Title, period).Day
	for _, seat := range []procedure.Seat{purchase.Losers.Seat, purchase.Losers.EscalateTo} {
		c.CopyTo("采购已终止，收取的保证金请在"+due.Long()+"以前全部退还", seat, "")
	}
}

// remindOfUnreturnedDeposits sends a reminder in place of the task for returning a failed tender's deposits, which the
// early end of the case has closed. The original deadline still applies.
func (c purchaseCase) remindOfUnreturnedDeposits() {
	if !c.UsesNewPath(gate.DepositsRecalledBetweenRounds) {
		return
	}
	text := "采购已终止，保证金尚未登记退还。应当退还的，请按原期限退还"
	if r := c.depositsRound; r != nil && !r.LastDay().IsZero() {
		text += "，最迟为" + r.LastDay().Long()
	}
	for _, seat := range []procedure.Seat{purchase.Losers.Seat, purchase.Losers.EscalateTo} {
		c.CopyTo(text, seat, "")
	}
}
