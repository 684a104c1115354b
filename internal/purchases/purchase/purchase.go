package purchase

import (
	_ "embed"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file declares the procedure of a purchase. A stage is one step of it, and says who acts, on which legal basis
// and by when. An answer is the choice with which an official completes a stage.

// Kind is the name of the procedure. A supplier's inquiry, challenge or complaint about a purchase is a separate
// case, declared in package remedy.
const (
	Kind      procedure.Kind = "purchase"
	Inquiry   procedure.Kind = "purchase-inquiry"   // 询问
	Challenge procedure.Kind = "purchase-challenge" // 质疑
	Complaint procedure.Kind = "purchase-complaint" // 投诉
)

// The answers that only a purchase has.
const (
	Next     procedure.Answer = "next"     // 依次确定下一名
	Anew     procedure.Answer = "anew"     // 重新采购: what a remedy may ask for
	Declined procedure.Answer = "declined" // the supplier does not sign
	Hold     procedure.Answer = "hold"     // 异议成立
)

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var (
	buyer              = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtInitiator}
	head               = procedure.Seat{Role: procedure.StreetHead, Where: procedure.AtInitiator}
	counsel            = procedure.Seat{Role: procedure.StreetCounsel, Where: procedure.AtInitiator}
	reviewers          = procedure.Seat{Role: procedure.PurchaseReview, Where: procedure.AtInitiator}
	finance            = procedure.Seat{Role: procedure.PurchaseOffice, Where: procedure.AtDistrict}
	communityDirectors = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities}
)

const (
	lawBuy     = "政府采购法"
	lawDetail  = "政府采购法实施条例"
	lawNeed    = "政府采购需求管理办法（财库〔2021〕22号）"
	lawService = "政府购买服务管理办法（财政部令第102号）"
	lawTender  = "政府采购货物和服务招标投标管理办法（财政部令第87号）"
	lawTalks   = "政府采购竞争性磋商采购方式管理暂行办法（财库〔2014〕214号）"
	lawSmall   = "政府采购促进中小企业发展管理办法（财库〔2020〕46号）"
)

func newBasis(text string, tag rules.Confidence) procedure.Basis {
	return procedure.Basis{Text: text, Tag: tag}
}

// submitOptions returns Submit as a stage's only answer. label is the button's text, and said the text that
// the record shows.
func submitOptions(label, said string) []procedure.Option {
	return []procedure.Option{{Answer: procedure.Submit, Label: label, Said: said, Effect: procedure.Forward}}
}

func publishOnlyOptions(label string) []procedure.Option {
	return []procedure.Option{{Answer: procedure.Publish, Label: label, Effect: procedure.Forward}}
}

func sendBackOption(label string) procedure.Option {
	return procedure.Option{Answer: procedure.Return, Label: label, Effect: procedure.Back, Opinion: true}
}

// datedByPlan is the text shown in place of a deadline for a stage whose day comes from the timetable.
const datedByPlan = "按采购计划确定的日期办理"

// planFields are the fields that can be changed while no public notice is out: in the stage that settles the
// requirements, and before a new attempt to award the contract.
var planFields = []string{
	"title", "communities", "budget", "budget_line", "deposit", "agency", "lots", "renewals", "need", "from", "until",
	"start", "intent_on", "channel", "approval", "reserve", "kept", "kept_small", "kept_why", "ceiling", "no_consortia",
	"contact",
}

// needFields are asked when the need is settled, so that the reviews see them.
var needFields = slices.Concat([]string{
	"qualifications", "industry", "survey", "asked", "heard",
}, noticeScoringFields, announcedPaymentFields)

// fundedFields are what the finance department approves with the budget and the plan.
var fundedFields = []string{
	"item", "nature", "budget", "budget_line", "from", "until", "steady", "renewals", "channel", "approval", "urgent",
	"lots", "ceiling", "reserve", "kept", "kept_small", "kept_why",
}

// counselledFields are what the counsel approves with the text of the contract.
var counselledFields = []string{
	"need", "qualifications", "budget", "from", "until", "steady", "renewals", "lots", "deposit", "rhythm",
	"advance_rate", "bond_rate",
}

// afterVoices says what follows a community's opinion. The public comments on the need at the same time.
const afterVoices = "各社区意见收齐或到期，且需求征求意见期满后，办理需求调查和定稿"

// The stages up to the notice of the purchase.
var (
	Voices = procedure.Stage{
		Name:       "voices",
		Title:      "社区意见",
		Segment:    "需求",
		Does:       "说明居民对本项服务的需求",
		Shows:      []string{"need", "communities", "from", "until"},
		Seat:       communityDirectors,
		Sign:       procedure.Collect,
		Basis:      newBasis(lawDetail+"第十五条：公共服务项目征求社会公众的意见；期限为系统默认的 7 日", rules.Default),
		Within:     procedure.Days("opinions"),
		RemindDays: 2,
		EscalateTo: buyer,
		Silence:    procedure.Noted,
		Reviews:    []string{},
		Options: []procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "需要该项服务",
				Said:   "需要",
				Effect: procedure.Forward,
				Then:   []string{"need"},
				After:  afterVoices,
			},
			{
				Answer:  procedure.AgreeIf,
				Label:   "需要，有具体要求",
				Said:    "需要，有要求",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"need"},
				After:   afterVoices,
			},
			{
				Answer:  procedure.Object,
				Label:   "不需要",
				Said:    "不需要",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"need"},
				After:   afterVoices,
			},
		},
	}
	Need = procedure.Stage{
		Name:       "need",
		Title:      "需求调查和定稿",
		Segment:    "需求",
		Does:       "完成需求调查，确定采购需求",
		Shows:      []string{"need"},
		Seat:       buyer,
		EscalateTo: head,
		Basis: newBasis(lawNeed+"第十条、第十一条：面向公众的服务须开展需求调查；期限为系统默认的 20 个工作日",
			rules.Default),
		Within:     procedure.Workdays("needing"),
		RemindDays: 3,
		Editing:    procedure.Editing{EditsForm: true, Asks: needFields, Writes: planFields},
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "需求已定稿，落实预算",
				Said:   "需求已定稿",
				Effect: procedure.Forward,
				Then:   []string{"funding"},
			},
			{
				Answer:  procedure.Abandon,
				Label:   "不再采购",
				Said:    "不再采购",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	Funding = procedure.Stage{
		Name:    "funding",
		Title:   "预算和实施计划",
		Segment: "审查",
		Does:    "核对预算，办理采购实施计划备案",
		Shows:   plannedFields,
		Seat:    finance,
		Basis: newBasis(
			lawBuy+"第三十三条、"+lawDetail+
				"第二十九条：按批准的预算编制实施计划并备案；期限为系统默认的 10 个工作日",
			rules.Default,
		),
		Within:     procedure.Workdays("planning"),
		RemindDays: 3,
		EscalateTo: procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict},
		Reviews:    fundedFields,
		Options: []procedure.Option{
			{
				Answer:      procedure.Accept,
				Label:       "预算已落实，计划已备案",
				Said:        "已备案",
				Effect:      procedure.Forward,
				Then:        []string{"counsel"},
				OffPlatform: true,
			},
			sendBackOption("计划须修改，退回"),
			{
				Answer:  procedure.Refuse,
				Label:   "无预算，不得采购",
				Said:    "无预算",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	Counsel = procedure.Stage{
		Name:       "counsel",
		Title:      "法律顾问审定",
		Segment:    "审查",
		Does:       "审定合同文本和风险处置措施",
		Shows:      reviewedFields,
		Seat:       counsel,
		EscalateTo: head,
		Basis: newBasis(lawNeed+"第二十三条、第二十五条：合同文本经法律顾问审定；期限为系统默认的 5 个工作日",
			rules.Default),
		Within:     procedure.Workdays("counsel"),
		RemindDays: 2,
		Reviews:    counselledFields,
		Options: []procedure.Option{
			{
				Answer:      procedure.Agree,
				Label:       "合同文本可以使用",
				Said:        "已审定",
				Effect:      procedure.Forward,
				Then:        []string{"review"},
				OffPlatform: true,
			},
			sendBackOption("合同文本须修改，退回"),
		},
	}
	// Review combines the two reviews that the rules on procurement requirements (政府采购需求管理办法) prescribe,
	// because one group does both on the same documents.
	Review = procedure.Stage{
		Name:       "review",
		Title:      "需求审查",
		Segment:    "审查",
		Seat:       reviewers,
		EscalateTo: head,
		Does:       "审查需求和评审办法：一般性审查针对内容完整性和程序合规性，重点审查针对非歧视性、竞争性、政策落实和履约风险",
		Shows:      reviewedFields,
		Basis: newBasis(
			lawNeed+"第二十九条至第三十一条：面向公众的服务须开展一般性审查和重点审查；期限为系统默认的 5 个工作日",
			rules.Default,
		),
		Within:     procedure.Workdays("review"),
		RemindDays: 2,
		Options: []procedure.Option{
			{
				Answer:      procedure.Agree,
				Label:       "一般性审查、重点审查均通过",
				Said:        "通过",
				Effect:      procedure.Forward,
				Opinion:     true,
				After:       "须公开采购意向的，系统随即公开，公开期满后由街道发布采购公告",
				OffPlatform: true,
			},
			sendBackOption("未通过，修改后再审"),
		},
	}
)

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

// declaration is shared by all cases.
var declaration = declareToday().WithVersions(versions, declareVersion)

func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:      Kind,
		Version:   1,
		Name:      "政府购买服务",
		Summary:   "适用于金额达到采购限额的服务，采用招标、磋商、谈判或单一来源方式，自动计算从需求到归档的各项法定期限。低于限额的请办理小额采购。",
		Duration:  "采购意向公开满 30 日方可采购；文件发出至响应截止，磋商至少 10 日，招标至少 20 日；通知书发出后 30 日内签约",
		Prepare:   []string{"服务对象、内容和标准", "预算项目和金额", "计划开始采购的时间"},
		Decides:   []string{"区财政局核对预算", "法律顾问和采购审查小组审查", "评审小组评审，街道负责人确定供应商"},
		Prefix:    "CG",
		Pack:      PackID,
		Initiator: procedure.StreetOffice,
		Pauses:    procedure.PurchaseOffice,
		Readers:   procedure.FinanceRoles(),
		Ends:      map[procedure.CaseState]string{procedure.Revoked: "合同解除", procedure.Rejected: "不再采购"},
		Withdrawal: procedure.Withdrawal{
			Sealed:    Result,
			SealedToo: Signed,
			Unsealed:  []string{Award.Name, Again.Name},
			SealedWhy: "通知书已发出，采购不得撤销（" + lawBuy +
				"第四十六条）。结果作废的，返回「确定供应商」或「重新采购」后可撤销；已签订合同的，请在合同页面解除。",
			AbortHint: "已发布采购公告、尚未签订合同的，随即发布终止公告；已收取保证金的请退还。",
		},
		Displays: []procedure.Display{
			{What: NoticeNeed, Title: "需求征求意见", Basis: Hearing, Before: []string{Need.Name}, MayBeOnPaper: true},
		},
		WaitTexts: procedure.WaitTexts{
			Beginnings: map[string]string{"start": "发布采购公告", WaitBegin: "", WaitRenewal: ""},
			Awaits: map[string]procedure.AwaitedParty{
				"offers": {Who: "供应商", Does: "提交响应文件"},
			},
			Meanwhile: waitNotes,
		},
		Stages: []procedure.Stage{
			Voices, Need, Funding, Counsel, Review, Publicity, General, Focused, Invitation, Objections, Change,
			Opening, Count, Evaluation, FinalCall, Award, Notice, AgencyReport, Again, Losers, Forfeit, Retry,
			RenewalTerms, RenewalFunding, Signature, Contract, Winner, Copy, Opinion, Acceptance, Rectify, Payment,
			Appraisal, Restatement, ContractChange, Termination, TerminationNotice, TerminationFiling, FinalAccount,
			Performance, Archive,
		},
		Graph: flowchart,
		FieldRules: procedure.FieldRules{
			Early:       scoringFields,
			MoneyInputs: []string{"budget", "ceiling", "offers"},
			Computed: []string{
				"origin", "left_over", "final_round", "final_record", "booked", "pay_by", "corrected",
				"corrected_results", "served", "ranking",
			},
		}, // the earlier the scoring rules are known, the better
		Schema: schema,
		PublicAnswers: procedure.PublicAnswers{
			Opinions: procedure.OpinionsOf(Opinion),
			Files:    []string{Start, Change.Name, Notice.Name, Contract.Name},
			End:      true,
		},
		UI: ui,

		CountsPassedDeadlines: true,
	}
}
