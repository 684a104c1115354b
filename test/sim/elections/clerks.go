package elections

import (
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// drawClerks has most forms name a new worker of the community, or two, as the clerks. Only a street's naming takes
// effect. Without one, the product chooses a clerk or leaves the tasks to the posts.
func drawClerks(w *sim.World, form sim.Object, community string) {
	if w.Tape != nil || !w.Chance(60) {
		return
	}

	var clerks []string
	for range w.Between(1, 2) {
		clerks = append(clerks, w.Appoint(community, procedure.Assistant).User)
	}
	form["clerks"] = clerks
}

// activeClerks returns the people who are the clerks of a community's case now.
func activeClerks(c *sim.Case, community string) (clerks []*sim.Actor) {
	var page cases.CaseDetail
	c.W.Auditor.Get("/cases/" + c.Number).Into(&page)
	for _, clerk := range page.Clerks {
		for _, a := range c.W.WhoMayAnswer(procedure.Holder{Unit: community, User: clerk.User}) {
			if clerk.Active && a.User == clerk.User { // and not her deputy
				clerks = append(clerks, a)
			}
		}
	}
	return clerks
}

// organiser returns who opens an amendment for the election committee: a clerk, or else its chair.
func (e *electionRun) organiser() *sim.Actor {
	if clerks := activeClerks(e.Case, e.community.code); len(clerks) > 0 {
		return sim.Pick(e.W, clerks)
	}
	return e.W.Actor(e.community.code, procedure.ElectionCommittee)
}
