package elections

import (
	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Some tasks delay the vote and have no date in the election's schedule, such as nominating more candidates after one
// has withdrawn. This file gives them due days, and informs the street (the subdistrict office).

// decideBeforePoll runs a stage of a further nomination.
func (c electionCase) decideBeforePoll(s procedure.Stage, how ...caserun.Option) procedure.Answer {
	if c.UsesNewPath(gate.RenominationIsDated.At(c.Today())) {
		c.candidates.datedStage = s.Name
		defer func() { c.candidates.datedStage = "" }()
		how = append(how, caserun.DueOn(c.LaterOfTodayAnd(c.renominationDays()[s.Name])))
	}
	return c.Decide(s, how...)
}

// renominationDays returns the due day of the open stage of a further nomination, by the stage's name. The nomination
// leaves the street a working day for its vetting, or else as much time as remains.
func (c electionCase) renominationDays() map[string]calendar.Date {
	stage := c.candidates.datedStage
	if stage == "" {
		return nil
	}
	day := c.revettingDay()
	if stage == election.Renomination.Name && day.After(c.Today()) {
		day = c.LaterOfTodayAnd(c.Deadlines().LastWorkday(day).AddDays(-1))
	}
	return map[string]calendar.Date{stage: day}
}

// revettingDay returns the day of the final list, or the eve of the next ballot once that list is published.
func (c electionCase) revettingDay() calendar.Date {
	if _, isListed := c.announced[election.Final.Name]; !isListed {
		return c.facts.Due(election.Final.Name)
	}
	poll := calendar.Later(c.facts.Day, c.facts.Next)
	wasHeld := len(c.ballots.opened) > 0 && !c.lastBallotDay().Before(poll.Start())
	if wasHeld { // the next ballot has no day yet
		poll = c.facts.Day.AddDays(int(c.Filing().Figures["second_ballot"]))
	}
	return poll.AddDays(-1)
}

// announceWithdrawal publishes the answer to a stage in which candidates leave, and sends the street a copy.
func (c electionCase) announceWithdrawal(stage procedure.Stage) {
	c.postNotices(stage.Name, procedure.Submit)
	if !c.UsesNewPath(gate.WithdrawalIsReported.At(c.Today())) {
		return
	}

	why := "选举委员会已办理「" + stage.Title + "」，变动见公告"
	switch {
	case !c.facts.TooFewCandidates:
	case stage.Name == election.StandDown.Name:
		why += "。候选人不足，补充提名和街道审查须在投票日前一天办结；无法按期完成的，请在此之前改期"
	case stage.Name == election.EarlyLeave.Name:
		why += "。候选人不足，投票无法开始：请督促补充提名，并尽快审查"
	}

	c.arrangements.pendingChanges++ // the poll must not open while the copy is being sent
	c.CopyTo(why, election.Review.Seat, "")
	c.arrangements.pendingChanges--
}

// reportHeldUpPoll sends the street a copy if the polling day has begun without a final list of
// candidates or of voters.
func (c electionCase) reportHeldUpPoll(day calendar.Date) {
	var lacking string
	switch {
	case c.candidates.renominating || !c.candidates.published:
		lacking = "候选人"
	case c.roll.renewing:
		lacking = "选民名单"
	default:
		return
	}
	if c.UsesNewPath(gate.HeldUpPollIsReported.At(c.Today())) {
		why := lacking + "尚未确定，" + day.Long() +
			"的投票无法开始。请通知投票站和居民，并督促办理；当天无法投票的，待该环节办结后另定日期"
		c.CopyTo(why, election.Review.Seat, "")
	}
}
