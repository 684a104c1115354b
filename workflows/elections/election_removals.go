package elections

import (
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// watchRemovals registers the handlers for four changes during an election: a correction of the list of voters, more
// voters for a mobile ballot box, a change of the election committee, and the disqualification of a candidate.
func (c electionCase) watchRemovals() {
	for _, stage := range []procedure.Stage{election.CorrectRoll, election.AddMobileVoters, election.ChangeOrganisers} {
		c.OnAmendment(stage, func(lane caserun.Case) { c.onLane(lane).postAmendmentNotice(stage) })
	}
	c.OnAmendment(election.Disqualify, func(lane caserun.Case) { c.onLane(lane).followDisqualification() })
}

func (c electionCase) postAmendmentNotice(stage procedure.Stage) {
	if notice, has := c.facts.AmendmentNotice(stage.Name); has {
		c.Post(notice)
	}
}

// followDisqualification publishes the street's decision. It then has the main lane revise the result or ask for the
// final list anew, or has further people nominated if the published candidates are too few.
func (c electionCase) followDisqualification() {
	c.postAmendmentNotice(election.Disqualify)
	switch {
	case c.facts.Revises:
		c.ballot.corrections++
	case !c.candidates.published:
		c.candidates.crowdings++
	default:
		c.refillCandidates()
	}
}

// refillCandidates has further people nominated if too few candidates are left, unless that is under way. The
// poll waits for it.
func (c electionCase) refillCandidates() {
	if !c.facts.TooFewCandidates || c.candidates.renominating {
		return
	}
	c.arrangements.pendingChanges++
	c.candidates.renominating = true
	c.renominate()
	c.candidates.renominating = false
	c.arrangements.pendingChanges--
}
