package refusal

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

// This file shows those who answer a refusal, or rule on it, what the district's lists say of the work. The lists may
// have been imported or edited since the refusal was filed.

// warnedStages keeps from every task the warnings about the lists that the filer has got. Brief replaces them.
func warnedStages() hook.WarnedStages {
	warned := hook.WarnedStages{}
	warned.Limit(nil, "refusal.list", "refusal.no_list", "refusal.listed", "refusal.near_negative", "refusal.not_found")
	return warned
}

// Brief compares the work with the present lists. An item's first and last days are compared with the day of the
// refusal.
func (i intake) Brief(ctx context.Context, in hook.Briefing) (b hook.Brief, _ error) {
	isJudging := in.Stage == Response.Name || in.Stage == Ruling.Name
	if !isJudging || len(in.Events) == 0 {
		return b, nil
	}

	form, err := Parse(in.Form)
	if err != nil {
		return b, err
	}
	filed, err := i.Filed(ctx, in.Number)
	if err != nil || filed == nil {
		return b, err
	}

	refused := calendar.DateOf(in.Events[0].At)
	community := procedure.Filer{District: filed.District, Actor: procedure.Actor{Unit: filed.Unit}}
	items, elsewhere, err := i.loadItems(ctx, community, form.Matter, refused)
	if err != nil {
		return b, err
	}

	b.Findings = describeMatches(form.Matter, items, elsewhere, refused)
	return b, nil
}

// describeMatches names every item that the refused work matches or resembles. items and elsewhere are those of
// loadItems.
func describeMatches(matter string, items, elsewhere []rules.Item, refused calendar.Date) (out procedure.Findings) {
	const code = "refusal.matches"
	if items == nil {
		out.Warn(code, "", "本区暂无清单，无法核对")
		return out
	}

	for _, hit := range rules.Lookup(items, matter) {
		item, first := hit.Item, futureStartText(hit.Item, refused)
		switch {
		case item.Kind == rules.Negative && !hit.Near:
			out.Fine(code, "", "属于%s", item.Citation())
		case item.Kind != rules.Negative && first != "":
			out.Fine(code, "", "%s自 %s起执行，拒绝时尚未开始", item.Citation(), first)
		case isListed(item, matter, refused):
			out.Warn(code, "", "该工作已列入%s", item.Citation())
		default:
			out.Warn(code, "", "与%s相近，请核对", item.Citation())
		}
	}
	for _, item := range elsewhere {
		out.Fine(code, "", "%s的准入范围不含该社区", item.Citation())
	}

	if len(out) == 0 {
		out.Warn(code, "", "现行清单（含负面清单）中未找到相同或相近的事项")
	}
	return out
}
