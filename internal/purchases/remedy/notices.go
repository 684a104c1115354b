package remedy

import (
	"encoding/json"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/internal/purchases/purchase/noticeformat"
)

// This file writes the public notice of the finance department's decision on a supplier's complaint (投诉).

// NoticeDecision is the code of that notice.
const NoticeDecision = "decision"

// decisionTexts are the texts of the notice for each possible decision.
var decisionTexts = map[procedure.Answer]string{
	procedure.Object: "投诉事项不成立，驳回投诉。",
	procedure.Keep:   "投诉事项成立，不影响采购结果，采购活动继续进行。",
	purchase.Next:    "投诉事项成立，采购结果无效，由下一名候选供应商成交。",
	purchase.Anew:    "投诉事项成立，影响或者可能影响采购结果，重新开展采购活动。",
	Compensate:       "投诉事项成立。合同已履行或解除，给他人造成损失的，由责任人承担赔偿责任。",
}

// Notice returns the public notice of the decision on a complaint. a is the answer that decided it.
func (f Facts) Notice(a procedure.Answer) procedure.Posted {
	return procedure.Posted{
		What:   NoticeDecision,
		Title:  f.Title + "处理结果公告",
		Text:   decisionTexts[a],
		Signed: f.Host,
	}
}

// announce returns the notice of the decision if the answer decides a complaint, and otherwise nil.
func (f Facts) announce(stage string, answer procedure.Answer, _ hook.NoticeInputs) []procedure.Posted {
	if stage != Decision.Name || decisionTexts[answer] == "" {
		return nil
	}
	return []procedure.Posted{f.Notice(answer)}
}

// writeNotice returns the body of the notice of a decision: the purchase, the parties and the law. It quotes neither
// the supplier's letter nor the decider's opinion, which may hold trade secrets (财政部令第94号 art. 43).
func writeNotice(notice procedure.Posted, raw []byte, before []procedure.Event) (procedure.Content, error) {
	f, s, err := purchases.ParseAndFold[storedForm](raw, before, Fold)
	if err != nil || notice.What != NoticeDecision {
		return procedure.Content{}, err
	}

	var facts Facts
	if err := json.Unmarshal(s.Pinned.Facts, &facts); err != nil {
		return procedure.Content{}, err
	}

	return procedure.Content{
		Body: blocks.Join(
			noticeformat.Field("投诉编号", s.Pinned.Case),
			noticeformat.Field("采购编号", f.Purchase),
			noticeformat.Field("投诉人", f.By),
			noticeformat.Field("采购人", facts.BuyerName),
			noticeformat.Field("收到投诉的日期", f.Received.Long()),
			noticeformat.Field("处理依据", lawBuy+"第五十六条、"+lawProtests),
		),
	}, nil
}
