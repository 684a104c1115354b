package caserun

import (
	"gongzhi/activities"
	"gongzhi/internal/procedure"
)

// SetCleanup sets the compensating actions that run from here on if the case ends early, because it is withdrawn
// (撤销), is terminated (终止), lapses (失效) or is cancelled in Temporal.
func (c EarlyEnd) SetCleanup(u procedure.Cleanup) {
	if !c.IsOver() {
		c.cleanup = u
	}
}

// SetPollCleanup is SetCleanup for a case that has a poll: if the case ends early, the activity voids the poll.
func (c EarlyEnd) SetPollCleanup(activity any) {
	c.voidPoll = activity
	c.SetCleanup(procedure.Cleanup{Poll: true})
}

// CleanUp runs the compensating actions u now. If they change the district's list of community work, why is the reason
// given in the notice of the new list.
func (c EarlyEnd) CleanUp(u procedure.Cleanup, why string) {
	u.Run(cleaner(c), why+"："+c.facts.Title)
}

// cleaner runs the steps of a procedure.Cleanup within a case's workflow.
type cleaner struct{ Case }

func (c cleaner) Enter(e procedure.Registered) { c.AddRegisterRow(e) }

func (c cleaner) ListedItems() []procedure.ListItem { return c.WorkList().Items() }

func (c cleaner) PublishList(why string, changes []procedure.ListChange) {
	c.WorkList().Publish(why, changes)
}

// VoidPoll voids the case's poll, unless its result is final.
func (c cleaner) VoidPoll() {
	c.Write("表决作废", c.voidPoll, nil, c.filing.Case)
}

// Items records the pending events, and then returns the items that the case has added to the district's current list.
func (c WorkList) Items() []procedure.ListItem { return c.findItems(false) }

// IsListedOnConditions reports whether one of the case's Items has conditions.
func (c WorkList) IsListedOnConditions() bool { return len(c.findItems(true)) > 0 }

func (c Case) findItems(conditional bool) (items []procedure.ListItem) {
	if c.IsOver() {
		return nil
	}
	c.recordEvents(c.ctx) // the list is read back from the record
	request := activities.ItemRequest{District: c.filing.District, Case: c.filing.Case, Conditional: conditional}
	c.Read("清单退出", coreActivities.FindItems, &items, request)
	return items
}
