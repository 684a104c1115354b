package elections

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// The files former*.go have the steps that only older cases take. These differ in three ways (docs/versions.md):
//
//   - c.facts.Has asks whether the case was filed under an earlier version of the steps, with the named difference.
//   - c.UsesNewPath is false for a case of any version that passed that point before the code changed.
//   - c.facts.Timed is false in the facts of the first releases, whose periods had no announced last days.
//
// This file has the former steps of an election up to its final list of candidates.

// republishUnstoredRoll is republishRoll for a case from before the platform stored the voters' roll.
func (c electionCase) republishUnstoredRoll() {
	if !c.publishOrResumeRoll() && c.UsesNewPath(gate.ObjectionsToRenewedRoll) {
		c.hearRollObjections()
	}
}

// answerObjectionsToUnstoredRoll is answerObjections for such a case.
func (c electionCase) answerObjectionsToUnstoredRoll(outdated func() bool) {
	answer := c.decideByPlan(election.Objections, caserun.Until(outdated))
	if answer != procedure.NoAnswer {
		c.roll.unheard = false
		c.postNotices(election.Objections.Name, answer)
	}
}

// lacksNominationWindow reports whether the vetting follows the nomination at once, even before the last day.
func (c electionCase) lacksNominationWindow() bool {
	return !c.facts.Timed || !c.UsesNewPath(gate.NominationWindow)
}

// takeNominationsByTask keeps an optional task open for further nominations, until the day last has ended.
func (c electionCase) takeNominationsByTask(last calendar.Date) {
	closed := false
	c.Together(
		func(lane caserun.Case) {
			c.onLane(lane).awaitEndOfNominations(last)
			closed = true
		},
		func(lane caserun.Case) {
			does := caserun.Worded("登记新收到的提名（如无，无需办理）")
			about := caserun.About("已登记。" + last.Long() + "截止前收到新提名的，请再次提交；如无，无需办理")
			for more := true; more && !closed; {
				more = lane.Decide(election.Nomination, does, about,
					caserun.Until(func() bool { return closed })) == procedure.Submit
			}
		})
}

// publishNomineesByTask has the election committee publish the vetted nominees.
func (c electionCase) publishNomineesByTask() {
	c.decideAndAnnounce(election.Nominees)
}

// reportCutOfRoll sends the street a copy if the final list has lowered the number of voters, which lowers the quorum.
func (c electionCase) reportCutOfRoll() {
	if c.facts.CutFrom == 0 || !c.UsesNewPath(gate.CutOfRollIsReported) {
		return
	}
	why := fmt.Sprintf("选举委员会公布正式候选人时，将选民人数由 %d 人减为 %d 人，未写明除名人员。选举是否有效按 %[2]d 人计算，请在投票前核实",
		c.facts.CutFrom, c.facts.Voters)
	c.CopyTo(why, election.Review.Seat, "")
}
