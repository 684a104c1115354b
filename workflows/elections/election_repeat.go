package elections

import (
	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// This file handles an election that a ruling declares void, the repeated election that follows, and recounts.

// endWhenVoid registers the handler that ends the election as void when a ruling annuls it.
func (c electionCase) endWhenVoid() {
	c.Links().OnDemand(election.Annul, func(by string) {
		c.Links().ReportVote(procedure.VoteResult{Void: true})
		c.End(procedure.Outcome{
			State:  election.VoidState,
			Result: "选举经认定无效（" + by + "），须重新选举",
		}, procedure.SystemEngine)
	})
}

// recount has the sheets of ballot n entered, counted and witnessed again after its result was announced, and
// returns the result.
func (c electionCase) recount(n int, kind count.Kind) procedure.Counted {
	c.Write("重新清点", countActivities.RecountBallot, nil, c.Filing().Case, c.ballots.number(n))
	return c.countBallot(n, kind, c.Today())
}

// prepareRepeat runs a repeated election's steps, from the one that its ruling names until the final list of
// candidates is published.
func (c electionCase) prepareRepeat() {
	r := *c.facts.Repeat
	if r.From == elections.FromCommittee {
		c.repeatFromCommittee()
		return
	}

	c.Post(c.facts.RepeatNotice())
	c.CopyTo("请按重新选举的日期做好准备", election.Outgoing, "")
	c.roll.madeFor = r.RollFor
	if !r.RollFor.IsZero() {
		at := electorate.Place{District: c.Filing().District, Community: c.facts.Community, Day: c.facts.Day.String()}
		c.Write("沿用选民名单", electorateActivities.CopyElectorate, nil, r.Of, c.Filing().Case, at,
			c.Filing().Initiator.Title(), c.Now())
		c.markRollIfOutdated()
	}

	if r.From == elections.FromCandidates && !c.facts.Partial {
		c.postNotices(election.Registered, procedure.NoAnswer)
	}
	c.Together(func(lane caserun.Case) { c.onLane(lane).renewRoll() }, func(lane caserun.Case) {
		if r.From == elections.FromCandidates {
			c.onLane(lane).nominate()
		}
	})
	c.publishFinalList()
}

// repeatFromCommittee prepares a repeated election from the choice of the election committee to the list of
// candidates, and makes it irrevocable. Only the audit of the outgoing chair is not repeated. A partial repeat is
// prepared as a by-election.
func (c electionCase) repeatFromCommittee() {
	if c.facts.Partial {
		c.prepareByElection()
		return
	}

	c.Post(c.facts.RepeatNotice())
	c.Repeatable(func() {
		if c.facts.Chooser == election.Assembly {
			c.postNotices(election.MeetingNotice.Name, c.decideByPlan(election.MeetingNotice))
		}
		c.postNotices(election.Committee.Name, c.decideByPlan(election.Committee))
	})

	c.postNotices(election.Method.Name, c.decideByPlan(election.Method))
	c.registerVoters()
	c.MakeIrrevocable()
	c.selectCandidates()
}
