package elections

import (
	"cmp"
	"maps"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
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

// preparePoll publishes the polling arrangements and waits for election day. Meanwhile candidates may withdraw and, if
// meet is set, meet the residents. It returns false if the preparations end too late for that day (see awaitPoll).
func (c electionCase) preparePoll(meet bool) (inTime bool) {
	open, polling := c.facts.Timed && c.UsesNewPath(gate.OpenUntilPoll), false
	polls := func() bool { return polling }
	c.arrangements.inFinalList = meet && !c.facts.Has(election.ArrangementsByTask)

	work := []func(caserun.Case){
		func(lane caserun.Case) {
			c.onLane(lane).publishArrangements()
			if open {
				inTime = c.onLane(lane).awaitPoll(election.WaitPolling, &c.facts.Day)
				polling = true
			}
		},
	}

	if meet && election.HasCandidatesMeeting(c.Filing().Figures) && c.UsesNewPath(gate.CandidatesMeeting) {
		work = append([]func(caserun.Case){
			func(lane caserun.Case) { c.onLane(lane).askForMeeting(polls) },
		}, work...)
	}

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

// askForMeeting keeps the task of the candidates' meeting open until polls is true. No law sets the meeting's day, so
// the task has until election day, except with election.MeetingDueByPlan.
func (c electionCase) askForMeeting(polls func() bool) {
	var answer procedure.Answer
	if c.facts.Has(election.MeetingDueByPlan) {
		answer = c.decideByPlan(election.Meeting, caserun.Until(polls))
	} else {
		answer = c.Decide(election.Meeting, caserun.DueOn(c.facts.Day), caserun.Until(polls))
	}
	c.doubts.noMeeting = answer == procedure.NoAnswer && c.facts.Has(election.NoLateMeeting)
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
		if c.facts.Timed && c.UsesNewPath(gate.ArrangementsStayOpen) {
			c.Together(
				func(lane caserun.Case) { c.onLane(lane).keepOpen(election.Place, outdated) },
				func(lane caserun.Case) {
					isListed := !c.facts.Has(election.ArrangementsByTask) && (placed || c.facts.Proxies == 0) &&
						c.facts.Mode != rules.ResidentReps
					if isListed || c.onLane(lane).publishProxies(outdated) {
						c.onLane(lane).keepOpen(election.Proxies, outdated)
					}
				})
		} else {
			c.publishProxies(outdated)
		}

		again = outdated()
		c.arrangements.keepsPlaces = again && !dayMoved()
	}
	c.arrangements.published = true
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
// can add to that stage, or in earlier versions an optional task.
func (c electionCase) keepOpen(stage procedure.Stage, outdated func() bool) {
	last, closed := election.LastDayOf(stage, c.facts.Day, c.Filing().Figures), false
	if c.Today().After(last) || outdated() {
		return
	}

	awaitLastDay := func(lane caserun.Case) {
		c.onLane(lane).awaitMomentOr(stage.OptionalDuring, stage.Title+"截止", last.End(), stage.Basis, outdated)
		closed = true
	}
	if !c.facts.Has(election.AdditionsByTask) {
		awaitLastDay(c.Case)
		return
	}

	does := "补充或更改已公布的" + stage.Title + "（如无，无需办理）"
	about := caserun.About("已公布。截至" + last.Long() + "可再次提交，无变化的无需办理")
	// It is possible that no list of proxies has been published yet, so the texts must not refer to one.
	if !c.facts.Has(election.ArrangementsByTask) && stage.Name == election.Proxies.Name {
		does = "登记并公布新收到的委托（如无，无需办理）"
		about = caserun.About("截至" + last.Long() + "可登记委托，无委托的无需办理")
	}

	c.Together(
		awaitLastDay,
		func(lane caserun.Case) {
			for !closed &&
				lane.Decide(stage, caserun.Worded(does), about,
					caserun.Until(func() bool { return closed })) == procedure.Submit {
				c.onLane(lane).postNotices(stage.Name, procedure.Submit)
			}
		})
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
		return c.decideByPlan(election.Proxies, caserun.Until(moved))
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
// awaitPoll). Meanwhile candidates may withdraw, if the rules allow that and the ballot is not a tie-break (tied).
func (c electionCase) awaitNextBallot(tied bool) (inTime bool) {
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
// candidates. It is true for elections of earlier releases, which lack that rule.
func (c electionCase) votesAfterShortage() bool {
	choice, set := c.Filing().Figures[election.ShortageFigure]
	return !set || choice == election.SameDay || !c.UsesNewPath(gate.ShortageOnPollingDay)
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

// followWithdrawal publishes a withdrawal before the polling day, and has further people nominated if too few
// candidates remain.
func (c electionCase) followWithdrawal() {
	c.announceWithdrawal(election.StandDown)
	c.refillCandidates()
}

// handleEarlyWithdrawals runs handleWithdrawals until some days before the poll. It is the code
// path of older histories.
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
