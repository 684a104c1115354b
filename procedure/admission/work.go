package admission

import (
	"regexp"
	"strings"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/blocks"
)

// Work returns the form's content and period as a Work, with the given community names and the joint meeting's conditions.
func (f Form) Work(communities []string, conditions string) procedure.Work {
	w := procedure.Work{Content: f.Content, Conditions: conditions, Communities: communities, From: f.Start.String()}
	if !f.End.IsZero() {
		w.Until = f.End.String()
	}
	return w
}

// Item returns the work's entry for the district's list, with the fields that the facts hold. number is the case number.
func (f Facts) Item(number string) procedure.ListItem {
	item := procedure.ListItem{Title: f.Title, Kind: "assist", Department: f.Department,
		Part: "按准入决定协助", Frequency: "按次", Basis: f.Legal, Case: number}
	if !f.End.IsZero() {
		item.ValidUntil = f.End.String()
	}
	return item
}

// ListEntry returns the admitted work with the joint meeting's conditions, or nil if form does not parse. names maps unit codes to names.
func (intake) ListEntry(form []byte, answers []procedure.Event, names func([]string) ([]string, error)) (*procedure.Work, error) {
	f, err := Parse(form)
	if err != nil {
		return nil, nil // a form of another shape: the list says what the workflow knows
	}
	s, err := Fold(answers)
	if err != nil {
		return nil, err
	}
	communities, err := names(f.Communities)
	w := f.Work(communities, s.Conditions())
	return &w, err
}

// ListNotice returns the rows that describe admitted work in the notice of a list change.
func (intake) ListNotice(w procedure.Work) blocks.Body {
	var conditions blocks.Body
	if w.Conditions != "" {
		conditions = blocks.Pair("准入条件", w.Conditions)
	}
	period := formatDay(w.From) + "起，长期"
	if w.Until != "" {
		period = formatDay(w.From) + "至 " + formatDay(w.Until) + "，到期自动退出"
	}
	return blocks.Join(blocks.Pair("社区做什么", w.Content), conditions,
		blocks.Pair("涉及社区", joinCommunities(w.Communities)), blocks.Pair("时间", period))
}

// formatDay converts an ISO date to its long Chinese form. It returns any other text unchanged.
func formatDay(day string) string {
	d, err := calendar.ParseDate(day)
	if err != nil {
		return day
	}
	return d.Long()
}

// withStreet matches the name of a community that begins with that of its street, as the name of a namesake does.
var withStreet = regexp.MustCompile(`.(街道|镇|乡).+(社区|村)$`)

// joinCommunities lists communities. Those named with their street come last, so that it does not seem to cover the others.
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
