package polls

import (
	"slices"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

// What is counted of the clerks (经办人) of votes.
const (
	clerkNamed = "consent/clerk-named"
	clerkEnded = "consent/clerk-ended"

	clerkAnswered = "consent/clerk-answered"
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
	p.clerk = clerk
	if p.hasClerk(clerk) == wasClerk {
		p.Failf("consent.clerk", "the organiser has set the clerks to %v, and nothing has changed", users)
	}
	if clerk.Post(p.clerksPath(), sim.Object{"users": []string{}}).OK() {
		p.Failf("consent.clerk-names", "%s changes the clerks, and is not the organiser", clerk.Name)
	}
}

// letClerkAnswer gives a turn to the clerk, if her page offers the chosen answer. It holds that she is offered no
// decision.
func (p *consentPoll) letClerkAnswer(turn *sim.Turn) {
	if p.clerk == nil || turn.Task.Holder.User != "" || turn.Task.Holder.Role != p.Case.Case.InitiatorRole {
		return
	}
	var page cases.TaskDetail
	if r := p.clerk.Get("/tasks/" + turn.Task.ID); r.OK() {
		r.Into(&page)
	}
	if page.Task.For != "" { // she is the organiser's deputy
		return
	}

	for _, offer := range page.Actions {
		if offer.Action != procedure.ActAnswer || !offer.Allowed {
			continue
		}
		isClerical := slices.Contains([]string{"roll", "roll-objections", "second-entry", "count"}, turn.Task.Stage)
		if !isClerical || offer.Answer == consent.FreezeUncorrected {
			p.Failf("consent.clerk-decides", "the clerk may answer %s to %s", offer.Answer, turn.Task.Stage)
		}
		if offer.Answer == turn.Answer {
			turn.By = p.clerk
			p.W.Coverage.Reach(clerkAnswered)
		}
	}
}
