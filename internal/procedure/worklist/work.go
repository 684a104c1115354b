package worklist

import (
	"cmp"
	"regexp"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
)

// Work describes the work that a department has been approved to give to communities: its content, its conditions, the
// communities by name, and the period. It becomes an item on the district's list of community work.
type Work struct {
	Title       string   `json:"-"` // the record has it with the list's item
	Content     string   `json:"content"`
	Department  string   `json:"department,omitempty"` // set if it was renamed or merged since the filing
	Conditions  string   `json:"conditions,omitempty"`
	Communities []string `json:"communities"`
	From        string   `json:"from"`            // civil day
	Until       string   `json:"until,omitempty"` // civil day; none for what goes on
}

// ApplyTo returns item with the work's content, first day, conditions and communities, and with its
// department if that is set.
func (w Work) ApplyTo(item procedure.ListItem) procedure.ListItem {
	item.Part = w.Content
	item.Start = w.From
	item.Conditions = w.Conditions
	item.Communities = w.Communities
	item.Department = cmp.Or(w.Department, item.Department)
	return item
}

// ListReason returns the words in which the notice of a list names admitted work. op is that of its ListChange.
func ListReason(op, title string, isConditional bool) string {
	switch {
	case op != "add":
		return "变更：" + title
	case isConditional:
		return "附条件准入：" + title
	}
	return "准入：" + title
}

// Describe returns the rows that describe the work in the notice of a list change.
func (w Work) Describe() blocks.Body {
	var conditions blocks.Body
	if w.Conditions != "" {
		conditions = blocks.Pair("准入条件", w.Conditions)
	}
	period := procedure.FormatLongDay(w.From) + "起，长期"
	if w.Until != "" {
		period = procedure.FormatLongDay(w.From) + "至 " + procedure.FormatLongDay(w.Until) + "，到期自动退出"
	}
	return blocks.Join(blocks.Pair("社区工作内容", w.Content), conditions,
		blocks.Pair("涉及社区", joinCommunities(w.Communities)), blocks.Pair("时间", period))
}

// withStreet matches the name of a community that begins with that of its street, as the name of a namesake does.
var withStreet = regexp.MustCompile(`.(街道|镇|乡).+(社区|村)$`)

// joinCommunities lists communities. Those named with their street come last, so that it does not seem to
// cover the others.
func joinCommunities(names []string) string {
	var plain, qualified []string
	for _, name := range names {
		if withStreet.MatchString(name) {
			qualified = append(qualified, name)
		} else {
			plain = append(plain, name)
		}
	}
	return strings.Join(append(plain, qualified...), "、")
}
