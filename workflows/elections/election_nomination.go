package elections

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
)

// selectCandidates runs the nominations, in parallel with objections to the roll, and publishes the final list.
func (c electionCase) selectCandidates() {
	c.postNotices(election.Registered, procedure.NoAnswer)

	var nominatedOn calendar.Date
	c.Together(func(lane caserun.Case) {
		c.onLane(lane).hearRollObjections()
	}, func(lane caserun.Case) {
		c.onLane(lane).nominate()
		nominatedOn = lane.Deadlines().ReachedDay()
	})
	if !c.facts.Has(election.DatedByEntry) { // the final list may have been posted while the case waited for objections
		c.Deadlines().ReachedOn(nominatedOn)
	}

	c.publishFinalList()
	// in histories from before the amendment, any form may have moved the day until here
	if c.Amendments(election.MoveDay) == 0 {
		c.roll.madeFor = c.facts.Day
	}
}

// nominate has people nominated and vetted until enough are eligible, publishes them, and preselects if
// there are too many.
func (c electionCase) nominate() {
	// onlyToFill is set if the nomination is repeated only because the vetting has left too few.
	var onlyToFill []caserun.Option
	for round := 1; !c.IsOver(); round++ {
		about := c.awaitPartyElection()
		step := election.Nomination.Name
		opened, closed := c.facts.Days["nomination_from"], c.facts.Days["nomination_to"]
		if round > 1 {
			opened, closed = calendar.Date{}, calendar.Date{} // a replacement follows the vetting, and not a wait
			about = "街道审查后，须更换或补足被提名人"
			step = election.Vetting.Name // a replacement has as long as the vetting
		}

		nominated := c.Decide(election.Nomination,
			append(onlyToFill, caserun.DueOn(c.facts.Due(step)), caserun.About(about), c.datedFrom(opened))...)
		if nominated == procedure.NoAnswer && onlyToFill != nil {
			break
		}

		c.awaitNominations()
		for c.facts.Incomplete && !c.IsOver() {
			c.Decide(
				election.Nomination,
				caserun.DueOn(c.facts.Due(election.Vetting.Name)),
				caserun.About("被提名人不足，补足后方可提交街道审查"),
				c.untilEnoughAreNominated(),
				c.datedFrom(closed),
			)
		}

		answer := c.decideByPlan(
			election.Vetting,
			c.aboutNominees(),
			followedBy(c.describeAfterVetting()),
			c.datedFrom(closed),
		)
		tooFew := c.takeTooFewCandidates()
		if answer == procedure.Agree && !tooFew {
			break
		}

		onlyToFill = nil
		if answer == procedure.Agree {
			onlyToFill = []caserun.Option{c.untilEnoughAreNominated()}
		}
	}

	c.postNotices(election.Vetting.Name, procedure.Agree)
	if c.facts.Has(election.NomineesByTask) {
		c.publishNomineesByTask()
	}
	c.preselect()
}

// aboutNominees returns the task subject that warns the vetting office of nominees who are not on the roll.
func (c electionCase) aboutNominees() caserun.Option {
	if c.facts.Unlisted == 0 {
		return caserun.About("")
	}
	return caserun.About(fmt.Sprintf("有 %d 位被提名人不在选民名单上，请核实是否具有被选举权", c.facts.Unlisted))
}

// awaitNominations waits until the announced last day for nominations has ended. Meanwhile an amendment can add
// further nominations.
func (c electionCase) awaitNominations() {
	last := c.facts.Due(election.Nomination.Name)
	if c.Today().After(last) || c.lacksNominationWindow() {
		return
	}
	if c.facts.Has(election.AdditionsByTask) {
		c.takeNominationsByTask(last)
		return
	}
	c.awaitEndOfNominations(last)
}

func (c electionCase) awaitEndOfNominations(last calendar.Date) {
	c.awaitMoment(election.WaitNominations, "提名截止", last.End(), election.Nomination.Basis)
}

// preselect has a pre-selection (预选) held and published if there are too many nominees.
func (c electionCase) preselect() {
	if !c.facts.Crowded {
		return
	}
	if answer := c.decideByPlan(election.Preselection, caserun.Until(c.watchCrowding())); answer != procedure.NoAnswer {
		c.postNotices(election.Preselection.Name, answer)
	}
}

// publishFinalList publishes the candidates, after a further nomination where too few are left, or a pre-selection that
// a correction has made necessary.
func (c electionCase) publishFinalList() {
	c.candidates.published = false
	for again := true; again && !c.IsOver(); {
		if c.candidates.crowdings > 0 {
			c.preselect()
		}
		corrected := c.watchCrowding()
		answer := c.decideByPlan(election.Final, caserun.Until(corrected))
		again = answer == election.Nominate || corrected()
		if answer == election.Nominate {
			c.renominate()
			c.preselect()
		}
	}

	c.postNotices(election.Final.Name, procedure.Submit)
	c.candidates.published = true
	if c.facts.Has(election.RollChangesWithFinalList) {
		c.reportCutOfRoll()
	}
}

// renominate has further people nominated (补充提名) and vetted until there are enough, and publishes the result. It
// stops asking if a correction shows that nobody is missing, unless the street has demanded a replacement.
func (c electionCase) renominate() {
	vetted := procedure.NoAnswer
	for again := true; again; {
		var onlyToFill []caserun.Option
		if vetted != election.Replace {
			onlyToFill = []caserun.Option{c.untilEnoughAreNominated()}
		}
		if c.decideBeforePoll(election.Renomination, onlyToFill...) == procedure.NoAnswer {
			break
		}
		vetted = c.decideBeforePoll(election.Revetting, c.aboutNominees())
		again = c.takeTooFewCandidates() || vetted == election.Replace
	}
	if vetted != procedure.NoAnswer {
		c.postNotices(election.Revetting.Name, procedure.Agree)
	}
}

// awaitPartyElection waits, if the rules say so, for the Party's election, which by custom comes first. The wait
// ends with that election or on the last day for nominations. It returns a remark for the nomination task if that
// election is not complete.
func (c electionCase) awaitPartyElection() string {
	number, order := c.Links().PrecedingSibling(), c.Filing().Figures[election.OrderFigure]
	if number == "" || order == election.AnyOrder {
		return ""
	}

	last := c.facts.Days["nomination_to"].Start()
	if order == election.OrderWaits {
		c.Await(procedure.Waiting{
			What:         procedure.WaitChild,
			For:          "社区党组织换届（" + number + "）办结",
			AwaitedParty: procedure.Time,
			Outside:      true,
			Until:        &last,
			Basis: procedure.Basis{
				Text:   "各地普遍做法：党组织先于居民委员会换届",
				Tag:    rules.FromMemory,
				Figure: election.OrderFigure,
			},
		}, func() bool { return c.Links().Predecessor() != nil })
	}

	switch o := c.Links().Predecessor(); {
	case o == nil:
		return "本待办发出时，社区党组织换届 " + number + " 尚未办结"
	case o.State == procedure.Completed || o.State == "":
		return ""
	default:
		return "社区党组织换届 " + number + " 未选出：" + o.Result
	}
}
