package purchase

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/purchases"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file lists the public notices of a purchase, from the call for comments on the requirements to the acceptance
// of the service, and gives each its title and opening sentence.

// The codes of a purchase's notices (procedure.Posted.What).
const (
	NoticeNeed       = "need"       // 需求征求意见
	NoticeIntent     = "intent"     // 采购意向
	NoticeStart      = "start"      // 采购公告
	NoticeChange     = "change"     // 更正公告
	NoticeVoid       = "void"       // 终止公告: 废标, or a remedy that was upheld
	NoticeResult     = "result"     // 结果公告, followed by the winner's place: result-1
	NoticeContract   = "contract"   // 合同公告
	NoticeAccepted   = "accepted"   // 验收结果
	NoticeTerminated = "terminated" // 合同解除公告

	NoticeContractChange = "contract_change" // 合同变更公告
	NoticeCorrected      = "corrected"       // 验收结果更正公告
)

// Notice returns the title, opening sentence and signature of the notice with the code what. WriteNotice
// adds the body later.
func (f Facts) Notice(what string) procedure.Posted {
	title, text := "", ""
	switch kind, _, _ := strings.Cut(what, "-"); kind {
	case NoticeNeed:
		title, text = "需求征求意见", "街道拟购买本项服务。对服务对象、内容和标准有意见的，请在公示期内向街道提出。"
	case NoticeIntent:
		title, text = "采购意向", "为便于供应商及时了解政府采购信息，现将采购意向公开如下。"
	case NoticeStart:
		title, text = f.Channel.Label()+"公告", "现将采购事项公告如下。"
		if f.Channel == rules.SoleSource {
			title, text = "单一来源采购公示", "本项目拟采用单一来源方式采购，现公示如下。"
		}
	case NoticeChange:
		title, text = "更正公告", "现将更正事项公告如下。"
	case NoticeVoid:
		title, text = "终止公告", "本次采购未成交，现予终止。重新采购的，另行公告。"
		if f.Channel == rules.Tender {
			text = "本次招标现予终止。重新采购的，另行公告。"
		}
	case NoticeResult:
		title, text = "结果公告", "采购结果如下。供应商对结果有异议的，可以依法提出质疑。"
		if f.Channel == rules.Tender {
			title = "中标结果公告"
		}
		if !UnderProcurementLaw(f.Channel) {
			text = "拟定供应商如下。有异议的，可以在公示期内提出。"
		}
		if !UnderProcurementLaw(f.Channel) && f.Has(SigningWaits) {
			text = "拟定供应商如下，公示期满后签订合同。"
		}
	case NoticeContract:
		title, text = "合同公告", "合同已签订，主要内容如下。"
	case NoticeContractChange:
		title, text = "合同变更公告", "现将合同变更内容公告如下。"
	case NoticeTerminated:
		title, text = "合同解除公告", "合同已提前解除。仍需该项服务的，另行采购。"
	case NoticeCorrected:
		title, text = "验收结果更正公告", "验收结果更正如下。"
	case NoticeAccepted:
		title, text = "验收结果", "服务已验收，结果如下。"
	}
	if what == NoticeNeed && f.OnPaper {
		text = "本项目属事后登记，现将采购需求和征求意见的情况公开如下。"
	}
	return procedure.Posted{What: what, Title: f.Title + "：" + title, Text: text, Signed: f.Host}
}

// NeedsIntent reports whether the case must publish the purchase's intention (采购意向).
func (f Facts) NeedsIntent() bool {
	return UnderProcurementLaw(f.Channel) && !f.Urgent && f.IntentOn.IsZero()
}

func (f Form) needsIntent() bool {
	return Facts{Channel: f.Channel, Urgent: f.Urgent, IntentOn: f.IntentOn}.NeedsIntent()
}

// draftNotice returns the part of a published notice that quotes the facts.
func (f Facts) draftNotice(published procedure.Posted) procedure.Posted {
	notice := f.Notice(published.What)
	if notice.What == NoticeIntent && !f.NeedsIntent() && f.IntentOn.IsZero() {
		notice.Text = "本项目无需公开采购意向，采购可能早于原预计的时间开始。"
	}
	return notice
}

// WriteNotice returns the body of a notice in the layout of the official platform, and the NoticeFacts
// to record with it.
func (intake) WriteNotice(posted procedure.Posted, raw []byte, before []procedure.Event) (procedure.Content, error) {
	n, err := newNotice(posted, raw, before)
	if err != nil {
		return procedure.Content{}, err
	}

	n.writeRealDay()
	switch kind, _, _ := strings.Cut(posted.What, "-"); kind {
	case NoticeNeed:
		n.writeNeed()
	case NoticeIntent:
		n.writeIntent()
	case NoticeStart:
		n.writeInvitation()
	case NoticeChange:
		err = n.writeCorrection()
	case NoticeVoid:
		n.writeCancellation()
	case NoticeResult:
		n.writeResult(cmp.Or(awardedPlace(posted.What), n.state.Candidate)) // a preview has no place in its code
	case NoticeContract:
		n.writeContract()
	case NoticeContractChange:
		n.writeContractChange("变更内容", ContractChange)
	case NoticeTerminated:
		n.writeContractChange("解除情况", stageAnnouncingTermination(n.form))
	case NoticeCorrected:
		n.writeCorrectedAcceptance()
	case NoticeAccepted:
		n.writeAcceptance()
	}

	return procedure.Content{Body: n.Body, Facts: n.facts}, err
}

// voidReason returns the sentence that says why the case was ended early or its round has failed
// (政府采购法第三十六条), or "" if neither.
func (f Form) voidReason(s State) string {
	if s.Closing != nil {
		return AbortReason("采购", *s.Closing)
	}
	if s.Setback == TooFewQualified && f.isUnopened(s.rule) {
		return fmt.Sprintf("投标人仅 %d 家，不足 %d 家，未开标。", len(f.Bidders), s.rule.Suppliers)
	}
	return map[Setback]string{
		ObjectionUpheld: "对单一来源的异议成立。",
		TooFewQualified: fmt.Sprintf("合格的供应商不足，仅 %d 家。", f.countQualified()),
		TooFewValid:     fmt.Sprintf("有效的%s不足，仅 %d 家。", f.offerWord(), f.countValid()),
		NoCandidateLeft: "候选供应商均不能" + f.awardWord() + "。",
		RemedyUpheld:    "质疑或投诉成立。",
		BuyerRestarts:   "排名在前的候选供应商拒绝签订合同或不能" + f.awardWord() + "，采购人决定重新采购。",
	}[s.Setback]
}

// AbortReason returns a notice's sentence on why a case was ended early, with the user's note. what names the case's
// kind, such as 采购.
func AbortReason(what string, c procedure.Closing) string {
	switch o := c.Outcome; {
	case o.State == procedure.Withdrawn || o.State == procedure.Cancelled:
		return procedure.FullStop(cmp.Or(strings.TrimSpace(c.Note), "本次"+what+"已撤销"))
	case o.State == procedure.Terminated && c.Note != "": // the public needs the reason, and not the operator's post
		return procedure.FullStop(c.Note)
	case c.Note != "":
		return procedure.FullStop(o.Result + "：" + c.Note)
	}
	return procedure.FullStop(c.Outcome.Result)
}

// voidResultText returns the sentence that declares the last published result void; empty if none is in force.
func (s State) voidResultText() string {
	switch {
	case s.Announced.IsZero():
		return ""
	case s.Contracted:
		return s.Announced.Long() + "公告的采购结果作废，据此签订的合同已撤销。"
	}
	return s.Announced.Long() + "公告的采购结果作废。"
}

// verdictText formats an acceptance in one line: 送餐：合格；助浴：不合格（人手不足）.
func verdictText(checked []Checked) string { return strings.Join(Verdicts(checked), "；") }

// Verdicts formats each item of an acceptance as a line.
func Verdicts(checked []Checked) []string {
	return slicex.Map(VerdictRows(checked), blocks.Block.String)
}

// VerdictRows returns a row for each item of an acceptance. An item that is reduced in price or cancelled is not
// labelled as passed.
func VerdictRows(checked []Checked) (rows blocks.Body) {
	for _, c := range checked {
		verdict := "合格"
		if !c.Passed {
			verdict = "不合格"
		}
		switch {
		case c.Passed && (strings.HasPrefix(c.Note, purchases.ReducedNote) || c.Note == purchases.DroppedNote):
			verdict = c.Note
		case c.Note != "":
			verdict += "（" + c.Note + "）"
		}
		rows = append(rows, blocks.Pair(c.Item, verdict)...)
	}
	return rows
}

// noticeOfStage maps a stage to the code of the notice that its answer publishes.
var noticeOfStage = map[string]string{
	Publicity.Name:      NoticeIntent,
	Invitation.Name:     NoticeStart,
	Change.Name:         NoticeChange,
	Contract.Name:       NoticeContract,
	Acceptance.Name:     NoticeAccepted,
	Notice.Name:         NoticeResult,
	ContractChange.Name: NoticeContractChange,
}

// announce returns the notice that an answer to a stage will publish, if any. It publishes nothing itself.
func (f Facts) announce(stage string, answer procedure.Answer, _ hook.NoticeInputs) []procedure.Posted {
	what := noticeOfStage[stage]
	if stage == stageAnnouncingTermination(f).Name {
		what = NoticeTerminated
	}
	if what == "" || (what == NoticeStart && f.Lapse.Reviews) || answer == procedure.Return ||
		answer == procedure.Abandon || answer == ByReport {
		return nil
	}
	return []procedure.Posted{f.Notice(what)}
}

// awardedPlace returns the winner's place from the code of a result notice; 0 for any other notice.
func awardedPlace(what string) int {
	place, is := strings.CutPrefix(what, NoticeResult+"-")
	n, err := strconv.Atoi(place)
	if !is || err != nil {
		return 0
	}
	return n
}
