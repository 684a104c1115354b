// Package remedy declares the three things that a supplier can do about a purchase: send an inquiry (询问), challenge
// it with the buyer (质疑), and complain to the finance department (投诉). Each is a separate case with its own
// deadlines. It is linked to the purchase, and may suspend it or make it start again.
package remedy

import (
	_ "embed"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

//go:embed inquiry.json
var inquirySchema []byte

//go:embed challenge.json
var challengeSchema []byte

//go:embed complaint.json
var complaintSchema []byte

//go:embed ui.json
var ui []byte

// The answers that only a complaint has.
const (
	Suspend   procedure.Answer = "suspend"   // it is accepted and the purchase suspended
	Elsewhere procedure.Answer = "elsewhere" // another office is competent
)

// Compensate upholds a challenge or a complaint when the contract is already being performed.
const Compensate = purchase.Compensate

var (
	buyer    = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtInitiator}
	head     = procedure.Seat{Role: procedure.StreetHead, Where: procedure.AtInitiator}
	finance  = procedure.Seat{Role: procedure.PurchaseOffice, Where: procedure.AtInitiator}
	accused  = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtTarget}
	district = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
)

const (
	lawBuy      = "政府采购法"
	lawDetail   = "政府采购法实施条例"
	lawProtests = "政府采购质疑和投诉办法（财政部令第94号）"
)

func legalBasis(text string) procedure.Basis { return procedure.Basis{Text: text, Tag: rules.TextRead} }

// rulingOptions returns the possible decisions on a challenge or a complaint. what is its Chinese name, 质疑 or 投诉.
// withdrawn is the label of the answer that records a withdrawal. If uploaded is true, every other answer requires
// the written decision as an attachment, since none is generated.
func rulingOptions(what, withdrawn string, uploaded bool) []procedure.Option {
	say := func(a procedure.Answer, label, said, after string, effect procedure.Effect, danger bool) procedure.Option {
		return procedure.Option{
			Answer:      a,
			Label:       label,
			Said:        said,
			After:       what + "办结，" + after,
			Effect:      effect,
			Opinion:     true,
			Attachment:  uploaded && a != procedure.Abandon,
			Danger:      danger,
			OffPlatform: true,
		}
	}
	const goesOn = "采购照常进行"
	return []procedure.Option{
		say(procedure.Object, what+"不成立，驳回", "不成立", goesOn, procedure.Forward, false),
		say(procedure.Keep, what+"成立，不影响采购结果，继续采购", "成立，不影响结果", goesOn,
			procedure.Forward, false),
		say(purchase.Next, what+"成立，影响结果，由下一名候选供应商成交", "成立，改由下一名",
			"街道负责人确定下一名候选供应商；已签订的合同撤销", procedure.Forward, true),
		say(purchase.Anew, what+"成立，影响结果，重新采购", "成立，重新采购", "本次采购终止；已签订的合同撤销",
			procedure.Forward, true),
		say(Compensate, what+"成立，合同已履行或解除，造成损失的由责任人赔偿", "成立，合同已履行或解除",
			"赔偿另行办理；合同不再继续履行的，由街道社区办在合同页面解除", procedure.Forward, true),
		say(procedure.Abandon, withdrawn, "已撤回", goesOn, procedure.Stop, false),
	}
}

// The stages.
var (
	Reply = procedure.Stage{
		Name:       purchases.LetterReply,
		Title:      "答复询问",
		Segment:    "答复",
		Does:       "答复供应商的询问；网上来函的供应商可查看您的意见和附件",
		Seat:       buyer,
		EscalateTo: head,
		Basis:      legalBasis(lawDetail + "第五十二条"),
		Within:     procedure.Workdays("inquiry"),
		RemindDays: 1,
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "已答复", Said: "已答复", Effect: procedure.Forward, Opinion: true},
		},
	}
	Receipt = procedure.Stage{
		Name:       purchases.LetterReceipt,
		Title:      "登记质疑",
		Segment:    "答复",
		Does:       "登记供应商在网上送达的质疑函，交负责人答复",
		Seat:       buyer,
		EscalateTo: head,
		Basis: procedure.Basis{
			Text: lawProtests + "第十三条：不得拒收质疑期内的质疑函；期限为系统默认的 1 个工作日",
			Tag:  rules.Default,
		},
		Within: procedure.Workdays("challenge_receipt"),
		Options: []procedure.Option{{
			Answer: procedure.Accept,
			Label:  "登记，交负责人答复",
			Said:   "已登记",
			Effect: procedure.Forward,
			Then:   []string{"answer"},
		}},
	}
	Dismissal = procedure.Stage{
		Name:       purchases.LetterDismissal,
		Title:      "答复不在质疑期内的来函",
		Segment:    "答复",
		Does:       "书面告知供应商不予受理及其理由；网上来函的供应商可查看您的意见",
		Seat:       buyer,
		EscalateTo: head,
		Basis:      legalBasis(lawProtests + "第十条、第十三条"),
		Within:     procedure.Workdays("challenge_answer"),
		RemindDays: 2,
		Options: procedure.DoneElsewhere([]procedure.Option{{
			Answer:  procedure.Refuse,
			Label:   "不予受理，将意见告知供应商",
			Said:    "不予受理",
			Effect:  procedure.Forward,
			Opinion: true,
			Told:    true,
			Last:    true,
		}}...),
	}
	Answer = procedure.Stage{
		Name:       purchases.LetterRuling,
		Title:      "答复质疑",
		Segment:    "答复",
		Does:       "书面答复质疑，告知有关供应商；网上来函的供应商可查看您的意见和附件",
		Seat:       head,
		EscalateTo: district,
		Basis:      legalBasis(lawBuy + "第五十三条、" + lawProtests + "第十三条、第十六条"),
		Within:     procedure.Workdays("challenge_answer"),
		RemindDays: 2,
		Options:    rulingOptions("质疑", "供应商撤回质疑", false),
	}

	Admission = procedure.Stage{
		Name:       "admission",
		Title:      "审查投诉书",
		Segment:    "受理",
		Does:       "审查投诉书，决定是否受理",
		Seat:       finance,
		EscalateTo: district,
		Basis:      legalBasis(lawProtests + "第二十一条"),
		Within:     procedure.Workdays("complaint_review"),
		RemindDays: 1,
		Options: procedure.DoneElsewhere([]procedure.Option{
			{Answer: procedure.Accept, Label: "受理", Effect: procedure.Forward, Then: []string{"copies"}},
			{
				Answer:  Suspend,
				Label:   "受理，并通知暂停采购活动",
				Said:    "受理，暂停采购",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"copies"},
			},
			{
				Answer:  procedure.Supplement,
				Label:   "材料不全，一次告知补正",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"correction"},
			},
			{
				Answer:  procedure.Refuse,
				Label:   "不符合条件，不予受理",
				Said:    "不予受理",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"refusal"},
			},
			{
				Answer:  Elsewhere,
				Label:   "不属于本机关管辖",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"refusal"},
			},
		}...),
	}
	Correction = procedure.Stage{
		Name:    "correction",
		Title:   "补正",
		Segment: "受理",
		Does:    "登记投诉人补正的材料",
		Seat:    finance,
		Undated: "补正期限由财政部门在通知中写明",
		Basis:   legalBasis(lawProtests + "第二十一条"),
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer:     procedure.Submit,
				Label:      "已收到补正材料",
				Said:       "已补正",
				Effect:     procedure.Forward,
				Attachment: true,
				Then:       []string{"admission"},
			},
			{
				Answer:  procedure.Abandon,
				Label:   "逾期未补正，不予受理",
				Said:    "未补正",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"refusal"},
			},
		}...),
	}
	Refusal = procedure.Stage{
		Name:       "refusal",
		Title:      "告知不予受理",
		Segment:    "受理",
		Does:       "书面告知投诉人不予受理及其理由；不属于本机关管辖的，告知有管辖权的部门",
		Seat:       finance,
		EscalateTo: district,
		Basis:      legalBasis(lawProtests + "第二十一条"),
		Within:     procedure.Workdays("complaint_refusal"),
		RemindDays: 1,
		Options: []procedure.Option{{
			Answer:     procedure.Submit,
			Label:      "已书面告知投诉人",
			Said:       "已告知",
			Effect:     procedure.Forward,
			Attachment: true,
		}},
	}
	Copies = procedure.Stage{
		Name:       "copies",
		Title:      "发送副本",
		Segment:    "处理",
		Does:       "向有关当事人发送投诉书副本和答复通知书",
		Seat:       finance,
		EscalateTo: district,
		Basis:      legalBasis(lawProtests + "第二十一条"),
		Within:     procedure.Workdays("complaint_copies"),
		RemindDays: 1,
		Options: []procedure.Option{{
			Answer: procedure.Submit,
			Label:  "已发送",
			Said:   "已发送",
			Effect: procedure.Forward,
			Then:   []string{"defence"},
		}},
	}
	Defence = procedure.Stage{
		Name:       "defence",
		Title:      "被投诉人说明",
		Segment:    "处理",
		Does:       "就投诉作出书面说明，提交证据",
		Seat:       accused,
		EscalateTo: district,
		Basis:      legalBasis(lawProtests + "第二十二条"),
		Within:     procedure.Workdays("complaint_reply"),
		RemindDays: 1,
		Silence:    procedure.Noted,
		MustReach:  true,
		Options: procedure.DoneElsewhere([]procedure.Option{{
			Answer:  procedure.Submit,
			Label:   "提交说明",
			Said:    "已说明",
			Effect:  procedure.Forward,
			Opinion: true,
			Then:    []string{"decision"},
		}}...),
	}
	Decision = procedure.Stage{
		Name:       "decision",
		Title:      "处理决定",
		Segment:    "处理",
		Does:       "作出投诉处理决定并公告",
		Seat:       finance,
		EscalateTo: district,
		Basis:      legalBasis(lawBuy + "第五十六条、" + lawProtests + "第二十六条、第三十一条、第三十二条"),
		Within:     procedure.Workdays("complaint_decision"),
		Clock:      DecisionClock,
		RemindDays: 5,
		Options:    rulingOptions("投诉", "投诉人撤回投诉", true),
	}
)

// The deadlines (clocks) of a complaint.
const (
	DecisionClock   = "decision"
	SuspensionClock = "suspension"
)

// Suspension is how long a purchase may be suspended at most.
var Suspension = legalBasis(lawBuy + "第五十七条、" + lawProtests + "第二十八条：最长不超过 30 日")

// Buyer is the seat of the office that has made the purchase, at the unit Facts.Buyer.
func Buyer() procedure.Seat { return accused }

const noWithdrawalText = "本事项仅可由供应商撤回，请在办理时登记撤回情况。"

// Inquiries returns the procedure for a supplier's inquiry (询问).
func Inquiries() procedure.Procedure {
	return procedure.Procedure{
		Kind:       purchase.Inquiry,
		Version:    1,
		Name:       "采购询问",
		Summary:    "供应商询问采购事项，3 个工作日内答复。",
		Duration:   "收到后 3 个工作日内答复",
		Prepare:    []string{"采购办件编号", "询问内容及收到日期"},
		Decides:    []string{"街道答复"},
		Prefix:     "XN",
		Pack:       purchase.PackID,
		Initiator:  procedure.StreetOffice,
		Pauses:     procedure.PurchaseOffice,
		Withdrawal: procedure.Withdrawal{Bound: true, SealedWhy: noWithdrawalText},
		Stages:     procedure.AllShowing(inquiryFields, Reply),
		Graph:      inquiryFlowchart,
		Schema:     inquirySchema,
		UI:         ui,
	}
}

// Challenges returns the procedure for a supplier's challenge (质疑).
func Challenges() procedure.Procedure {
	return procedure.Procedure{
		Kind:       purchase.Challenge,
		Version:    1,
		Name:       "采购质疑",
		Summary:    "供应商认为采购损害其权益，书面提出质疑；答复前暂停签约、履行和支付。",
		Duration:   "收到后 7 个工作日内答复",
		Prepare:    []string{"采购办件编号", "质疑函及收到日期"},
		Decides:    []string{"街道负责人书面答复"},
		Prefix:     "ZY",
		Pack:       purchase.PackID,
		Initiator:  procedure.StreetOffice,
		Pauses:     procedure.PurchaseOffice,
		Ends:       map[procedure.CaseState]string{procedure.Rejected: "不成立", procedure.Withdrawn: "已撤回"},
		Withdrawal: procedure.Withdrawal{Bound: true, SealedWhy: noWithdrawalText},
		Stages:     procedure.AllShowing(challengeFields, Receipt, Answer, Dismissal),
		Graph:      challengeFlowchart,
		Schema:     challengeSchema,
		UI:         ui,
	}
}

// Complaints returns the procedure for a supplier's complaint (投诉).
func Complaints() procedure.Procedure {
	return procedure.Procedure{
		Kind:       purchase.Complaint,
		Version:    1,
		Name:       "采购投诉",
		Summary:    "供应商对质疑答复不满意，向财政部门投诉；财政部门可以暂停采购，并决定采购是否继续。",
		Duration:   "收到后 5 个工作日内审查，30 个工作日内决定",
		Prepare:    []string{"采购和质疑的办件编号", "投诉书及收到日期"},
		Decides:    []string{"区财政局处理"},
		Prefix:     "TS",
		Pack:       purchase.PackID,
		Initiator:  procedure.PurchaseOffice,
		Pauses:     procedure.PurchaseOffice,
		Ends:       map[procedure.CaseState]string{procedure.Rejected: "不成立", procedure.Withdrawn: "已撤回"},
		Withdrawal: procedure.Withdrawal{Bound: true, SealedWhy: noWithdrawalText},
		Stages:     procedure.AllShowing(complaintFields, Admission, Correction, Refusal, Copies, Defence, Decision),
		Graph:      complaintFlowchart,
		Schema:     complaintSchema,
		UI:         ui,
	}
}
