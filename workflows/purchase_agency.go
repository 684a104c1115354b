package workflows

import (
	"gongzhi/activities"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// agentFor returns the procurement agency's person who handles stage s, or nil if s is not entrusted or no mandate is valid today.
func (c purchaseCase) agentFor(s procedure.Stage) *procedure.Holder {
	m := c.matter.Mandate
	if m == nil || !purchase.IsEntrusted(s.Name) || m.Until.Before(c.today()) {
		return nil
	}
	return &m.Agent
}

// reassignEntrustedTasks replaces each open task of an entrusted stage that the mandate now gives to somebody else. Its deadline stays.
func (c purchaseCase) reassignEntrustedTasks() {
	for _, t := range c.liveTasks() {
		stage := t.round.stage
		if !purchase.IsEntrusted(stage.Name) || t.added != "" || t.state != taskOpen {
			continue
		}
		p, ok := c.resolvePlan(activities.PlanRequest{Seat: stage.Seat, Person: c.agentFor(stage), People: true}, stage.Title+"：核对办理人")
		if ok && t.isLive() && len(p.Holders) > 0 && !t.seat.IsSame(p.Holders[0]) {
			c.dropTask(c.ctx, t, procedure.DropUnneeded, whyReplaced)
			c.openTasks(t.round, p, askOptions{})
		}
	}
}
