// Package project declares the procedure for one project that has won a community grant (创投项目). It covers the
// agreement, the instalments, the midterm review, the final acceptance with the people who were served, and the
// refund of unspent money.
package project

import (
	_ "embed"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/purchase"
)

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var (
	office             = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtInitiator}
	head               = procedure.Seat{Role: procedure.StreetHead, Where: procedure.AtInitiator}
	communityDirectors = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities}
)

// newPaymentStage returns a stage in which the street's office confirms a payment of the ledger. why is the
// text of its basis.
func newPaymentStage(name, title, segment, why string) procedure.Stage {
	return procedure.Stage{
		Name:          name,
		Title:         title,
		Segment:       segment,
		Does:          title,
		Seat:          office,
		EscalateTo:    head,
		Basis:         grant.PlatformBasis(why),
		Within:        procedure.Workdays("payment"),
		RemindDays:    2,
		EndsWhenReady: true,
		Options: []procedure.Option{
			{Answer: procedure.Paid, Label: "已拨付", Said: "已拨付", Effect: procedure.Forward},
		},
	}
}

// WaitEnd is the wait for the last day of the project. The wait for the midterm review has the name of its stage.
const WaitEnd = "project"

// WrittenOff is the answer to the stage Refund when the contract ledger has written off money that the organisation
// will not repay.
const WrittenOff procedure.Answer = "written_off"

// The stages.
var (
	Agreement = procedure.Stage{
		Name:       "agreement",
		Title:      "签订资助协议",
		Segment:    "协议",
		Does:       "与社会组织签订资助协议",
		Shows:      []string{"call", "place", "fen"},
		Seat:       office,
		EscalateTo: head,
		Basis:      grant.PlatformBasis("名单公布后 15 个工作日内"),
		Within:     procedure.Workdays("signing"),
		RemindDays: 3,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"communities", "signed_on", "from", "until", "mid", "first", "second", "rest"},
			DayField:  "signed_on",
			Anew:      true,
		},
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "协议已签订",
				Said:   "已签订",
				Effect: procedure.Forward,
				Then:   []string{"first"},
			},
			{
				Answer:  purchase.Declined,
				Label:   "社会组织放弃资助",
				Said:    "放弃资助",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	First   = newPaymentStage("first", "拨付首期款", "实施", "签订协议后 10 个工作日内").Showing("first")
	Midterm = procedure.Stage{
		Name:       "midterm",
		Title:      "中期评估",
		Segment:    "实施",
		Does:       "检查项目进度、服务记录和支出",
		Shows:      []string{"from", "until", "mid", "first", "second"},
		Seat:       office,
		EscalateTo: head,
		Basis:      grant.PlatformBasis("协议约定日期后 10 个工作日内"),
		Within:     procedure.Workdays("midterm"),
		RemindDays: 2,
		Options: []procedure.Option{
			{
				Answer:      procedure.Agree,
				Label:       "通过中期评估",
				Said:        "通过",
				Effect:      procedure.Forward,
				Opinion:     true,
				Then:        []string{"second"},
				OffPlatform: true,
			},
			{
				Answer:      procedure.Supplement,
				Label:       "未通过，须整改",
				Said:        "须整改",
				Effect:      procedure.Forward,
				Opinion:     true,
				Danger:      true,
				Then:        []string{"mending"},
				OffPlatform: true,
			},
			{
				Answer:  procedure.Revoke,
				Label:   "终止项目，结算",
				Said:    "终止项目",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
				Then:    []string{"settlement"},
			},
		},
	}
	Mending = procedure.Stage{
		Name:       "mending",
		Title:      "中期整改",
		Segment:    "实施",
		Does:       "督促社会组织整改",
		Seat:       office,
		EscalateTo: head,
		Basis:      grant.PlatformBasis("15 个工作日内整改，再次评估"),
		Within:     procedure.Workdays("rectification"),
		RemindDays: 3,
		Options: []procedure.Option{{
			Answer:  procedure.Submit,
			Label:   "已整改，再次评估",
			Said:    "已整改",
			Effect:  procedure.Forward,
			Opinion: true,
			Then:    []string{"midterm"},
		}},
	}
	Second  = newPaymentStage("second", "拨付中期款", "实施", "通过中期评估后 10 个工作日内").Showing("second")
	Opinion = procedure.Stage{
		Name:       "opinion",
		Title:      "社区意见",
		Segment:    "验收",
		Does:       "听取服务对象的意见，评价项目；意见按原文随项目结果公布",
		Shows:      []string{"from", "until"},
		Seat:       communityDirectors,
		Sign:       procedure.Collect,
		EscalateTo: office,
		Basis:      grant.PlatformBasis("项目期满后 5 个工作日内"),
		Within:     procedure.Workdays("served"),
		RemindDays: 2,
		Silence:    procedure.Noted,
		Options: []procedure.Option{
			{Answer: procedure.Satisfied, Label: "满意", Effect: procedure.Forward, Then: []string{"acceptance"}},
			{
				Answer:  procedure.Fair,
				Label:   "基本满意",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"acceptance"},
			},
			{
				Answer:  procedure.Dissatisfied,
				Label:   "不满意",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"acceptance"},
			},
		},
	}
	Acceptance = procedure.Stage{
		Name:          "acceptance",
		Title:         "项目验收",
		Segment:       "验收",
		Does:          "邀请服务对象参加，逐项验收",
		Seat:          office,
		EscalateTo:    head,
		Basis:         grant.PlatformBasis("社区提出意见后 15 个工作日内"),
		Within:        procedure.Workdays("acceptance"),
		RemindDays:    3,
		EndsWhenReady: true,
		Editing:       procedure.Editing{EditsForm: true, Asks: []string{"checked", "heard", "satisfied"}, Anew: true},
		Options: []procedure.Option{{
			Answer: procedure.Submit,
			Label:  "提交验收结果",
			Said:   "已验收",
			Effect: procedure.Forward,
			Then:   []string{"settlement"},
		}},
	}
	Rework = procedure.Stage{
		Name:       "rework",
		Title:      "验收整改",
		Segment:    "验收",
		Does:       "督促社会组织整改不合格的项目",
		Shows:      acceptedFields,
		Seat:       office,
		EscalateTo: head,
		Basis:      grant.PlatformBasis("15 个工作日内整改，再次验收"),
		Within:     procedure.Workdays("rectification"),
		RemindDays: 3,
		Options: []procedure.Option{
			{
				Answer:  procedure.Submit,
				Label:   "已整改，再次验收",
				Said:    "已整改",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"acceptance"},
			},
			{
				Answer:  procedure.Keep,
				Label:   "无法整改，结算时核减",
				Said:    "不再整改",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"settlement"},
			},
		},
	}
	Termination = procedure.Stage{
		Name:       "termination",
		Title:      "终止项目",
		Segment:    "实施",
		Does:       "提前终止项目，转入结算",
		Shows:      sumFields,
		Seat:       office,
		EscalateTo: head,
		Basis:      grant.PlatformBasis("社会组织退出或项目无法继续的，终止并结算"),
		Undated:    "出现终止事由时办理",
		Editing:    procedure.Editing{EditsForm: true},
		Optional:   true,
		Binding:    true,
		Options: []procedure.Option{
			{
				Answer:  procedure.Submit,
				Label:   "终止项目，结算",
				Said:    "终止项目",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"settlement"},
			},
			{
				Answer: procedure.Abandon,
				Label:  "不再终止",
				Said:   "不再终止",
				Effect: procedure.Stop,
				After:  "项目继续实施",
			},
		},
		Amends: &procedure.Amendment{
			During: []string{
				First.Name, Midterm.Name, Mending.Name, Second.Name, WaitEnd, Opinion.Name, Acceptance.Name,
				Rework.Name,
			},
			Closed: "仅已签订协议且尚未转入结算的项目可以终止。社会组织放弃资助的，在「签订资助协议」中登记",
		},
	}
	Settlement = procedure.Stage{
		Name:       "settlement",
		Title:      "结算",
		Segment:    "结清",
		Does:       "核对票据，认定项目支出",
		Shows:      slices.Concat(acceptedFields, sumFields),
		Seat:       office,
		EscalateTo: head,
		Basis:      grant.PlatformBasis("验收后 10 个工作日内；结余款项须退回"),
		Within:     procedure.Workdays("settlement"),
		RemindDays: 2,
		Editing:    procedure.Editing{EditsForm: true, Asks: []string{"spent"}, Anew: true},
		Options: []procedure.Option{{
			Answer:     procedure.Submit,
			Label:      "支出已认定",
			Said:       "已结算",
			Effect:     procedure.Forward,
			Attachment: true,
			Then:       []string{"closing"},
			After:      "拨付尾款或收回结余；均不涉及的，公布结果和归档",
		}},
	}
	Rest   = newPaymentStage("rest", "拨付尾款", "结清", "结算后 10 个工作日内").Showing(sumFields...)
	Refund = procedure.Stage{
		Name:          purchases.RefundStage,
		Title:         "收回结余",
		Segment:       "结清",
		Does:          "收回未使用的资助款",
		Shows:         sumFields,
		Seat:          office,
		EscalateTo:    head,
		Basis:         grant.PlatformBasis("结算后 10 个工作日内"),
		Within:        procedure.Workdays("refund"),
		RemindDays:    2,
		EndsWhenReady: true, // a superior's review may write the surplus off
		Options: []procedure.Option{
			{
				Answer: procedure.Received,
				Label:  "结余已退回",
				Said:   "已退回",
				Effect: procedure.Forward,
				Then:   []string{"closing"},
			},
			{
				Answer: WrittenOff,
				Label:  "无法收回，已核销或转追偿",
				Said:   "已核销或转追偿",
				Effect: procedure.Forward,
				Then:   []string{"closing"},
				Gained: true,
			},
		},
	}
	Closing = procedure.Stage{
		Name:       "closing",
		Title:      "公布结果和归档",
		Segment:    "结清",
		Does:       "公布项目结果，归档",
		Shows:      sumFields,
		Seat:       office,
		EscalateTo: head,
		Basis:      grant.PlatformBasis("结清后 10 个工作日内"),
		Within:     procedure.Workdays("project_closing"),
		RemindDays: 2,
		Options: []procedure.Option{
			{Answer: procedure.Publish, Label: "公布结果，归档", Said: "已归档", Effect: procedure.Forward},
		},
	}
)

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

// declaration is shared by all cases.
var declaration = declareToday().WithVersions(grant.Versions, declareVersion)

func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:      grant.Project,
		Version:   1,
		Name:      "创投项目",
		Summary:   "办理公益创投资助项目，包括签订协议、分期拨款、中期评估、验收、结算和公布结果。",
		Duration:  "没有法定期限：项目期限不超过 12 个月，期满后约 2 个月结清",
		Prepare:   []string{"征集办件公布资助名单后自动发起"},
		Decides:   []string{"街道组织评估和验收，社区和服务对象参加"},
		Prefix:    "XM",
		Pack:      grant.PackID,
		Initiator: procedure.StreetOffice,
		Pauses:    procedure.StreetOffice,
		Child:     true,
		Readers:   procedure.FinanceRoles(),
		Withdrawal: procedure.Withdrawal{
			Bound:     true,
			SealedWhy: "资助名单已公布，项目不得撤销。社会组织放弃的，在「签订资助协议」中登记；需终止的，办理「终止项目」。",
		},
		Ends: map[procedure.CaseState]string{procedure.Revoked: "终止资助", procedure.Rejected: "放弃资助"},
		Stages: []procedure.Stage{
			Agreement, First, Midterm, Mending, Second, Opinion, Acceptance, Rework, Restatement, Termination,
			Settlement, Rest, Refund, Closing,
		},
		Graph:         flowchart,
		Schema:        schema,
		PublicAnswers: procedure.PublicAnswers{Opinions: procedure.OpinionsOf(Opinion)},
		UI:            ui,

		CountsPassedDeadlines: true,
	}
}
