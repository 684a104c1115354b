package purchases

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/workflows/caserun"
)

// This file has the steps of a purchase that an agency runs, or has finished before the buyer enters it.

// fromReport is the source of the steps that are recorded without a task.
const fromReport = "按代理机构的报告登记"

// agentFor returns the employee of a procurement agency who handles stage s for the buyer. It returns nil if s is not
// one of the stages given to an agency, or if no mandate is valid today.
func (c purchaseCase) agentFor(s procedure.Stage) *procedure.Holder {
	m := c.facts.Mandate
	if m == nil || !purchase.IsEntrusted(s.Name) || m.Until.Before(c.Today()) {
		return nil
	}
	return &m.Agent
}

// approval returns the link of one of the buyer's own steps before the tender. In a purchase that began on paper, its
// answer may name any day of the year before the notice, since paper does not keep the order of these steps.
func (c purchaseCase) approval(stage procedure.Stage) caserun.ChainLink {
	if !c.facts.OnPaper {
		return caserun.One(stage)
	}

	first := c.facts.Start
	if first.After(c.Today()) {
		first = c.Today()
	}
	return caserun.One(stage, caserun.DatedFrom(first.AddMonths(-12)),
		caserun.Worded(stage.Does+"；已在纸面办理的，请填写「实际办理日期」"))
}

// askForReport asks the buyer for the agency's report, and records and publishes its invitation. It reports whether
// the buyer goes on step by step instead.
func (c purchaseCase) askForReport() (isUnfinished bool) {
	answer := c.decideUnlessOverruled(purchase.AgencyReport)
	if answer == procedure.Submit {
		c.isReported = true
		c.Deadlines().RecordDone(purchase.Invitation, procedure.Publish, c.facts.Start, fromReport)
		c.postNotice(purchase.NoticeStart)
		c.depositsDue = c.takesDeposits()
	}
	return answer == purchase.Unfinished
}

// recordReportedOffers records the opening of an agency's report and, if enough suppliers have qualified, its
// evaluation. It reports whether there was one.
func (c purchaseCase) recordReportedOffers() bool {
	c.Deadlines().RecordDone(purchase.Opening, procedure.Submit, c.facts.Open, fromReport)
	if !c.facts.Enough {
		return false
	}
	c.Deadlines().RecordDone(purchase.Evaluation, procedure.Submit, cmp.Or(c.facts.MetOn, c.facts.Open), fromReport)
	return !c.IsOver()
}

// reportedResultDay returns the day on which the agency has announced the current candidate, or zero.
func (c purchaseCase) reportedResultDay() calendar.Date {
	if !c.isReported || c.place != 1 {
		return calendar.Date{}
	}
	return c.facts.ResultOn
}

// askingForRealDay returns the option that tells the holder of a stage when the agency has announced the result. It
// returns nil if no report says so.
func (c purchaseCase) askingForRealDay(stage procedure.Stage) []caserun.Option {
	day := c.reportedResultDay()
	if day.IsZero() {
		return nil
	}
	return []caserun.Option{caserun.Worded(stage.Does + "；代理机构已于" + procedure.WithoutWeekdays(day.Long()) +
		"公告结果，请填写「实际办理日期」")}
}

// announceResult reports whether the result is to be published, and sets c.announcedOn. A reported result needs no task
// unless it precedes the award. The check of that task lists this as irregular.
func (c purchaseCase) announceResult() bool {
	day := c.reportedResultDay()
	if day.IsZero() || day.Before(c.Deadlines().ReachedDay()) {
		how := append(c.askingForRealDay(purchase.Notice),
			caserun.DatedFrom(c.earliestResult), caserun.NotingDay(&c.announcedOn))
		return c.decideUnlessOverruled(purchase.Notice, how...) == procedure.Publish
	}
	if !c.awaitRemedies() {
		return false
	}

	c.announcedOn = calendar.Date{}
	if day.Before(c.Today()) {
		c.announcedOn = day
	}
	c.Deadlines().RecordDone(purchase.Notice, procedure.Publish, day, fromReport)
	return true
}

// followCorrectedReport counts the periods of the result in force from the corrected day of its report.
func (c purchaseCase) followCorrectedReport() {
	day := c.reportedResultDay()
	if day.IsZero() || c.resultEnteredAt.IsZero() {
		return
	}

	c.announcedOn = day
	published := c.Deadlines().MomentOf(c.resultDay())
	c.Deadlines().RecountFrom(c.RunningClock(purchase.SigningClock), "更正", published)
	c.Deadlines().RecountFrom(c.Deadlines().ClockOf(purchase.Losers), "更正", published)
}
