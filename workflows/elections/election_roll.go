package elections

import (
	"cmp"
	"time"

	electionactivities "gongzhi/activities/elections"
	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// The roll is the list of an election's registered voters. This file has it compiled and published, and has objections
// to it answered.

// electorateActivities names the activities of a voters' roll by method; its value is never used.
var electorateActivities *electionactivities.Rolls

// registerVoters waits until the registration of voters has ended, and then calls publishRoll.
func (c electionCase) registerVoters() {
	wait := procedure.Waiting{
		What:         election.WaitRegistration,
		For:          "选民登记",
		AwaitedParty: procedure.Time,
		Outside:      true,
		Until:        new(c.facts.Days["registration_to"].End()),
		Basis:        election.Roll.Basis,
		Segment:      election.Roll.Segment,
	}
	if !c.UsesNewPath(gate.RegistrationSegment) {
		wait.Segment = ""
	}

	c.Await(wait, caserun.Never)
	c.publishRoll(c.datedFrom(c.facts.Days["registration_from"])) // the notice on paper may have named another end
}

// publishRoll has the voters' roll submitted, and publishes its notices. If that is later than planned, it moves the
// last days for objections and for their answers. It returns false if the task has ended without an answer.
func (c electionCase) publishRoll(how ...caserun.Option) bool {
	answer := c.decideByPlan(election.Roll, how...)
	if c.IsOver() || answer == procedure.NoAnswer {
		return false
	}

	c.roll.unheard = true
	c.roll.published = c.Now()
	c.roll.madeFor = c.facts.Day
	c.roll.outdated = false
	// The days were counted when the form was sent. A signer after it makes the publication later.
	from := cmp.Or(c.postingDay(), c.Today())
	if c.facts.Timed && from.After(c.facts.Due(election.Roll.Name)) && c.UsesNewPath(gate.ObjectionsFromPublication) {
		for _, p := range [][2]string{{"objection", "roll_objection"}, {"decision", "objection_decision"}} {
			from = c.DeadlineFrom(from.Start(), p[1], calendar.Days(int(c.Filing().Figures[p[1]]))).Day
			c.facts.Days[p[0]] = from
		}
	}

	c.postNotices(election.Roll.Name, answer)
	return true
}

// markRollIfOutdated marks the roll for new verification if the election is postponed too long (Sichuan's rules, art.
// 17), and removes the mark if the day has been moved back.
func (c electionCase) markRollIfOutdated() {
	made := c.roll.madeFor
	if !made.IsZero() && c.facts.Day.After(made.AddDays(int(c.Filing().Figures["postponement"]))) {
		c.roll.outdated = true
	} else if c.roll.outdated && c.UsesNewPath(gate.RollHoldsAgain) {
		c.roll.outdated = false
	}
}

// renewRoll calls republishRoll until the roll is no longer outdated. It returns at once if another lane is
// already doing so.
func (c electionCase) renewRoll() {
	if !c.roll.outdated || c.roll.renewing {
		return
	}
	c.roll.renewing = true
	c.WaitUntil(nil, "选民名单", func() bool { return !c.roll.hearing })
	for c.roll.outdated && !c.IsOver() {
		c.republishRoll()
	}
	c.roll.renewing = false
}

// republishRoll reopens the voters' roll, has it published again, and hears the objections to it, since voters who are
// missing now may object too.
func (c electionCase) republishRoll() {
	if !c.UsesNewPath(gate.VotersRoll) {
		c.republishUnstoredRoll()
		return
	}

	c.Write("重新核实选民名单", electorateActivities.ReopenElectorate, nil, c.Filing().Case)
	if c.publishOrResumeRoll() {
		return
	}
	if !c.UsesNewPath(gate.ObjectionsToRenewedRoll) {
		c.settleRoll()
		return
	}
	c.hearRollObjections()
}

// publishOrResumeRoll has the reopened roll published. If the election day is moved back first, it calls resumeRoll
// instead, and reports that.
func (c electionCase) publishOrResumeRoll() (isResumed bool) {
	reopened := c.Now()
	if c.publishRoll(caserun.Until(func() bool { return !c.roll.outdated })) || c.IsOver() {
		return false
	}
	c.resumeRoll(reopened)
	return true
}

// resumeRoll returns to the published roll, which was reopened for an election day that has been moved back. It
// publishes what was changed since reopened.
func (c electionCase) resumeRoll(reopened time.Time) {
	if c.roll.unheard {
		c.hearRollObjections()
		return
	}
	if c.isRollCorrectedSince(reopened, c.facts.OnRoll) {
		c.postNotices(election.Objections.Name, procedure.Publish)
	}
	c.settleRoll()
}

// hearRollObjections waits out the period for objections to the roll, has them answered, publishes the outcome and
// makes the roll final. It returns early if the roll becomes outdated: the objections are then answered with those
// to the next roll.
func (c electionCase) hearRollObjections() {
	c.roll.hearing = true
	defer func() { c.roll.hearing = false }()
	outdated := func() bool { return c.roll.outdated }
	c.awaitMomentOr(election.WaitObjections, "对选民名单提出申诉", c.facts.Days["objection"].End(),
		election.Objections.Basis, outdated)
	if outdated() {
		return
	}

	if c.facts.Has(election.ObjectionsByTask) || !c.awaitUnchallengedRoll(outdated) {
		c.answerObjections(outdated)
	} else if !outdated() {
		c.roll.unheard = false
		c.settleRoll()
	}
}

// answerObjections runs the stage that answers the objections to the roll, publishes its outcome and makes the roll
// final. It does no more if the task closes because outdated is true.
func (c electionCase) answerObjections(outdated func() bool) {
	if !c.UsesNewPath(gate.VotersRoll) {
		c.answerObjectionsToUnstoredRoll(outdated)
		return
	}

	how := []caserun.Option{caserun.Until(outdated), caserun.Provided(c.checkRollReady)}
	if c.facts.OnRoll > 0 && !c.facts.Has(election.RollCorrectionNeedsOpinion) {
		how = append(how, caserun.Edited(withoutOpinions)) // the roll's page has recorded each change with its reason
	}
	answer := c.decideByPlan(election.Objections, how...)
	if answer == procedure.NoAnswer {
		return
	}

	c.roll.unheard = false
	if c.UsesNewPath(gate.RollCorrections) && c.isRollCorrected() {
		answer = procedure.Publish
	}
	c.postNotices(election.Objections.Name, answer)
	c.settleRoll()
}

// settleRoll makes the roll final.
func (c electionCase) settleRoll() {
	c.Write("确定选民名单", electorateActivities.SettleElectorate, nil, c.Filing().Case)
}

// withoutOpinions returns the stage with answers that need no opinion.
func withoutOpinions(s procedure.Stage) procedure.Stage {
	for i := range s.Options {
		s.Options[i].Opinion = false
	}
	return s
}

// isRollCorrected reports whether the roll differs from the published one, in which case a notice must say so (art.
// 17). It also stores the current number of voters in c.facts.OnRoll.
func (c electionCase) isRollCorrected() bool {
	return c.isRollCorrectedSince(c.roll.published, c.facts.Voters)
}

// isRollCorrectedSince is isRollCorrected for the roll as it was at a time, with so many voters.
func (c electionCase) isRollCorrectedSince(at time.Time, voters int64) bool {
	var changes electionactivities.Changes
	c.Read("核对名单的更正", electorateActivities.ElectorateChanges, &changes, c.Filing().Case, at, voters)
	c.facts.OnRoll = changes.Voters
	return changes.Corrected
}

// checkRollReady refuses to settle the roll while an objection is unanswered, or a voter is also on another
// community's roll.
func (c electionCase) checkRollReady(lane caserun.Case, _ string, _ procedure.Answer) error {
	at := electorate.Place{District: c.Filing().District, Community: c.facts.Community, Day: c.facts.Day.String()}
	return lane.CheckReady("核对选民名单", electorateActivities.ReadyElectorate, c.Filing().Case, at)
}

// awaitUnchallengedRoll reports whether the election needs no task for objections to its roll. If none is recorded when
// their period ends, it waits for the last day for answering them and looks again, because one may be typed late.
func (c electionCase) awaitUnchallengedRoll(outdated func() bool) bool {
	if !c.isRollUnchallenged() {
		return false
	}
	c.awaitMomentOr(election.WaitRollAnswers, "处理对选民名单的申诉", c.facts.Due(election.Objections.Name).End(),
		election.Objections.Basis, outdated)
	return outdated() || c.IsOver() || c.isRollUnchallenged()
}

func (c electionCase) isRollUnchallenged() (unchallenged bool) {
	if c.IsOver() {
		return false
	}
	at := electorate.Place{District: c.Filing().District, Community: c.facts.Community, Day: c.facts.Day.String()}
	c.Read("核对有无申诉", electorateActivities.IsElectorateUnchallenged, &unchallenged,
		c.Filing().Case, at, c.roll.published, c.facts.Voters)
	return unchallenged
}
