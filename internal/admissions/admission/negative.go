package admission

import (
	"slices"
	"strings"

	"gongzhi/rules"
)

// This file checks work against the negative list, which has the work that must not be given to communities. The
// item's own title is refused. Work that only has some of an item's words is judged by the reviewers.

const codeNegative = "admission.negative_list"

// findNegativeItem returns the item of the negative list whose own title a text is.
func findNegativeItem(items []rules.Item, text string) (item rules.Item, found bool) {
	i := slices.IndexFunc(items, func(o rules.Item) bool { return o.Kind == rules.Negative && o.IsTitled(text) })
	if i < 0 {
		return item, false
	}
	return items[i], true
}

// refuseNegativeTitle blocks a form whose title is that of an item of the negative list, and reports whether it is.
func (ch *checker) refuseNegativeTitle(f Form, items []rules.Item) bool {
	item, found := findNegativeItem(items, f.Title)
	if found {
		ch.Block(codeNegative, "title",
			"该事项属于%s，不得交由社区办理，不予受理。社区可以拒绝，并可一键报送准入办和督查。", item.Citation())
		ch.Findings[len(ch.Findings)-1].Stops = true
	}
	return found
}

// checkNegativeMention blocks a form whose title or content has words of an item of the negative list. If the form
// states a reason it only warns, and the reviewers decide. An urgent form is always blocked: it reaches the communities
// before any review.
func (ch *checker) checkNegativeMention(f Form, hit rules.Hit) {
	field, label := "content", "社区工作内容"
	if inTitle := rules.Match([]rules.Item{hit.Item}, f.Title); len(inTitle) > 0 {
		field, label = "title", "事项"
		hit = inTitle[0]
	}
	found := "「" + label + "」中的「" + strings.Join(hit.Words, "」「") + "」涉及"

	const forbidden = "%s%s，该项工作不得交由社区办理。"
	switch {
	case f.Urgent:
		ch.Block(codeNegative, field,
			forbidden+"紧急事项不经审查即交由社区执行，请勿填写无需社区承担的内容；也可不使用紧急通道，并填写「不属于负面清单的理由」。",
			found, hit.Item.Citation())
	case strings.TrimSpace(f.NotNegative) == "":
		ch.Block(codeNegative, field, forbidden+"如并非要求社区承担该项工作，请填写「不属于负面清单的理由」，由准入办审查。",
			found, hit.Item.Citation())
	default:
		ch.Warn("admission.negative_mentioned", "not_negative", "%s%s。所填理由随申请送审，理由不成立的不予受理",
			found, hit.Item.Citation())
	}
}

// checkAddedNegativeWork checks the items of the negative list that the decided content names and the reviewed form
// does not. The meeting gives its reason in its opinion. An item's own title is blocked, and so is any match in an
// emergency.
func (ch *checker) checkAddedNegativeWork(decided, reviewed Form, items []rules.Item) {
	const blocked = "修改后的内容涉及%s。如需注明社区不得承担的事项，请写在意见中"
	if item, found := findNegativeItem(items, decided.Content); found {
		ch.Block(codeNegative, "content", blocked, item.Citation())
		return
	}

	for _, hit := range rules.Of(rules.Match(items, decided.Text()), rules.Negative) {
		switch wasReviewed := len(rules.Match([]rules.Item{hit.Item}, reviewed.Text())) > 0; {
		case wasReviewed:
		case reviewed.Urgent:
			ch.Block(codeNegative, "content", blocked, hit.Item.Citation())
		default:
			ch.Doubt("admission.negative_mentioned", "content",
				"联席会议修改后的内容涉及%s，该项工作不得交由社区办理。不属于负面清单的理由须写在审定意见中", hit.Item.Citation())
		}
	}
}
