package refusal

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"gongzhi/calendar"
	"gongzhi/procedure"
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

// findListedItem returns the duty or assistance item with exactly the matter's title, or nil. A merely similar item is
// left to the user to judge. Admitted work counts from its first day.
func findListedItem(items []rules.Item, matter string, today calendar.Date) *rules.Item {
	for _, hit := range rules.Match(items, matter) {
		if hit.Item.Kind != rules.Negative && futureStartText(hit.Item, today) == "" &&
			strings.Join(strings.Fields(hit.Item.Title), "") == strings.Join(strings.Fields(matter), "") {
			return &hit.Item
		}
	}
	return nil
}

// futureStartText returns an item's first day as a Chinese date if it is after today, and otherwise "".
func futureStartText(item rules.Item, today calendar.Date) string {
	if first, err := calendar.ParseDate(item.Start); err == nil && first.After(today) {
		return first.Long()
	}
	return ""
}

// Normalized returns f with today as a missing date. SuggestReason's result replaces an empty reason, Negative if there
// is a list, and OffList for prohibited work. OffList for listed work is cleared. An empty reason in the result means
// that the user must choose.
func (f Form) Normalized(items []rules.Item, today calendar.Date) Form {
	found := SuggestReason(items, f.Matter)
	switch {
	case f.Reason == "", f.Reason == Negative && items != nil, f.Reason == OffList && found == Negative:
		f.Reason = found
	case f.Reason == OffList && findListedItem(items, f.Matter, today) != nil:
		f.Reason = ""
	}
	f.Demanded = cmp.Or(f.Demanded, today.String())
	return f
}

// Check validates the form of a refusal. Departments are the unit codes that may be named; items are nil in a
// district without a list.
func Check(f Form, today calendar.Date, departments []string, items []rules.Item) []procedure.Finding {
	var out procedure.Findings
	chosen := f.Reason
	f = f.Normalized(items, today)
	if n := utf8.RuneCountInString(f.Matter); strings.TrimSpace(f.Matter) == "" || n > 200 {
		out.Block("form.required", "matter", "请填写被布置的工作，最多 200 字")
	}
	if !slices.Contains(departments, f.Department) {
		out.Block("refusal.department", "department", "请选择布置工作的部门")
	}

	switch {
	case chosen == OffList && f.Reason == "":
		out.Block("refusal.listed", "reason", "该事项已列入清单，不得以「不在清单」为由，请另选理由")
	case chosen == Negative && f.Reason == "" && strings.TrimSpace(f.Matter) != "":
		out.Block("refusal.not_found", "reason", "负面清单中未找到该事项，请另选理由")
	case f.Reason.Text() == "" && strings.TrimSpace(f.Matter) != "":
		out.Block("refusal.reason", "reason", "请选择拒绝理由")
	case f.Reason == Negative && items == nil:
		out.Block("refusal.no_list", "reason", "本区暂无清单，无法以「属于负面清单」为由，请另选理由")
	case chosen == Negative && f.Reason != Negative:
		out.Warn("refusal.not_found", "reason", "负面清单中未找到该事项，回执将注明「%s」", f.Reason.Text())
	}

	switch day, err := calendar.ParseDate(f.Demanded); {
	case err != nil:
		out.Block("form.date", "demanded", "日期不存在或格式有误")
	case day.After(today):
		out.Block("refusal.future", "demanded", "布置日期不得晚于今天")
	}

	if utf8.RuneCountInString(f.Remark) > 1000 {
		out.Block("form.too_long", "remark", "说明最多 1000 字")
	}
	if items == nil {
		out.Warn("refusal.list", "matter", "本区暂无清单，无法核对；未经准入的工作仍可以拒绝")
	}

	for _, hit := range rules.Match(items, f.Matter) {
		if hit.Item.Kind == rules.Negative {
			out.Fine("refusal.list", "matter", "属于负面清单第 %s 项「%s」", hit.Item.No, hit.Item.Title)
		} else if first := futureStartText(hit.Item, today); first != "" {
			out.Fine("refusal.not_begun", "matter",
				"清单第 %s 项「%s」自 %s起执行，此前可选择「不在清单，也未经准入」拒绝",
				hit.Item.No, hit.Item.Title, first)
		} else {
			out.Warn("refusal.list", "matter",
				"与清单第 %s 项「%s」相近，该项属于社区应当办理或协助的工作，请核对后再拒绝",
				hit.Item.No, hit.Item.Title)
		}
	}

	return out
}

// Receipt returns the text of the refusal's receipt (拒绝回执) for a normalised form. It mentions applying for
// admission only where that is possible. elsewhere are matching items that were admitted for other communities.
func Receipt(
	f Form, items []rules.Item, community, department string, on calendar.Date, elsewhere ...rules.Item,
) string {
	reason, item := f.Reason.Text(), findProhibitedItem(items, f.Matter)
	switch {
	case f.Reason == Negative && item != nil:
		reason = fmt.Sprintf("属于负面清单第 %s 项「%s」", item.No, item.Title)
	case f.Reason == OffList && items == nil:
		reason = "未经准入"
	case f.Reason == OffList && len(elsewhere) > 0:
		reason = fmt.Sprintf("仅对其他社区准入（清单第 %s 项），对本社区未经准入", elsewhere[0].No)
	case f.Reason == OffList:
		// If a similar item is on the list, the receipt names it. That the two are different work is only the
		// community's own statement.
		if like := rules.Match(items, f.Matter); len(like) > 0 {
			reason = fmt.Sprintf("与清单第 %s 项「%s」相近，但不是同一事项，未经准入",
				like[0].Item.No, like[0].Item.Title)
			if first := futureStartText(like[0].Item, on); first != "" {
				reason = fmt.Sprintf("目前未经准入（清单第 %s 项「%s」自 %s起执行）",
					like[0].Item.No, like[0].Item.Title, first)
			}
		}
	}

	demanded := f.Demanded
	if day, err := calendar.ParseDate(f.Demanded); err == nil {
		demanded = day.Long()
	}
	text := fmt.Sprintf(
		"%s于 %s 收到%s布置的工作「%s」。该工作%s，本社区依法依规予以拒绝。本回执自 %s 起生效，已抄送准入办和督查。",
		community, demanded, department, f.Matter, reason, on.Long(),
	)
	if item == nil && (f.Reason == OffList || f.Reason == Unfunded) {
		text += department + "如确需社区承担，可以申请社区工作准入。"
	}

	return text
}
