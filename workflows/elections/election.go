package elections

import (
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/features/elections/count"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Election is the workflow of the election of a residents' committee, from the announcement of its day to the handover.
func Election(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var matter election.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: matter.Title, Communities: []string{matter.Community}}
	}
	k, err := caserun.Open(ctx, election.Procedure(), filing, &matter, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := newElectionCase(k, &matter)

	if matter.Repeat != nil {
		c.prepareRepeat()
	} else {
		c.postNotices("", procedure.NoAnswer)
		c.CopyTo("请按选举日做好准备", election.Outgoing, "")
		c.prepareElection()
		c.registerVoters()
		c.MakeIrrevocable()
		c.selectCandidates()
	}
	elected := c.holdElection()
	keepResultOnEarlyEnd(c.Case)
	if matter.Has(election.HandoverAfterReview) {
		c.Together(c.listHandoverWork(caserun.Never)...)
	}
	mandates := &procedure.Mandates{Seats: matter.Chairs + matter.Vices + matter.Members, Filled: elected.Sitting}
	result := fmt.Sprintf("新一届居民委员会已产生：应选 %d 人，当选 %d 人", mandates.Seats, mandates.Filled)
	c.Links().ReportVote(procedure.VoteResult{All: elected.Voters, Cast: elected.Returned, Seated: elected.Sitting, Text: result})
	return c.CloseWith(procedure.Outcome{State: procedure.Completed, Result: result, Mandates: mandates})
}

// holdElection prepares and runs the ballots, and returns the last result. If turnout was too low or the day was missed, it has a
// new day set and starts again.
func (c electionCase) holdElection() (elected procedure.Counted) {
	c.holdBallots(func(standing int, _ procedure.Counted) {
		if c.IsOver() {
			return
		}
		var poll pollOutcome
		if standing > 0 {
			poll = c.resumePoll(standing)
		} else {
			poll = c.holdPoll(1, withCandidatesMeeting)
		}
		for poll.needsNewDay() {
			c.setNewDay()
			if c.IsOver() {
				break
			}
			poll = c.holdPoll(poll.ballot, withoutCandidatesMeeting) // the same people stand
		}
		elected = poll.result
	})
	return elected
}

// Whether the candidates meet the residents before a poll.
const (
	withCandidatesMeeting    = true
	withoutCandidatesMeeting = false
)

// pollOutcome is how the ballots that began on one election day have ended.
type pollOutcome struct {
	dayMissed bool // the preparations ended too late, so nobody voted
	result    procedure.Counted
	ballot    int // the number of the last ballot, or of the next one if a new day is needed
}

func (p pollOutcome) needsNewDay() bool {
	return p.dayMissed || p.result.State == rules.ElectionTooFew
}

// holdPoll prepares the election day, and runs the ballots from the n-th on.
func (c electionCase) holdPoll(n int, meet bool) pollOutcome {
	if !c.preparePoll(meet) {
		return pollOutcome{dayMissed: true, ballot: n}
	}
	return c.runBallots(n, count.First, c.matter.Day)
}

// setNewDay has another election day set, and repeats the steps that it outdates.
func (c electionCase) setNewDay() {
	c.arrangements.published = false
	c.postNotices(election.NewDay.Name, c.Decide(election.NewDay))
	c.markRollIfOutdated()
	c.renewRoll()
	c.renominateAfterWithdrawals()
}

// postNotices publishes the notices that follow an answer to a stage (notices.json). The recorder adds the names.
func (c electionCase) postNotices(stage string, answer procedure.Answer) {
	c.postNoticesWithResult(stage, answer, procedure.Counted{})
}

// postNoticesWithResult is postNotices for notices that quote a ballot's result.
func (c electionCase) postNoticesWithResult(stage string, answer procedure.Answer, result procedure.Counted) {
	if !c.IsOver() {
		c.announced[stage] = answer
	}
	for _, n := range c.matter.NoticesAfter(stage, answer) {
		if !n.Added || c.UsesNewPath(gate.AddedNotice.At(n.What)) {
			c.Post(c.matter.NoticeAfterCount(n.What, result))
		}
	}
}

// decideByPlan runs a stage that is due on its day of the election plan.
func (c electionCase) decideByPlan(s procedure.Stage, how ...caserun.Option) procedure.Answer {
	return c.Decide(s, append(how, caserun.DueOn(c.matter.Due(s.Name)))...)
}

// prepareElection has the outgoing chair's audit published, the election committee chosen, and the method settled.
func (c electionCase) prepareElection() {
	c.Repeatable(func() {
		pieces := []func(caserun.Case){func(k caserun.Case) {
			c.onLane(k).postNotices(election.Audit.Name, c.onLane(k).decideByPlan(election.Audit))
		}}
		if c.matter.Chooser == election.Assembly {
			pieces = append(pieces, func(k caserun.Case) {
				c.onLane(k).postNotices(election.MeetingNotice.Name, c.onLane(k).decideByPlan(election.MeetingNotice))
			})
		}
		c.Together(pieces...)
		c.postNotices(election.Committee.Name, c.decideByPlan(election.Committee))
	})
	c.postNotices(election.Method.Name, c.decideByPlan(election.Method))
}
