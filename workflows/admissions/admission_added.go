package admissions

import (
	"slices"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// The joint meeting may admit work for a community that the application does not name. That community is heard before
// the work is published. The decision stands unless the community or its street objects.

// decideApplication takes the application from the formal review to the decision that stands, and returns the answer
// that ends this part.
func (c admissionCase) decideApplication() procedure.Answer {
	var heard []string
	meeting := caserun.One(admission.Decision).Before(func(caserun.Case, bool) {
		heard = slices.Clone(c.facts.Communities)
	}).After(endDeferral)
	decision := c.Chain(c.formalReview(), c.hearings(), c.jointReview(), meeting)

	for decision == procedure.AgreeIf && c.hearAddedCommunities(heard) {
		heard = slices.Clone(c.facts.Communities)
		answer := c.Decide(admission.Decision, caserun.Edited(admission.AfterObjection))
		endDeferral(c.Case, answer)
		if answer == procedure.Object {
			return answer
		}
	}
	return decision
}

// endDeferral lets the period of the decision run again once a meeting has answered a case that was put off.
func endDeferral(c caserun.Case, answer procedure.Answer) {
	if answer != procedure.NoAnswer {
		c.Deadlines().EndDeferral(admission.DecisionClock)
	}
}

// hearAddedCommunities hears the communities that the meeting has added to those that were heard, and their streets
// unless they have been asked. It reports whether one of them objects.
func (c admissionCase) hearAddedCommunities(heard []string) (hasObjection bool) {
	added := c.findAddedCommunities(heard)
	if len(added) == 0 {
		return false
	}

	c.StopClock(c.RunningClock(admission.DecisionClock))
	c.noteHeardCommunities()
	c.followScope() // emergency work does not wait for a hearing
	names := slicex.Map(added, func(h procedure.Holder) string { return h.UnitName })
	news := "联席会议审定时新增" + listCommunities(names)
	c.CopyTo(news+"，听取其意见后公布", admission.Funding.Seat, "")

	hear := func(stage procedure.Stage, holders []procedure.Holder) func(caserun.Case) {
		return func(lane caserun.Case) {
			if len(holders) == 0 {
				return
			}

			var round *caserun.Round
			lane.Decide(
				stage,
				caserun.ToPeople(holders),
				caserun.InSeries(""), // it is the stage's next round, whichever units it asks
				caserun.Edited(admission.AfterDecision),
				caserun.About(news),
				caserun.Tracking(&round),
			)
			hasObjection = hasObjection || round.HasAnswer(procedure.Object)
		}
	}
	streets := c.Seats().NotAsked(admission.StreetHearing)
	c.Together(hear(admission.StreetHearing, streets), hear(admission.CommunityHearing, added))
	return hasObjection
}

// findAddedCommunities returns the directors of the matter's communities that are not among those that were heard. The
// successor of a merged community counts as heard.
func (c admissionCase) findAddedCommunities(heard []string) []procedure.Holder {
	added := slicex.Filter(c.facts.Communities, func(unit string) bool { return !slices.Contains(heard, unit) })
	if len(added) == 0 || c.IsOver() || !c.UsesNewPath(gate.AddedCommunitiesAreHeard) {
		return nil
	}

	successors := c.Seats().Holders(admission.DirectorsOf(heard), "")
	return slicex.Filter(c.Seats().Holders(admission.DirectorsOf(added), ""), func(h procedure.Holder) bool {
		return !slices.ContainsFunc(successors, h.IsSame)
	})
}
