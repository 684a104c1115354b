package convention

import (
	"context"

	"gongzhi/internal/procedure/hook"
)

// approvalFormFields are the fields that the approval form (审批表) prints.
var approvalFormFields = []string{"title", "why", "text", "draft_posted", calledField}

// brief returns the summary that a task shows. After the residents' meeting, that is the meeting's result. For the
// first draft it says that residents' comments go directly to the committee and are not in the system. A draft that
// replaces an adopted text does not show that text's result.
func brief(_ context.Context, in hook.Briefing) (hook.Brief, error) {
	f, err := Parse(in.Form)
	if err != nil || in.Stage == Study.Name || in.Stage == Assembly.Name {
		return hook.Brief{}, err
	}
	if in.Stage == Draft.Name && f.Meeting.Present > 0 && f.Meeting.Adopted() {
		return hook.Brief{Headline: "修改后的公约须重新提交会议表决"}, nil
	}

	b := hook.MeetingBrief(f.Meeting, f.Held)
	if in.Stage == Rejection.Name {
		b.Findings.Warn("convention.rejected", "", "请对照会议记录核对人数。登记有误的，请在办件页点击「更正」，无需重新开会。")
	}
	if in.Stage == Draft.Name && b.Headline == "" {
		b.Headline = "居民意见在线下收集"
		b.Note = "公示期间，居民直接向居民委员会提出意见。请在「意见」中写明收到的意见及采纳情况；如未收到意见，请填写「未收到意见」。"
	}
	return b, nil
}
