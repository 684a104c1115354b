package elections

import (
	"fmt"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Election is the workflow of the election of a residents' committee, from the announcement of its day to the handover.
func Election(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	c, err := openElectionCase(ctx, filing)
	if err != nil {
		return procedure.Outcome{}, err
	}

	if c.facts.Repeat != nil {
		c.prepareRepeat() // only the steps that the annulment of an earlier election has ordered again
	} else {
		c.announceElectionDay()
		c.chooseElectionCommittee()
		c.settleMethod()
		c.registerVoters()
		c.MakeIrrevocable() // the initiator can no longer withdraw the case, nor does it end with its parent
		c.selectCandidates()
	}

	// People vote, in further ballots or on a new day if need be, until the street accepts a result for its records.
	// The new committee takes over while the street reviews that result. Low turnout only brings a new day.
	// The election fails if a ruling annuls it or the case is ended early; the remaining steps then do nothing.
	elected := c.holdElection()
	keepResultOnEarlyEnd(c.Case) // the result stands, so an early end publishes no notice that the election has ended

	if c.facts.Has(election.HandoverAfterReview) {
		c.handOverAfterReview()
	}
	return c.closeAsElected(elected)
}

// openElectionCase opens the case of an election's filing.
func openElectionCase(ctx workflow.Context, filing procedure.Filing) (electionCase, error) {
	var facts election.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: []string{facts.Community}}
	}
	opened, err := caserun.Open(ctx, election.Procedure(), filing, &facts, describe)
	if err != nil {
		return electionCase{}, err
	}
	return newElectionCase(opened, &facts), nil
}

// announceElectionDay publishes the notices with which an election begins, and tells the outgoing committee.
func (c electionCase) announceElectionDay() {
	c.postNotices("", procedure.NoAnswer)
	c.CopyTo("请按选举日做好准备", election.Outgoing, "")
}

// closeAsElected reports the result to the cases that are linked to this one, and closes the case with it.
func (c electionCase) closeAsElected(elected procedure.Counted) (procedure.Outcome, error) {
	seats := c.facts.Chairs + c.facts.Vices + c.facts.Members
	result := fmt.Sprintf("新一届居民委员会已产生：应选 %d 人，当选 %d 人", seats, elected.Sitting)

	report := procedure.VoteResult{All: elected.Voters, Cast: elected.Returned, Seated: elected.Sitting, Text: result}
	c.Links().ReportVote(report)

	mandates := &procedure.Mandates{Seats: seats, Filled: elected.Sitting}
	return c.CloseWith(procedure.Outcome{State: procedure.Completed, Result: result, Mandates: mandates})
}

// holdElection prepares and runs the ballots, and returns the last result. If turnout was too low or the day was
// missed, it has a new day set and starts again.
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
	return c.runBallots(n, count.First, c.facts.Day)
}

// setNewDay has another election day set, and renews the roll and the nominations if they are now outdated.
func (c electionCase) setNewDay() {
	c.arrangements.published = false
	c.postNotices(election.NewDay.Name, c.Decide(election.NewDay))
	c.markRollIfOutdated()
	c.renewRoll()
	c.renominateAfterWithdrawals()
}

// postNotices publishes the notices that follow an answer to a stage (notices.json). The recorder adds the names.
func (c electionCase) postNotices(stage string, answer procedure.Answer) {
	c.postNoticesWithResult(stage, answer, procedure.Counted{}, c.postingDay())
}

// postNoticesWithResult is postNotices for notices that quote a ballot's result, and bear day unless it is zero.
func (c electionCase) postNoticesWithResult(
	stage string, answer procedure.Answer, result procedure.Counted, day calendar.Date,
) {
	if !c.IsOver() {
		c.announced[stage] = answer
	}
	for _, n := range c.facts.NoticesAfter(stage, answer) {
		if !n.Added || c.UsesNewPath(gate.AddedNotice.At(n.What)) {
			c.Deadlines().PostOn(day, c.facts.NoticeAfterCount(n.What, result))
		}
	}
}

// decideByPlan runs a stage that is due on its day of the election plan.
func (c electionCase) decideByPlan(s procedure.Stage, how ...caserun.Option) procedure.Answer {
	return c.Decide(s, append(how, caserun.DueOn(c.facts.Due(s.Name)))...)
}

// decideAndAnnounce runs a stage on its day of the election plan, and publishes the notices that follow its answer.
func (c electionCase) decideAndAnnounce(stage procedure.Stage, how ...caserun.Option) {
	c.postNotices(stage.Name, c.decideByPlan(stage, how...))
}

// chooseElectionCommittee runs the stage that publishes the audit of the outgoing chair. If an assembly chooses the
// election committee, the notice of its meeting is published in parallel. Then it runs the stage that chooses the
// committee.
func (c electionCase) chooseElectionCommittee() {
	beforeFiling := c.datedFrom(c.facts.Day.AddMonths(-12)) // the street may file the case after the work has begun
	audit := func(lane caserun.Case) { c.onLane(lane).decideAndAnnounce(election.Audit, beforeFiling) }
	callMeeting := func(lane caserun.Case) { c.onLane(lane).decideAndAnnounce(election.MeetingNotice, beforeFiling) }

	c.Repeatable(func() {
		if c.facts.Chooser == election.Assembly {
			c.Together(audit, callMeeting)
		} else {
			c.Together(audit)
		}
		c.decideAndAnnounce(election.Committee, beforeFiling)
	})
}

// settleMethod has the method of the election (选举办法) decided and published.
func (c electionCase) settleMethod() {
	c.decideAndAnnounce(election.Method)
}
