package polls

import (
	"fmt"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/calendar"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/workflows/caserun"
)

// The roll is the list of who may vote. Before a vote it is displayed in public for objections, and then frozen.

// rollState is what a vote remembers of its roll.
type rollState struct {
	versions int           // how many versions have been imported while the case was listening
	shown    int           // the version that the last notice of the roll names, or 0
	frozenOn calendar.Date // zero until the roll is frozen
	lastDay  calendar.Date // the last day of the roll's latest display
	freezeBy calendar.Date // the day before the announced voting; zero while none is announced
}

// publishRoll publishes the notice of the newest roll, and returns the clock of its display, or nil if the case is
// over.
func (c consentCase) publishRoll() *caserun.Clock {
	span, basis := c.facts.RollDisplay()
	clock := c.StartClock("roll", "清册公示", span, basis)
	var head voting.RollHead
	c.Write("读取清册", pollActivities.RollHead, &head, c.Filing().Case)
	if !c.IsOver() {
		c.roll.shown = head.Version
		c.Show(c.facts.RollNotice(head, clock.Deadline().Day), span, basis)
	}
	return clock
}

// freezeRoll freezes the roll, publishes a notice of that and returns "". If the roll cannot be frozen yet, it
// returns the reason.
func (c consentCase) freezeRoll() string {
	var f pollactivities.Frozen
	c.Write("确定清册", pollActivities.FreezeRoll, &f, c.Filing().Case)
	if c.IsOver() || f.Why != "" {
		return f.Why
	}

	text := fmt.Sprintf("清册第 %d 版已确定，共 %d 张表决票。清册核对码：%s。", f.Version, f.Voters, f.Fingerprint)
	if c.roll.shown != 0 && c.roll.shown != f.Version {
		text += fmt.Sprintf("第 %d 版公示开始后有少量更正，更正后的清册见本次表决的公示页。", c.roll.shown)
	}

	c.roll.frozenOn = calendar.DateOf(c.Now())
	c.Post(procedure.Posted{
		What:   consent.NoticeFrozen,
		Title:  c.facts.NoticeTitle(consent.NoticeFrozen),
		Signed: c.facts.Host,
		Text:   text,
	})
	return ""
}
