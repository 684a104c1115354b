package refusal

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file validates a community's refusal of work against the district's task lists. The "matter" is the
// description of the refused work. It can be refused because it is forbidden (Negative), or because it is on no list
// (OffList).

// Parse decodes a form strictly.
// The lines of the matter are joined, because a title and a sentence of the receipt quote it.
func Parse(raw []byte) (Form, error) {
	f, err := procedure.Decode[Form](raw)
	f.Matter = strings.Join(strings.FieldsFunc(f.Matter, func(r rune) bool { return r == '\r' || r == '\n' }), " ")
	return f, err
}

func findProhibitedItem(items []rules.Item, matter string) *rules.Item {
	if hits := rules.Of(rules.Match(items, matter), rules.Negative); len(hits) > 0 {
		return &hits[0].Item
	}
	return nil
}

// SuggestReason returns Negative if the matter matches prohibited work, and OffList if it matches no list item.
// It returns "" for a blank matter, and for one that resembles a community's listed work: then a person must
// choose the reason.
func SuggestReason(items []rules.Item, matter string) Reason {
	switch {
	case strings.TrimSpace(matter) == "":
		return ""
	case findProhibitedItem(items, matter) != nil:
		return Negative
	case len(rules.Match(items, matter)) > 0:
		return ""
	}
	return OffList
}

// isListed reports whether an item is a duty or an assistance in force with the matter's title.
func isListed(item rules.Item, matter string, today calendar.Date) bool {
	return item.IsTitled(matter) && item.Kind != rules.Negative && futureStartText(item, today) == ""
}

// futureStartText returns an item's first day as a Chinese date if it is after today, and otherwise "".
func futureStartText(item rules.Item, today calendar.Date) string {
	if first, err := calendar.ParseDate(item.Start); err == nil && first.After(today) {
		return first.Long()
	}
	return ""
}

// Normalized returns f with today as a missing date, and SuggestReason's result as a missing reason. A chosen reason
// stays. An empty reason in the result means that the user must choose.
func (f Form) Normalized(items []rules.Item, today calendar.Date) Form {
	f.Reason = cmp.Or(f.Reason, SuggestReason(items, f.Matter))
	f.Demanded = cmp.Or(f.Demanded, today.String())
	return f
}

// Check validates the form of a refusal. assigners are the unit codes that may be named; items are nil in a
// district without a list. What the lists say only advises.
func Check(f Form, today calendar.Date, assigners []string, items []rules.Item) []procedure.Finding {
	var out procedure.Findings
	f = f.Normalized(items, today)
	out.RequireText("matter", "被布置的工作", f.Matter, 200)
	if !slices.Contains(assigners, f.Department) {
		out.Block("refusal.department", "department", "请选择布置单位：区级部门或本社区所在的街道")
	}

	hasMatter := strings.TrimSpace(f.Matter) != ""
	if f.Reason.Text() == "" && hasMatter {
		out = append(out, askForReason())
	}

	switch day, err := calendar.ParseDate(f.Demanded); {
	case err != nil:
		out.Block("form.date", "demanded", "日期不存在或格式有误")
	case day.After(today):
		out.Block("refusal.future", "demanded", "布置日期不得晚于今天")
	default:
		out.BlockDistantDay("demanded", day, today)
	}

	if utf8.RuneCountInString(f.Remark) > 1000 {
		out.Block("form.too_long", "remark", "说明最多 1000 字")
	}

	switch {
	case items == nil && f.Reason == Negative:
		out.Warn("refusal.no_list", "reason", "本区暂无清单，无法核对；回执不引用负面清单的具体事项")
	case items == nil:
		out.Warn("refusal.list", "matter", "本区暂无清单，无法核对；未经准入的工作仍可以拒绝")
	case hasMatter:
		out = append(out, compareWithLists(f, items, today)...)
	}
	return out
}

func askForReason() procedure.Finding {
	return procedure.Finding{Level: procedure.Block, Code: "refusal.reason", Field: "reason", Message: "请选择拒绝理由"}
}

// compareWithLists returns the findings that name every item which the matter matches or resembles.
func compareWithLists(f Form, items []rules.Item, today calendar.Date) (out procedure.Findings) {
	hits := rules.Lookup(items, f.Matter)
	var nearForbidden, nearListed []string
	for _, hit := range hits {
		item, first := hit.Item, futureStartText(hit.Item, today)
		switch {
		case item.Kind == rules.Negative && hit.Near:
			nearForbidden = append(nearForbidden, item.Citation())
		case item.Kind == rules.Negative:
			out.Fine("refusal.list", "matter", "属于%s", item.Citation())
		case first != "":
			out.Fine("refusal.not_begun", "matter", "%s自 %s起执行，此前可选择「不在清单，也未经准入」拒绝",
				item.Citation(), first)
		case f.Reason == OffList && isListed(item, f.Matter, today):
			out.Warn("refusal.listed", "reason", "该工作已列入%s，以「不在清单」为由拒绝的，准入办可以撤销",
				item.Citation())
		default:
			nearListed = append(nearListed, item.Citation())
		}
	}

	if len(nearListed) > 0 {
		out.Warn("refusal.list", "matter", "与%s相近。清单内的工作社区应当办理或协助，请核对后再拒绝",
			strings.Join(nearListed, "、"))
	}

	switch near := strings.Join(nearForbidden, "、"); {
	case near != "" && f.Reason == Negative:
		out.Warn("refusal.near_negative", "matter", "与%s相近，请核对", near)
	case near != "":
		out.Warn("refusal.near_negative", "matter", "与%s相近。如确属该项，拒绝理由可选择「属于负面清单」", near)
	case f.Reason == Negative && len(rules.Of(hits, rules.Negative)) == 0:
		out.Warn("refusal.not_found", "reason", "请核对该工作属于负面清单的哪一项，并写入说明；回执不引用具体事项")
	}
	return out
}
