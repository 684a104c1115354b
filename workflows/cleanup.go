package workflows

import (
	"gongzhi/activities"
	"gongzhi/procedure"
)

// OnAbort sets the compensations that run from here on if the case ends early: 撤销, 终止, 失效, or a cancellation in Temporal.
func (c Case) OnAbort(u procedure.Cleanup) {
	if !c.isOver() {
		c.cleanup = u
	}
}

// cleanUp runs the compensations u now. why is the reason given in the notice of a new list version.
func (c Case) cleanUp(u procedure.Cleanup, why string) { u.Run(cleaner{c}, why+"："+c.facts.Title) }

// cleaner runs the steps of a procedure.Cleanup within a case's workflow.
type cleaner struct{ Case }

// VoidPoll voids the case's poll, unless its result is final.
func (c cleaner) VoidPoll() {
	c.writeActivity("表决作废", pollActivities.VoidPoll, nil, c.filing.Case)
}

// ListedItems records the pending events, and then returns the items that the case has added to the district's current list.
func (c cleaner) ListedItems() (items []procedure.ListItem) {
	if c.isOver() {
		return nil
	}
	c.recordEvents(c.ctx) // the list is read back from the record
	c.fail(readActivity(c.ctx, "清单退出", coreActivities.FindItems, &items, activities.ItemRequest{District: c.filing.District, Case: c.filing.Case}))
	return items
}
