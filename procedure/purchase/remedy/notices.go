package remedy

import (
	"gongzhi/procedure"
	"gongzhi/procedure/purchase"
)

// NoticeDecision is the code of the notice of the decision on a 投诉.
const NoticeDecision = "decision"

// decisionTexts are the texts of the notice for each decision on a 投诉.
var decisionTexts = map[procedure.Answer]string{
	procedure.Object: "投诉事项不成立，驳回投诉。", procedure.Keep: "投诉事项成立，不影响采购结果，采购活动继续进行。",
	purchase.Next: "投诉事项成立，采购结果无效，由下一名候选供应商成交。", purchase.Anew: "投诉事项成立，影响或者可能影响采购结果，重新开展采购活动。",
	Compensate: "投诉事项成立。合同已经履行或者解除，给他人造成损失的，由责任人承担赔偿责任。",
}

// Notice returns the public notice of the decision on a 投诉; a is the answer that decided it.
func (f Facts) Notice(a procedure.Answer) procedure.Posted {
	return procedure.Posted{What: NoticeDecision, Title: f.Title + "处理结果公告", Text: decisionTexts[a], Signed: f.Host}
}

// announce returns the notice of the decision if the answer decides a 投诉, and otherwise nil.
func (f Facts) announce(stage string, answer procedure.Answer, _ procedure.NoticeInputs) []procedure.Posted {
	if stage != Decision.Name || decisionTexts[answer] == "" {
		return nil
	}
	return []procedure.Posted{f.Notice(answer)}
}
