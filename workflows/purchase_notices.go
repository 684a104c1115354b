package workflows

import (
	"strings"

	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
	"gongzhi/workflows/gate"
)

// postNotice publishes the notice with the code what; a lot posts only an excerpt of a notice that repeats its parent's. An
// invitation or an award also sets the abort notice, and the notice of a failed tender clears it.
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
		c.SetAbortNotice(new(c.matter.Notice(purchase.NoticeVoid)))
	case purchase.NoticeVoid:
		c.SetAbortNotice(nil)
	}
}

// remindOfDeposits notifies the buyer and the head by when the deposits must be returned after an early end. A closed case has no
// tasks, so they get a copy, which stays unread until they open it.
func (c purchaseCase) remindOfDeposits() {
	held := c.AbortNotice() != nil && c.takesDeposits() && c.matter.Lots == 0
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
