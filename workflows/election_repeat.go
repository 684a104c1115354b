package workflows

import (
	"gongzhi/internal/features/elections/count"
	"gongzhi/internal/features/elections/electorate"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/electing"
)

func (c electionCase) endWhenVoid() {
	c.OnDemand(election.Annul, func(by string) {
		c.Report(procedure.VoteResult{Void: true})
		c.end(procedure.Outcome{State: election.VoidState, Result: "选举经认定无效（" + by + "），须重新选举"}, procedure.SystemEngine, "")
	})
}

// recount counts the last ballot again, after its result was announced.
func (c electionCase) recount(n int, kind count.Kind) procedure.Counted {
	c.writeActivity("重新清点", tally.RecountBallot, nil, c.filing.Case, n)
	return c.count(n, kind, c.day())
}

// resume takes a repeated election from the step that its ruling names to the list of candidates.
func (c electionCase) resume() {
	r := *c.matter.Repeat
	if r.From == electing.FromCommittee {
		c.restart()
		return
	}
	c.Post(c.matter.RepeatPaper())
	c.CopyTo("请按重新选举的日期做好准备", election.Outgoing, "")
	c.roll.madeFor = r.RollFor
	if !r.RollFor.IsZero() {
		at := electorate.Place{District: c.filing.District, Community: c.matter.Community, Day: c.matter.Day.String()}
		c.writeActivity("沿用选民名单", voters.CopyElectorate, nil, r.Of, c.filing.Case, at, c.filing.Initiator.Title(), c.now(c.ctx))
		c.ageRoll()
	}
	if r.From == electing.FromCandidates && !c.matter.Partial {
		c.post(election.Registered, procedure.NoAnswer)
	}
	c.Together(func(k Case) { c.on(k).renewRoll() }, func(k Case) {
		if r.From == electing.FromCandidates {
			c.on(k).nominate()
		}
	})
	c.finalList()
}

// restart repeats every step but the audit of the outgoing chair.
func (c electionCase) restart() {
	if c.matter.Partial {
		c.prepareByElection()
		return
	}
	c.Post(c.matter.RepeatPaper())
	if c.matter.Chooser == election.Assembly {
		c.post(election.MeetingNotice.Name, c.by(election.MeetingNotice))
	}
	c.post(election.Committee.Name, c.by(election.Committee))
	c.post(election.Method.Name, c.by(election.Method))
	c.register()
	c.Forbid()
	c.stand()
}
