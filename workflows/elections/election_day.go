package elections

import (
	"cmp"
	"maps"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// This file prepares the polling day of an election and waits for it. It also handles a decision (an amendment) that
// moves the day.

// applyNewDay carries out the amendment that moves the election day: it publishes the notices, redates the open tasks,
// and has an outdated roll and the polling arrangements published again. Announced periods keep their days.
func (c electionCase) applyNewDay() {
	c.arrangements.pendingChanges++
	defer func() { c.arrangements.pendingChanges-- }()
	c.postNotices(election.MoveDay.Name, procedure.Submit)
	c.markRollIfOutdated()
	c.redatePlanned()
	c.Together(
		func(lane caserun.Case) { c.onLane(lane).renewRoll() },
		func(lane caserun.Case) {
			if c.arrangements.published {
				c.onLane(lane).publishArrangements()
			}
		})
}

// redatePlanned moves each open task with a fixed due day to its stage's day in the election plan, unless
// that day has passed.
func (c electionCase) redatePlanned() {
	unplanned := map[string]calendar.Date{}
	maps.Copy(unplanned, c.renominationDays())
	if !c.facts.Has(election.MeetingDueByPlan) {
		unplanned[election.Meeting.Name] = c.facts.Day
	}

	due := func(stage string) calendar.Date { return cmp.Or(unplanned[stage], c.facts.Due(stage)) }
	c.Deadlines().RedateFixedTasks("按新的选举日重排", due)
}

// applyNextDay carries out the amendment that moves the day of a further ballot.
func (c electionCase) applyNextDay() {
	c.postNotices(election.MoveNext.Name, procedure.Submit)
	days := c.renominationDays()
	c.Deadlines().RedateFixedTasks("按新的投票日重排", func(stage string) calendar.Date { return days[stage] })
}

// watchDayMoves returns a condition that becomes true when the day of a ballot is next moved.
func (c electionCase) watchDayMoves() func() bool {
	moves := func() int { return c.Amendments(election.MoveDay) + c.Amendments(election.MoveNext) }
	before := moves()
	return func() bool { return moves() != before }
}

// preparePoll publishes the polling arrangements and waits for election day. If meet is set, the final list has just
// been published, and the candidates meet the residents meanwhile. It returns false if the preparations end too late
// for that day (see awaitPoll).
func (c electionCase) preparePoll(meet bool) (inTime bool) {
	if c.hasFormerPreparations() {
		return c.prepareFormerPoll(meet)
	}

	c.arrangements.inFinalList = meet
	polling := false
	prepare := func(lane caserun.Case) {
		c.onLane(lane).publishArrangements()
		inTime = c.onLane(lane).awaitPoll(election.WaitPolling, &c.facts.Day)
		polling = true
	}

	if meet && c.hasCandidatesMeeting() {
		c.Together(func(lane caserun.Case) { c.onLane(lane).askForMeeting(func() bool { return polling }) }, prepare)
	} else {
		prepare(c.Case)
	}
	return inTime
}

// hasCandidatesMeeting reports whether the local rules have the candidates meet the residents.
func (c electionCase) hasCandidatesMeeting() bool {
	return election.HasCandidatesMeeting(c.Filing().Figures) && c.UsesNewPath(gate.CandidatesMeeting)
}

// askForMeeting keeps the task of the candidates' meeting open until polls is true. No law sets the meeting's day, so
// the task has until election day.
func (c electionCase) askForMeeting(polls func() bool) {
	if c.facts.Has(election.MeetingDueByPlan) {
		c.askForMeetingByPlan(polls)
		return
	}
	c.Decide(election.Meeting, caserun.DueOn(c.facts.Day), caserun.Until(polls))
}

// publishArrangements has the polling places and the proxies entered and published, and keeps both open until their
// last days. Both notices name the election day, so this is repeated if the day moves meanwhile. If a correction
// changes whether there are proxies, only those are asked again.
func (c electionCase) publishArrangements() {
	c.arrangements.published = false
	for again := true; again && !c.IsOver(); {
		placed := c.arrangements.inFinalList
		asksPlaces := !placed && !c.arrangements.keepsPlaces
		c.arrangements.inFinalList, c.arrangements.keepsPlaces = false, false
		if asksPlaces {
			c.postNotices(election.Place.Name, c.decideByPlan(election.Place))
		}

		dayMoved, modes := c.watchDayMoves(), c.arrangements.modeChanges
		outdated := func() bool { return dayMoved() || c.arrangements.modeChanges != modes }
		c.keepArrangementsOpen(placed, outdated)

		again = outdated()
		c.arrangements.keepsPlaces = again && !dayMoved()
	}
	c.arrangements.published = true
}

// keepArrangementsOpen calls keepOpen for the polling places and for the proxies. It first has the proxies published,
// unless there are none or the final list has done so (inFinalList).
func (c electionCase) keepArrangementsOpen(inFinalList bool, outdated func() bool) {
	if c.hasFormerArrangements() {
		c.keepFormerArrangementsOpen(outdated)
		return
	}

	c.Together(
		func(lane caserun.Case) { c.onLane(lane).keepOpen(election.Place, outdated) },
		func(lane caserun.Case) {
			isListed := (inFinalList || c.facts.Proxies == 0) && c.facts.Mode != rules.ResidentReps
			if isListed || c.onLane(lane).publishProxies(outdated) {
				c.onLane(lane).keepOpen(election.Proxies, outdated)
			}
		})
}

// publishProxies has the proxies entered until outdated is true, and reports whether it has published a list.
func (c electionCase) publishProxies(outdated func() bool) bool {
	// representatives vote themselves (art. 19)
	if c.facts.Mode == rules.ResidentReps || c.askForProxies(outdated) != procedure.Submit {
		return false
	}
	c.postNotices(election.Proxies.Name, procedure.Submit)
	return true
}

// keepOpen waits until the last lawful day of Place or Proxies has ended or outdated is true. Meanwhile an amendment
// can add to that stage.
func (c electionCase) keepOpen(stage procedure.Stage, outdated func() bool) {
	last := election.LastDayOf(stage, c.facts.Day, c.Filing().Figures)
	if c.Today().After(last) || outdated() {
		return
	}
	if c.facts.Has(election.AdditionsByTask) {
		c.keepOpenByTask(stage, last, outdated)
		return
	}
	c.awaitEndOfAdditions(stage, last, outdated)
}

func (c electionCase) awaitEndOfAdditions(stage procedure.Stage, last calendar.Date, outdated func() bool) {
	c.awaitMomentOr(stage.OptionalDuring, stage.Title+"截止", last.End(), stage.Basis, outdated)
}

// watchArrangements has changed polling places and further proxies published.
func (c electionCase) watchArrangements() {
	publish := func(stage procedure.Stage) func(caserun.Case) {
		return func(lane caserun.Case) { c.onLane(lane).postNotices(stage.Name, procedure.Submit) }
	}
	c.OnAmendment(election.ChangePlace, publish(election.Place))
	c.OnAmendment(election.MoreProxies, publish(election.Proxies))
}

// askForProxies runs the stage that lists proxy voters. Its task closes when moved is true, or on election day if no
// proxy is entered.
func (c electionCase) askForProxies(moved func() bool) (answer procedure.Answer) {
	if !c.UsesNewPath(gate.ProxiesEndAtPoll) {
		return c.askForProxiesBeyondPoll(moved)
	}

	poll := c.facts.Day.Start()
	begun := false
	ended := false

	c.Together(
		func(lane caserun.Case) {
			answer = c.onLane(lane).decideByPlan(election.Proxies, caserun.Until(func() bool {
				return moved() || (begun && c.facts.Proxies == 0)
			}))
			ended = true
		},
		func(c caserun.Case) { begun = !c.WaitUntil(&poll, "投票日", func() bool { return ended }) })
	return answer
}

// awaitNextBallot waits for the next ballot's day, and reports whether the preparations ended in time for it (see
// awaitPoll). tied says whether that ballot is a tie-break, which matters only to earlier versions.
func (c electionCase) awaitNextBallot(tied bool) (inTime bool) {
	if !c.UsesNewPath(gate.WaitForNextBallot) || c.offersWithdrawals() {
		return c.awaitFormerNextBallot(tied)
	}
	return c.awaitPoll(election.WaitNextBallot, &c.facts.Next)
}

// awaitPoll waits for the voting day *day, which an amendment may move, and for pending preparations; what is the
// wait's code. It returns false if the preparations outlast the day, or if the day began with too few candidates and
// the rules then forbid the vote.
func (c electionCase) awaitPoll(what string, day *calendar.Date) (inTime bool) {
	for again := true; again && !c.IsOver() && !c.isResultOutdated(); {
		dayMoved := c.watchDayMoves()
		moved := func() bool { return dayMoved() || c.isResultOutdated() }
		c.awaitMomentOr(what, "投票日", day.Start(), c.counting.Basis, moved)
		if inTime = c.arrangements.pendingChanges == 0; !inTime {
			lacking := c.candidates.renominating
			if !moved() {
				c.reportHeldUpPoll(*day)
			}
			c.WaitUntil(nil, "投票前的准备", func() bool { return moved() || c.arrangements.pendingChanges == 0 })
			inTime = !c.Today().After(*day) && (!lacking || c.votesAfterShortage())
		}
		again = moved()
	}
	return inTime
}

// votesAfterShortage reports whether the rules let the vote go ahead on a polling day that began with too few
// candidates.
func (c electionCase) votesAfterShortage() bool {
	return c.Filing().Figures[election.ShortageFigure] == election.SameDay || c.lacksShortageRule()
}

// followWithdrawal publishes a withdrawal before the polling day, and has further people nominated if too few
// candidates remain.
func (c electionCase) followWithdrawal() {
	c.announceWithdrawal(election.StandDown)
	c.refillCandidates()
}
