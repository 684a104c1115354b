package polls

import (
	"time"

	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file keeps the old code paths for votes that began under earlier releases. Version gates (package gate) select
// them, so that their histories still replay.

// requirePollReadyIfNew returns requirePollReady(shown) if UsesNewPath(change) is true, and otherwise an option
// that refuses nothing.
func (c consentCase) requirePollReadyIfNew(change gate.ID, shown *time.Time) caserun.Option {
	if !c.UsesNewPath(change) {
		return caserun.Provided(nil)
	}
	return requirePollReady(shown)
}

// showBareRoll is showRoll before gate.RollIsChecked: the notice has no figures.
func (c consentCase) showBareRoll(corrected func() bool) {
	span, basis := c.facts.RollDisplay()
	c.Show(c.facts.BareRollNotice(c.LastDay("清册公示", span), c.LastDay("清册异议", span)), span, basis)
	c.AwaitClock(c.StartClock("roll", "清册公示", span, basis), corrected)
}

// announceUndatedVote is announceVote before gate.VoteNoticeIsDated: the notice names no days.
func (c consentCase) announceUndatedVote() {
	span, basis := c.facts.Display()
	notice, err := c.facts.UndatedVoteNotice(c.LastDay("表决公告", span))
	c.Fail(err)
	c.Show(notice, span, basis)
	c.informOfVote()
	c.AwaitDisplay("notice", "表决公告", span, basis)
}
