// Package small declares the procedure for small purchases (小额采购), which a street (a subdistrict office) makes
// below the legal procurement limit. The law on government procurement does not apply to them. Instead the district's
// rules define tiers, or ranges of amounts. A tier says who approves, how many quotes are needed, and whether a
// meeting, a public notice or a written contract is required.
package small

import (
	_ "embed"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/finance"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind = purchases.Small

// The answers that only a small purchase has.
const (
	Rework                  = purchases.Rework
	Revise procedure.Answer = "revise" // supplier, sum or days have changed: it is approved again
	Redo   procedure.Answer = "redo"   // the previous step was entered wrongly
	Ended  procedure.Answer = "ended"  // the contract was terminated
	Booked procedure.Answer = "booked" // an entry in the ledger has set, moved or met the day of a payment
)

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var (
	buyer    = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtInitiator}
	head     = procedure.Seat{Role: procedure.StreetHead, Where: procedure.AtInitiator}
	district = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
)

// requesters are the street's other offices and its communities. They apply and accept; the street signs and pays.
var requesters = []procedure.Role{
	procedure.StreetHead,
	procedure.StreetParty,
	procedure.OwnRole(procedure.Street, "", nil),
	procedure.CommunityDirector,
	procedure.PartySecretary,
	procedure.OwnRole(procedure.Community, "", nil),
	procedure.Member,
}

const endIsAnnounced = "已公示的，随即发布终止公告"

const revision = purchases.SmallRevision

var (
	approvalOptions = []procedure.Option{
		{
			Answer: procedure.Agree,
			Label:  "同意购买",
			Said:   "同意",
			Effect: procedure.Forward,
			After:  "按「核对结果」所列档次的要求继续办理，手续齐全后购买",
		},
		{
			Answer:  procedure.Supplement,
			Label:   "退回修改",
			Said:    "退回修改",
			Effect:  procedure.Forward,
			Opinion: true,
			Then:    []string{revision},
		},
		{
			Answer:  procedure.Object,
			Label:   "不同意购买",
			Said:    "不同意",
			Effect:  procedure.Stop,
			Opinion: true,
			Danger:  true,
		},
	}
	overrunOptions = []procedure.Option{
		{
			Answer: procedure.Agree,
			Label:  "同意按实际金额支付",
			Said:   "同意",
			Effect: procedure.Forward,
			After:  "按「金额核对」所列档次的要求继续办理，手续齐全后支付",
		},
		{
			Answer:  procedure.Object,
			Label:   "不同意超出的部分",
			Said:    "不同意",
			Effect:  procedure.Forward,
			Opinion: true,
			Danger:  true,
			Then:    []string{purchases.SmallAcceptance},
		},
	}
	revise = procedure.Option{
		Answer:  Revise,
		Label:   "情况有变，修改后重新报批",
		Said:    "重新报批",
		Effect:  procedure.Stop,
		Opinion: true,
		Then:    []string{revision},
	}
	abandon = procedure.Option{
		Answer:  procedure.Abandon,
		Label:   "不再购买",
		Said:    "不再购买",
		Effect:  procedure.Stop,
		Opinion: true,
		Danger:  true,
		After:   "办件结束。" + endIsAnnounced,
	}
)

// The stages before the purchase. The tier says which of the first three a case has.
var (
	Review = procedure.Stage{
		Name:        "review",
		Title:       "同事审核",
		Segment:     "审批",
		Does:        "审核用途、供应商和金额",
		Shows:       requestFields,
		Seat:        buyer,
		EscalateTo:  head,
		Basis:       procedure.DefaultBasis("tier_approval", "3 个工作日内审核"),
		Within:      procedure.Workdays("tier_approval"),
		RemindDays:  1,
		RecusalRule: procedure.RecusalRule{Confirms: []string{revision}, Approves: true, Judges: true},
		Options:     approvalOptions,
	}
	Approval = procedure.Stage{
		Name:        "approval",
		Title:       "负责人审批",
		Segment:     "审批",
		Does:        "审批本次采购申请",
		Shows:       requestFields,
		Seat:        head,
		EscalateTo:  district,
		Basis:       procedure.DefaultBasis("tier_approval", "3 个工作日内审批"),
		Within:      procedure.Workdays("tier_approval"),
		RemindDays:  1,
		RecusalRule: procedure.RecusalRule{Confirms: []string{revision}, Approves: true, OtherLeader: true},
		Options:     approvalOptions,
	}
	Meeting = procedure.Stage{
		Name:        "meeting",
		Title:       "会议研究",
		Segment:     "审批",
		Does:        "提交主任办公会或党工委会研究，在意见中写明会议日期、名称和决定",
		Next:        "登记会议的决定",
		Shows:       requestFields,
		Seat:        head,
		EscalateTo:  district,
		Basis:       procedure.DefaultBasis("tier_deliberation", "10 个工作日内集体研究（三重一大）"),
		Within:      procedure.Workdays("tier_deliberation"),
		RemindDays:  2,
		RecusalRule: procedure.RecusalRule{Confirms: []string{revision}, Approves: true, OtherLeader: true},
		Options:     meetingOptions(approvalOptions),
	}
	Revision = procedure.Stage{
		Name:         revision,
		Title:        "修改申请",
		Segment:      "审批",
		Does:         "修改申请，重新报批",
		Seat:         buyer,
		ForRequester: true,
		EscalateTo:   head,
		Basis:        procedure.DefaultBasis("tier_approval", "3 个工作日内修改"),
		Within:       procedure.Workdays("tier_approval"),
		RemindDays:   1,
		Editing:      procedure.Editing{EditsForm: true, Writes: []string{procedure.Application}},
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "已修改，重新报批",
				Said:   "已修改",
				Effect: procedure.Forward,
				After:  "按修改后金额所属的档次重新审批",
			},
			abandon,
		},
	}
)

// DisplayPeriod and DisplayBasis are those of the public display of an approved purchase.
var (
	DisplayPeriod = *procedure.Workdays("display")
	DisplayBasis  = procedure.DefaultBasis("display", "公示 3 个工作日")
)

// The stages of a purchase with a written contract. Acceptances and payments are entered in the ledger. Performance is
// asked again whenever the day of the next payment changes: see Facts.AdaptPayment.
var (
	Signing = procedure.Stage{
		Name:       purchases.SmallSigning,
		Title:      "签订合同",
		Segment:    "购买和验收",
		Does:       "与供应商签订书面合同",
		Shows:      orderedFields,
		Seat:       buyer,
		EscalateTo: head,
		Basis:      procedure.DefaultBasis("tier_signing", "10 个工作日内签订"),
		Within:     procedure.Workdays("tier_signing"),
		RemindDays: 2,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"signed_on", "contract_no", "provider_code", "advance"},
			DayField:  "signed_on",
			Anew:      true,
			Writes:    []string{"from", "until"},
		},
		Binding: true,
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "合同已签订",
				Said:   "已签订",
				Effect: procedure.Forward,
				Then:   []string{"performance"},
			},
			revise,
			abandon,
		},
	}
	Performance = procedure.Stage{
		Name:               "performance",
		Title:              "履行合同",
		Segment:            "购买和验收",
		Does:               "在合同台账中验收和支付",
		Shows:              append(orderedFields, "budget_line", "pay_by"),
		Seat:               buyer,
		EscalateTo:         head,
		Basis:              procedure.DefaultBasis("tier_contract", "签订书面合同的，验收和支付登记在合同台账中"),
		Undated:            "按合同约定的期限办理",
		Binding:            true,
		Lengthy:            true,
		RemindDays:         Payment.RemindDays,
		DayTag:             Payment.Basis.Tag, // for the rounds with a deadline
		EndsWhenReady:      true,              // a superior's review may write off what has to come back
		EndsOnlyIfPrompted: true,
		Pays:               newPayout(true),
		// An answer copies the day of the next payment from the ledger into the form.
		Editing: procedure.Editing{EditsForm: true, Recomputes: true},
		Options: []procedure.Option{
			{
				Answer: procedure.Paid,
				Label:  "已验收并付清，办结",
				Said:   "已付清",
				Effect: procedure.Forward,
				Last:   true,
			},
			{Answer: Ended, Label: "合同已解除并结清，办结", Said: "已解除", Effect: procedure.Forward, Last: true},
			{
				Answer:   Redo,
				Label:    "签订情况有误，重新填写",
				Said:     "重新填写",
				Effect:   procedure.Stop,
				Opinion:  true,
				Then:     []string{"signing"},
				Replaced: true,
				Returns:  true,
			},
			{
				Answer: Booked,
				Label:  "按合同台账继续办理",
				Said:   "已登记",
				Effect: procedure.Forward,
				After:  "按合同台账的登记内容继续办理",
				Gained: true,

				OffPlatform: true, // it may follow a payment that is entered afterwards
			},
		},
	}
)

// AwaitingReview is the title of the buyer's task while the head has to review the contract.
const AwaitingReview = "等待负责人复核"

// AdaptPayment returns the stage Performance as it is asked while money is due. It keeps its name, by which
// clients find the task.
func (f Facts) AdaptPayment(s procedure.Stage) procedure.Stage {
	s.Title = Payment.Title
	s.Does = "按合同付款，在合同台账中登记"
	s.Basis = Payment.Basis
	s.Undated = ""
	switch f.PayStep {
	case purchases.StepReview:
		s.Title = "复核合同"
		if f.Has(purchases.UnreviewedDepartures) {
			s.Title = "复核预付款"
		}
		s.Does = "复核与审批不一致的内容；街道负责人在合同页面点击「复核合同」，同意后方可支付"
		s.EscalateTo = district
	case purchases.StepRecover:
		s.Title, s.Does = "收回款项", "收回多付的款项，在合同台账中登记退回"
	}
	return s
}

// The stages of a purchase without a written contract.
var (
	Acceptance = procedure.Stage{
		Name:         purchases.SmallAcceptance,
		Title:        "验收",
		Segment:      "购买和验收",
		Does:         "完成采购并验收",
		Next:         "验收",
		Shows:        orderedFields,
		Seat:         buyer,
		ForRequester: true,
		NotForPayer:  true,
		EscalateTo:   head,
		Basis:        procedure.DefaultBasis("acceptance", "完成后 10 个工作日内验收"),
		Within:       procedure.Workdays("acceptance"),
		RemindDays:   2,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"accepted_on", "final", "why_over", "why_unmet", "own_contract"},
			DayField:  "accepted_on",
			Anew:      true,
		},
		Binding: true,
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "验收合格",
				Said:   "合格",
				Effect: procedure.Forward,
				After:  "转入支付环节；实际金额超过批准金额的，先重新审批",
			},
			{
				Answer:  Rework,
				Label:   "不合格，要求整改",
				Said:    "不合格",
				Effect:  procedure.Stop,
				Opinion: true,
				After:   "供应商整改后再次验收，合格前不予付款",
			},
			revise,
			{
				Answer:  abandon.Answer,
				Label:   abandon.Label,
				Said:    abandon.Said,
				Effect:  abandon.Effect,
				Opinion: true,
				Danger:  true,
				After: "不予付款，验收单作废。已收货或已接受服务的，请在意见中写明退还、处理方式；留用的请勿选择本项，应按批准的金额验收、支付。" +
					endIsAnnounced,
			},
		},
	}
	OverrunReview   = overrunStage(Review, "超支审核", "审核超出批准金额的部分", overrunOptions)
	OverrunApproval = overrunStage(Approval, "超支审批", "审批超出批准金额的部分", overrunOptions)
	OverrunMeeting  = overrunStage(Meeting, "超支研究", "将超支事项提交会议研究，在意见中写明会议日期、名称和决定",
		meetingOptions(overrunOptions))

	Payment = procedure.Stage{
		Name:       purchases.SmallPayment,
		Title:      "支付",
		Segment:    "支付",
		Does:       "付款，登记凭证号",
		Shows:      []string{"supplier", "budget_line", "accepted_on", "final", "pay_by"},
		Seat:       buyer,
		EscalateTo: head,
		Basis: procedure.Basis{
			Text: "保障中小企业款项支付条例（2025年修订）第九条、第十条：验收后付款的，自验收合格之日起 30 日内；对其他供应商照此办理",
			Tag:  rules.TextRead,
		},
		Within:     procedure.Days("payment"),
		RemindDays: 5,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"paid_on", "voucher", "invoice", "payee", "account"},
			DayField:  "paid_on",
		},
		Binding: true,
		Pays:    newPayout(false),
		Options: []procedure.Option{
			{Answer: procedure.Paid, Label: "已支付，办结", Said: "已支付", Effect: procedure.Forward, Last: true},
			{
				Answer:  Redo,
				Label:   "验收情况有误，重新验收",
				Said:    "重新验收",
				Effect:  procedure.Stop,
				Opinion: true,
				Then:    []string{purchases.SmallAcceptance},
				Returns: true,
			},
		},
	}
)

// meetingOptions copies all options, prefixes each label with 会议, and makes each require an opinion, in which the
// meeting is named.
func meetingOptions(options []procedure.Option) (all []procedure.Option) {
	for _, o := range options {
		o.Label, o.Opinion = "会议"+o.Label, true
		all = append(all, o)
	}
	return procedure.DoneElsewhere(all...)
}

// overrunStage returns a copy of the approval stage s, named overrun_…, that decides on a final amount above
// the approved one.
func overrunStage(s procedure.Stage, title, does string, options []procedure.Option) procedure.Stage {
	s.Name = "overrun_" + s.Name
	s.Title = title
	s.Does = does
	s.Shows = overrunFields
	s.Segment = "购买和验收"
	s.Options = options
	s.Confirms = nil // it approves only the final amount, whose author is recused
	return s
}

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

// declaration is shared by all cases.
var declaration = declareToday().WithVersions(versions, declareVersion)

func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:     Kind,
		Version:  1,
		Name:     "小额采购",
		Summary:  "适用于金额低于采购限额的采购，街道各科室和社区均可申请，由街道自行审批。最低档仅有申请、审批、验收、支付四个环节。",
		Duration: "金额较小的可当日办结；金额较大的还须比价、会议研究、公示和签订合同",
		Prepare:  []string{"采购内容、供应商和金额", "经费来源", "其他供应商的报价（金额较大时）"},
		Decides: []string{
			"按金额所属档次，由街道负责人或社区办其他人员审批",
			"金额较大的，再经会议集体研究",
		},
		Prefix:     purchases.SmallPrefix,
		Pack:       purchase.PackID,
		Initiator:  procedure.StreetOffice,
		Requesters: requesters,
		Readers:    procedure.FinanceRoles(),
		Ends:       map[procedure.CaseState]string{procedure.Revoked: "合同解除", procedure.Cancelled: "批准后撤销"},
		Withdrawal: procedure.Withdrawal{
			Sealed:    Acceptance.Name,
			SealedToo: Signing.Name,
			SealedWhy: "已验收或已签订合同，不得撤销。不再购买的，请在待办中选择「不再购买」；合同已登记的，请在合同页面解除。",
			AbortHint: endIsAnnounced + "。",
		},
		Stages: []procedure.Stage{
			Review, Approval, Meeting, Revision, Signing, Performance, Acceptance, OverrunReview, OverrunApproval,
			OverrunMeeting, Payment,
		},
		Graph: flowchart,
		FieldRules: procedure.FieldRules{
			Computed: []string{"assessment", "variance", "pay_by", "pay_step"},
			Amounts:  []string{"amount", "final"},
			Invoices: []finance.InvoiceField{{Number: "invoice"}},
			Payees:   []string{"supplier"},
		},
		Schema:        schema,
		PublicAnswers: procedure.PublicAnswers{End: true},
		UI:            ui,

		CountsPassedDeadlines: true,
	}
}
