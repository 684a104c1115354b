package caserun

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongzhi/activities"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// Publish publishes a new version of the district's list of work that communities may be asked to do (清单), and a
// notice with the reason why. It does nothing if changes is empty. It drops changes to items that have left the list
// meanwhile, and names those items in why.
func (c WorkList) Publish(why string, changes []procedure.ListChange) {
	if number, ok := c.numberList(changes, nil); ok {
		c.postList(number, why, changes, "")
	}
}

// Revise is Publish for changes to items that the case has not added itself. Admitted work that is changed stays tied
// to its case, and the notice names the items that are removed. Revise returns the cases that have admitted those.
func (c WorkList) Revise(why string, changes []procedure.ListChange) (delisted []string) {
	revised := slicex.FilterMap(changes, func(change procedure.ListChange) (string, bool) {
		return change.Item.No, change.Op != "add"
	})
	number, ok := c.numberList(changes, revised)
	if !ok {
		return nil
	}

	changes = slices.Clone(changes)
	var removed []procedure.ListItem
	for _, item := range number.Revised {
		i := slices.IndexFunc(changes, func(change procedure.ListChange) bool { return change.Item.No == item.No })
		if changes[i].Op == "remove" {
			removed = append(removed, item)
		} else {
			changes[i].KeepsAdmission = item.Case != ""
		}
	}

	c.postList(number, why, changes, describeRemoved(removed))
	return slicex.FilterMap(removed, func(item procedure.ListItem) (string, bool) { return item.Case, item.Case != "" })
}

// describeRemoved returns the sentences of a notice that name the removed items, or "" if there are none.
func describeRemoved(items []procedure.ListItem) (text string) {
	var admitted, others []string
	for _, item := range items {
		if item.Case != "" {
			admitted = append(admitted, item.Title)
		} else {
			others = append(others, item.Title)
		}
	}

	if len(admitted) > 0 {
		text += "以下准入事项移出清单，停止执行：" + strings.Join(admitted, "；") + "。"
	}
	if len(others) > 0 {
		text += "以下事项移出清单：" + strings.Join(others, "；") + "。"
	}
	return text
}

// numberList allocates the number of the list's next version, and looks up the items with the numbers in revised. It
// returns false if there is nothing to publish, or the case is over or fails.
func (c WorkList) numberList(changes []procedure.ListChange, revised []string) (number activities.ListNumber, ok bool) {
	if c.IsOver() || len(changes) == 0 {
		return number, false
	}

	c.published++
	req := activities.ListRequest{
		District: c.filing.District,
		Year:     c.Today().Year,
		Key:      fmt.Sprintf("%s#%d", c.filing.Case, c.published),
		Revised:  revised,
	}

	for _, change := range changes {
		if change.Op == "change" {
			req.Changed = append(req.Changed, change.Item.No)
		}
	}

	err := readActivity(c.ctx, "清单编号", coreActivities.NumberList, &number, req)
	c.Fail(err)
	return number, err == nil
}

// postList records the version n of the list and its notice, whose text ends with postscript.
func (c WorkList) postList(n activities.ListNumber, why string, changes []procedure.ListChange, postscript string) {
	if len(n.Gone) > 0 {
		isGone := func(change procedure.ListChange) bool { return slices.Contains(n.Gone, change.Item.No) }
		gone := slicex.FilterMap(changes, func(change procedure.ListChange) (string, bool) {
			return change.Item.Citation(), isGone(change)
		})
		changes = slices.DeleteFunc(slices.Clone(changes), isGone)
		why += "（" + strings.Join(gone, "、") + "已退出清单，不再修改）"
	}

	p := procedure.Published{
		District: cmp.Or(n.District, c.filing.District),
		Version:  n.Version,
		Base:     n.Base,
		Why:      why,
		Changes:  changes,
	}

	c.emit(c.ctx, procedure.ListPublished, procedure.SystemEngine, "", p)
	notice := p.Notice(c.Today())
	notice.District = n.District
	notice.Text += postscript
	c.Post(notice)
}
