package elections

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/workflows/caserun"
)

// followCorrection runs after a mistake in the election's form has been corrected. It updates the due days, the
// notices, the candidates and the result.
func (c electionCase) followCorrection(made procedure.Correction) {
	if made.Ballot != 0 {
		return
	}
	var was election.Facts
	c.Fail(json.Unmarshal(made.FactsBefore, &was))
	is := *c.facts
	was.Lacking = is.Lacking // the workflow has cleared it
	if slices.Contains(made.Fields, "barred") {
		c.ballot.corrections++
	}
	if was.Day != is.Day {
		c.redatePlanned()
	}
	c.postMissingNotices(was)

	c.arrangements.pendingChanges++
	defer func() { c.arrangements.pendingChanges-- }()
	var work []func(caserun.Case)
	if was.Crowded != is.Crowded {
		c.candidates.crowdings++
	}
	if was.TooFewCandidates && !is.TooFewCandidates {
		c.candidates.completions++
	}
	if c.candidates.published && ((is.TooFewCandidates && !was.TooFewCandidates) || (is.Crowded && !was.Crowded)) {
		work = append(work, func(lane caserun.Case) { c.onLane(lane).repairFinalList() })
	}
	if (was.Mode == rules.ResidentReps) != (is.Mode == rules.ResidentReps) {
		c.arrangements.modeChanges++
		if c.arrangements.published {
			c.arrangements.keepsPlaces = true
			work = append(work, func(lane caserun.Case) { c.onLane(lane).publishArrangements() })
		}
	}
	if len(work) > 0 {
		c.Together(work...)
	}
}

// postMissingNotices publishes the notices that earlier answers would have published with the corrected facts,
// but not with was.
func (c electionCase) postMissingNotices(was election.Facts) {
	stages := []procedure.Stage{election.Method, election.Roll, election.Vetting, election.Nominees, election.Place}
	if _, again := c.announced[election.Place.Name]; !c.facts.Has(election.ArrangementsByTask) && !again {
		stages = append(stages, election.Final)
	}
	for _, stage := range stages {
		answer, announced := c.announced[stage.Name]
		for _, n := range c.facts.NoticesAfter(stage.Name, answer) {
			if announced && !slices.Contains(was.NoticesAfter(stage.Name, answer), n) {
				c.Post(c.facts.Notice(n.What))
			}
		}
	}
}

// repairFinalList has further people nominated if the published candidates are too few, and some preselected if
// they are too many.
func (c electionCase) repairFinalList() {
	c.candidates.published = false
	if c.facts.TooFewCandidates {
		c.renominate()
	}
	if c.facts.Crowded {
		c.preselect()
		c.publishFinalList()
	}
	c.candidates.published = true
}

// untilEnoughAreNominated ends a task that asks for the missing nominees once a correction shows that none is missing.
func (c electionCase) untilEnoughAreNominated() caserun.Option {
	before := c.candidates.completions
	return caserun.Until(func() bool { return c.candidates.completions != before })
}

// watchCrowding returns a condition that becomes true when a correction next changes whether a pre-selection is needed.
func (c electionCase) watchCrowding() func() bool {
	before := c.candidates.crowdings
	return func() bool { return c.candidates.crowdings != before }
}
