package elections

import (
	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file has the former steps of an election between its final list of candidates and a poll. See former.go.

// hasFormerPreparations reports whether the case prepares a poll with prepareFormerPoll.
func (c electionCase) hasFormerPreparations() bool {
	return !c.staysOpenUntilPoll() || c.facts.Has(election.ArrangementsByTask)
}

// staysOpenUntilPoll reports whether the candidates' meeting and withdrawals can be entered until the poll begins.
func (c electionCase) staysOpenUntilPoll() bool {
	return c.facts.Timed && c.UsesNewPath(gate.OpenUntilPoll)
}

// prepareFormerPoll is preparePoll with tasks for the arrangements and for withdrawals. Without staysOpenUntilPoll, the
// wait for election day begins only when all tasks have ended.
func (c electionCase) prepareFormerPoll(meet bool) (inTime bool) {
	open, polling := c.staysOpenUntilPoll(), false
	polls := func() bool { return polling }
	c.arrangements.inFinalList = meet && !c.facts.Has(election.ArrangementsByTask)

	var work []func(caserun.Case)
	if meet && c.hasCandidatesMeeting() {
		work = append(work, func(lane caserun.Case) { c.onLane(lane).askForMeeting(polls) })
	}
	work = append(work, func(lane caserun.Case) {
		c.onLane(lane).publishArrangements()
		if open {
			inTime = c.onLane(lane).awaitPoll(election.WaitPolling, &c.facts.Day)
			polling = true
		}
	})
	if may := c.offersWithdrawals(); may && open {
		work = append(work, func(lane caserun.Case) { c.onLane(lane).handleWithdrawals(polls) })
	} else if may {
		work = append(work, func(lane caserun.Case) { c.onLane(lane).handleEarlyWithdrawals() })
	}

	if len(work) == 1 {
		work[0](c.Case)
	} else {
		c.Together(work...)
	}

	if !open {
		return c.awaitPoll(election.WaitPolling, &c.facts.Day)
	}
	return inTime
}

// noMeetingDoubt tells the street at its review that the poll has closed the task of the candidates' meeting.
const noMeetingDoubt = "候选人见面会未登记，请核实是否召开"

// askForMeetingByPlan is askForMeeting with a task that is due on its planned day. It notes if the task has closed
// without an answer, where the meeting cannot be entered later.
func (c electionCase) askForMeetingByPlan(polls func() bool) {
	answer := c.decideByPlan(election.Meeting, caserun.Until(polls))
	c.doubts.noMeeting = answer == procedure.NoAnswer && c.facts.Has(election.NoLateMeeting)
}

// hasFormerArrangements reports whether the case publishes its proxies with keepFormerArrangementsOpen.
func (c electionCase) hasFormerArrangements() bool {
	return !c.keepsArrangementsOpen() || c.facts.Has(election.ArrangementsByTask)
}

// keepsArrangementsOpen reports whether the places and proxies can be changed after their publication.
func (c electionCase) keepsArrangementsOpen() bool {
	return c.facts.Timed && c.UsesNewPath(gate.ArrangementsStayOpen)
}

// keepFormerArrangementsOpen is keepArrangementsOpen with a task for the proxies even if there are none.
func (c electionCase) keepFormerArrangementsOpen(outdated func() bool) {
	if !c.keepsArrangementsOpen() {
		c.publishProxies(outdated)
		return
	}

	c.Together(
		func(lane caserun.Case) { c.onLane(lane).keepOpen(election.Place, outdated) },
		func(lane caserun.Case) {
			if c.onLane(lane).publishProxies(outdated) {
				c.onLane(lane).keepOpen(election.Proxies, outdated)
			}
		})
}

// keepOpenByTask keeps an optional task of Place or Proxies open, until the day last has ended or outdated is true.
func (c electionCase) keepOpenByTask(stage procedure.Stage, last calendar.Date, outdated func() bool) {
	does := "补充或更改已公布的" + stage.Title + "（如无，无需办理）"
	about := caserun.About("已公布。截至" + last.Long() + "可再次提交，无变化的无需办理")
	// It is possible that no list of proxies has been published yet, so the texts must not refer to one.
	if !c.facts.Has(election.ArrangementsByTask) && stage.Name == election.Proxies.Name {
		does = "登记并公布新收到的委托（如无，无需办理）"
		about = caserun.About("截至" + last.Long() + "可登记委托，无委托的无需办理")
	}

	closed := false
	c.Together(
		func(lane caserun.Case) {
			c.onLane(lane).awaitEndOfAdditions(stage, last, outdated)
			closed = true
		},
		func(lane caserun.Case) {
			for !closed &&
				lane.Decide(stage, caserun.Worded(does), about,
					caserun.Until(func() bool { return closed })) == procedure.Submit {
				c.onLane(lane).postNotices(stage.Name, procedure.Submit)
			}
		})
}

// askForProxiesBeyondPoll is askForProxies with a task that election day does not close.
func (c electionCase) askForProxiesBeyondPoll(moved func() bool) procedure.Answer {
	return c.decideByPlan(election.Proxies, caserun.Until(moved))
}

// awaitFormerNextBallot is awaitNextBallot with a task for withdrawals, unless the ballot is a tie-break (tied). The
// oldest cases give the wait the code of election day.
func (c electionCase) awaitFormerNextBallot(tied bool) (inTime bool) {
	what := election.WaitPolling
	if c.UsesNewPath(gate.WaitForNextBallot) {
		what = election.WaitNextBallot
	}
	if !c.offersWithdrawals() || tied || !c.Today().Before(c.facts.Next) ||
		!c.UsesNewPath(gate.WithdrawalsBeforeNextBallot) {
		return c.awaitPoll(what, &c.facts.Next)
	}

	polling := false
	c.Together(
		func(lane caserun.Case) {
			inTime = c.onLane(lane).awaitPoll(what, &c.facts.Next)
			polling = true
		},
		func(lane caserun.Case) { c.onLane(lane).handleWithdrawals(func() bool { return polling }) })
	return inTime
}

// lacksShortageRule reports whether the case is older than the rule on a polling day that begins with too few
// candidates. Its vote goes ahead.
func (c electionCase) lacksShortageRule() bool {
	_, isSet := c.Filing().Figures[election.ShortageFigure]
	return !isSet || !c.UsesNewPath(gate.ShortageOnPollingDay)
}

// offersWithdrawals reports whether a task stays open for candidates' withdrawals. Otherwise they are an amendment.
func (c electionCase) offersWithdrawals() bool {
	_, may := c.Filing().Figures[election.StandDownFigure]
	return may && c.facts.Has(election.WithdrawalsByTask)
}

// handleWithdrawals keeps a task open for candidates' withdrawals until late is true.
func (c electionCase) handleWithdrawals(late func() bool) {
	for !late() && c.Decide(election.StandDown, caserun.Until(late)) == procedure.Submit {
		c.followWithdrawal()
	}
}

// handleEarlyWithdrawals runs handleWithdrawals until some days before the poll.
func (c electionCase) handleEarlyWithdrawals() {
	last, late := c.facts.Day.AddDays(-int(c.Filing().Figures[election.StandDownFigure])), false
	if c.Today().After(last) {
		return
	}
	c.Together(
		func(lane caserun.Case) {
			c.onLane(lane).awaitMoment(election.StandDown.Name, "候选人书面退出的最后一天", last.End(),
				election.StandDown.Basis)
			late = true
		},
		func(lane caserun.Case) { c.onLane(lane).handleWithdrawals(func() bool { return late }) })
}
