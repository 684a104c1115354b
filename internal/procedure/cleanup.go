package procedure

import (
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/slicex"
)

// Cleanup lists the compensating actions for a case that ends early, for example because it is withdrawn. It is data,
// not workflow code, so that a repair (校正) can also run it for a case whose workflow is gone.
type Cleanup struct {
	Poll bool         // void the case's poll, unless the result is final
	List bool         // remove the items that the case added to the district's list
	Rows []Registered // rows to write into registers
}

// Cleaner executes the steps of a Cleanup for one case. After an error its methods do nothing; its owner
// reports the error.
type Cleaner interface {
	VoidPoll()
	// ListedItems returns the items that the case added to the district's current list.
	ListedItems() []ListItem
	PublishList(why string, changes []ListChange)
	Enter(row Registered)
}

// Run has c void the poll if u.Poll is set, remove the case's list items if u.List is, and write u.Rows. why is for the
// new list's notice.
func (u Cleanup) Run(c Cleaner, why string) {
	if u.Poll {
		c.VoidPoll()
	}
	if u.List {
		changes := slicex.Map(c.ListedItems(), func(item ListItem) ListChange {
			return ListChange{Op: "remove", Item: item}
		})
		if len(changes) > 0 {
			c.PublishList(why, changes)
		}
	}
	for _, row := range u.Rows {
		c.Enter(row)
	}
}

// Notice returns the notice that announces a version of the district's list, in force from day.
func (p Published) Notice(day calendar.Date) Posted {
	return Posted{
		Version: p.Version,
		Title:   "社区工作清单变更公告（" + p.Version + "）",
		Text:    fmt.Sprintf("清单 %s 版自 %s 起施行。%s。", p.Version, day.Long(), p.Why),
	}
}
