package refusal

import (
	"fmt"
	"slices"

	"gongzhi/calendar"
	"gongzhi/rules"
)

// Receipt returns the text of the refusal's receipt (拒绝回执) for a normalised form. It states the ground as the
// community's own view, because nobody has verified it. elsewhere are matching items that were admitted for other
// communities.
func Receipt(
	f Form, items []rules.Item, community, assigner string, on calendar.Date, elsewhere ...rules.Item,
) string {
	demanded := f.Demanded
	if day, err := calendar.ParseDate(f.Demanded); err == nil {
		demanded = day.Long()
	}

	text := fmt.Sprintf(
		"%s于 %s 收到%s布置的工作「%s」。本社区认为该工作%s，予以拒绝。本回执自 %s 起生效，已抄送准入办和督查。",
		community, demanded, assigner, f.Matter, describeGround(f, items, on, elsewhere), on.Long(),
	)
	mayBeForbidden := len(rules.Of(rules.Lookup(items, f.Matter), rules.Negative)) > 0
	isOnList := slices.ContainsFunc(items, func(item rules.Item) bool { return item.IsTitled(f.Matter) })
	if f.Reason == OffList && !mayBeForbidden && !isOnList {
		text += assigner + "如确需社区承担，可以申请社区工作准入。"
	}
	return text
}

// describeGround returns the chosen ground, with the matching item that supports it. An item that only resembles the
// work is not cited.
func describeGround(f Form, items []rules.Item, on calendar.Date, elsewhere []rules.Item) string {
	ground := f.Reason.Text()
	if item := findProhibitedItem(items, f.Matter); f.Reason == Negative && item != nil {
		return "属于" + item.Citation()
	}
	if f.Reason != OffList {
		return ground
	}

	if len(elsewhere) > 0 {
		return fmt.Sprintf("%s（%s仅对其他社区准入，对本社区未经准入）", ground, elsewhere[0].Citation())
	}
	if hits := rules.Match(items, f.Matter); len(hits) > 0 {
		if first := futureStartText(hits[0].Item, on); first != "" {
			return fmt.Sprintf("%s（%s自 %s起执行）", ground, hits[0].Item.Citation(), first)
		}
	}
	return ground
}
