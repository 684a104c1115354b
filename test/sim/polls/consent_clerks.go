package polls

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

// What is counted of the clerks (经办人) of votes.
const (
	clerkNamed = "consent/clerk-named"
	clerkEnded = "consent/clerk-ended"
)

func (p *consentPoll) clerksPath() string { return "/cases/" + p.Number + "/clerks" }

// hasClerk reports whether somebody is a clerk of the vote today.
func (p *consentPoll) hasClerk(a *sim.Actor) bool {
	var view cases.ClerksView
	p.W.Auditor.Get(p.clerksPath()).Must().Into(&view)
	return slices.ContainsFunc(view.Clerks, func(c record.Clerk) bool { return c.User == a.User && c.Active })
}

// changeClerk has the organiser name the community's assistant as the clerk, or end that. The assistant then tries to
// change the list herself.
func (p *consentPoll) changeClerk() {
	clerk := p.W.Assistant(p.Case.Case.Unit)
	wasClerk := p.hasClerk(clerk)
	users, reached := []string{clerk.User}, clerkNamed
	if wasClerk {
		users, reached = []string{}, clerkEnded
	}

	if !p.organiser().Post(p.clerksPath(), sim.Object{"users": users}).OK() {
		return
	}
	p.W.Coverage.Reach(reached)
	if p.hasClerk(clerk) == wasClerk {
		p.Failf("consent.clerk", "the organiser has set the clerks to %v, and nothing has changed", users)
	}
	if clerk.Post(p.clerksPath(), sim.Object{"users": []string{}}).OK() {
		p.Failf("consent.clerk-names", "%s changes the clerks, and is not the organiser", clerk.Name)
	}
}
