package wording

import (
	"fmt"
	"strings"

	"gongzhi/internal/procedure"
)

func describeProposal(e procedure.Event, p procedure.Proposal) string {
	if p.Happened != nil {
		return actorPrefix(e) + "请上级确认" + procedure.QuoteTitles(p.Titles) + describeHappened(p.Happened) +
			"。确认后本环节即完成。"
	}
	if p.Transfer != nil {
		return actorPrefix(e) + "登记" + p.Transfer.Name() + "，等待确认：" + p.Transfer.Describe() + "。"
	}
	text := actorPrefix(e) + "提出更正" + procedure.QuoteTitles(p.Titles) + "，等待确认。"
	if p.Holds {
		text += "确认期间，其他待办暂停办理。"
	}
	return text
}

func describeCorrection(e procedure.Event, p procedure.Corrected) string {
	switch {
	case p.Transfer != nil && !p.Transfer.IsRepeat():
		return p.Transfer.Name() + "已确认：" + p.Transfer.Describe() + "。"
	case p.Transfer != nil:
		return actorPrefix(e) + "登记：" + p.Transfer.Describe() + "。"
	}

	text := fmt.Sprintf("%s更正%s（第 %d 版）。", actorPrefix(e), procedure.QuoteTitles(p.Titles), p.Amends.Version)
	if p.Proposal != 0 {
		text = fmt.Sprintf("%s的更正经确认生效（第 %d 版）。", procedure.QuoteTitles(p.Titles), p.Amends.Version)
	}
	if p.Ballot != 0 {
		return procedure.QuoteTitles(p.Titles) + "退回更正，由两人重新录入，监票人确认。"
	}
	if p.GoesBack {
		text += "此后按更正后的内容办理。"
	}
	if p.AffectsResult {
		text += "更正内容可能影响原办理结论；因办件已结束，办理结果不变。"
	}
	return text
}

func describeCorrectedOpinion(_ procedure.Event, p procedure.CorrectedOpinion) string {
	var parts []string
	if p.Day != nil {
		subject := "的实际办理日期"
		if !p.Day.Was.IsZero() {
			subject += "由" + procedure.WithoutWeekdays(p.Day.Was.Long())
		}
		parts = append(parts, subject+"更正为"+procedure.WithoutWeekdays(p.Day.Is.Long()))
	}
	switch {
	case len(p.WrongFiles) > 0:
		parts = append(parts, fmt.Sprintf("有 %d 份附件上传有误，以更正时上传的为准", len(p.WrongFiles)))
	case p.ChangesWords():
		parts = append(parts, "的意见更正如下")
	}
	return "「" + p.Title + "」" + strings.Join(parts, "；本环节") + "，办理结果不变。"
}

func describeAbandoned(e procedure.Event, p procedure.Abandoned) string {
	switch {
	case p.CaseEnded:
		return "办件结束，待确认的更正未生效。仍须更正的，可以重新提出。"
	case p.Outdated:
		return "等待确认期间办件发生变化，本环节未登记。仍须办理的，请重新提交。"
	case p.Task != "" && p.Refused:
		return "办理日期未获确认，本环节未登记，仍由原办理人办理。"
	case p.Task != "":
		return actorPrefix(e) + "撤回待确认的答复，本环节未登记。"
	case p.Refused:
		return "更正未获确认，内容不变。"
	}
	return actorPrefix(e) + "撤回更正，内容不变。"
}
