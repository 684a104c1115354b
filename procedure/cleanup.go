package procedure

import (
	"fmt"

	"gongzhi/calendar"
)

// Cleanup is what must be undone when a case ends before its procedure does. It is data, not code of a workflow, so that it can also be
// run for a case whose workflow is gone (校正).
type Cleanup struct {
	Poll bool         // its poll is voided, unless the result is final
	List bool         // the items that it has added leave the district's list
	Rows []Registered // are written into registers
}

// Cleaner carries out the steps of a Cleanup for one case. After an error its methods do nothing; its owner reports the error.
type Cleaner interface {
	VoidPoll()
	// ListedItems are the items of the district's current list that the case has added.
	ListedItems() []ListItem
	PublishList(why string, changes []ListChange)
	Enter(row Registered)
}

// Run carries the cleanup out. why is the reason that the notice of a new list gives.
func (u Cleanup) Run(c Cleaner, why string) {
	if u.Poll {
		c.VoidPoll()
	}
	if u.List {
		var changes []ListChange
		for _, item := range c.ListedItems() {
			changes = append(changes, ListChange{Op: "remove", Item: item})
		}
		if len(changes) > 0 {
			c.PublishList(why, changes)
		}
	}
	for _, row := range u.Rows {
		c.Enter(row)
	}
}

// Notice announces a version of the district's list that is in force from a day on.
func (p Published) Notice(day calendar.Date) Posted {
	return Posted{Version: p.Version, Title: "社区工作清单变更公告（" + p.Version + "）",
		Text: fmt.Sprintf("清单 %s 版自 %s 起施行。%s。", p.Version, day.Long(), p.Why)}
}
