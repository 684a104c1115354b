package elections

import (
	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/procedure/election"
	"gongzhi/procedure/election/byelection"
	"gongzhi/test/sim"
)

// latestElection returns the latest version of the steps of an election, which is also that of a programme.
func latestElection() int { return int(election.Procedure().Versions().Latest()) }

// latestMidterm returns the latest version of the steps of a by-election, which is also that of a recall and a
// departure.
func latestMidterm() int { return int(byelection.Procedure().Versions().Latest()) }

// playsLatest reports whether a world files the latest versions, as two seeds in five do.
func playsLatest(w *sim.World) bool { return w.Seed%5 >= 3 }

// chooseVersionUpTo has a form ask for the latest version of its steps, or else for that of chooseElectionVersion.
func chooseVersionUpTo(w *sim.World, form sim.Object, latest int) {
	chooseElectionVersion(w, form)
	if playsLatest(w) {
		form["version"] = latest
	}
}

// drawClerks has most forms of a latest version name a new worker of the community, or two, as the clerks. Only a
// street's naming takes effect. Without one, the product chooses a clerk or leaves the tasks to the posts.
func drawClerks(w *sim.World, form sim.Object, community string) {
	if !playsLatest(w) || w.Tape != nil || !w.Chance(60) {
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
	if !playsLatest(c.W) {
		return nil
	}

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
