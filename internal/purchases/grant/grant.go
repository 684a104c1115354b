// Package grant declares the procedure for community grants (公益创投). A street (a subdistrict office) calls on
// social organisations to propose small projects for its communities, has experts score them, and grants money to the
// best. Nothing is bought. No national law governs the procedure, so all periods and weights are product defaults
// (rules/data/grant.json, tag D), which a district may change.
package grant

import (
	_ "embed"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
)

// Kind is the name of the procedure. Each project that gets money is a case of its own, which this one opens.
const (
	Kind    procedure.Kind = "grant"
	Project procedure.Kind = "grant-project"
)

// PackID identifies the rule pack, the table of periods and limits, of calls and projects.
const PackID = "grant"

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var (
	office   = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtInitiator}
	head     = procedure.Seat{Role: procedure.StreetHead, Where: procedure.AtInitiator}
	district = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
)

// PlatformBasis returns the basis of a stage that is a product default: no law requires it.
func PlatformBasis(why string) procedure.Basis {
	return procedure.Basis{Text: "系统默认：" + why, Tag: rules.Default}
}

// Display is the period for which the proposed list of grants is on public display, and Shown is the justification of
// that period.
var (
	Display = *procedure.Workdays("display")
	Shown   = PlatformBasis("拟资助名单公示 5 个工作日，接受异议")
)

// stopOption returns a dangerous answer with the effect procedure.Stop that requires an opinion. said is its wording
// once it is given.
func stopOption(a procedure.Answer, label, said string) procedure.Option {
	return procedure.Option{Answer: a, Label: label, Said: said, Effect: procedure.Stop, Opinion: true, Danger: true}
}

// filingFields are the fields that are entered when the call is filed. A later notice may change termFields, because
// a late or extended call ends after the projects were planned to begin.
var (
	filingFields = []string{
		"contact", "title", "needs", "budget", "source", "ceiling", "expected", "social", "conditions", "from", "until",
		"criteria",
	}
	termFields = []string{"from", "until"}
)

// The stages up to the proposals.
var (
	Approval = procedure.Stage{
		Name:       "approval",
		Title:      "审定征集方案",
		Segment:    "征集",
		Does:       "审定征集方案",
		Shows:      callFields,
		Seat:       head,
		EscalateTo: district,
		Basis:      PlatformBasis("使用街道经费前，由街道负责人审定"),
		Within:     procedure.Workdays("approval"),
		RemindDays: 2,
		Options: []procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "同意，发布征集公告",
				Said:   "同意",
				Effect: procedure.Forward,
				Then:   []string{"notice"},
			},
			{
				Answer:  procedure.Supplement,
				Label:   "方案须修改",
				Said:    "须修改",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"revision"},
			},
			stopOption(procedure.Object, "不开展本次征集", "不开展"),
		},
	}
	Revision = procedure.Stage{
		Name:       "revision",
		Title:      "修改方案",
		Segment:    "征集",
		Does:       "按意见修改征集方案",
		Seat:       office,
		EscalateTo: head,
		Editing:    procedure.Editing{EditsForm: true, Writes: filingFields},
		Basis:      PlatformBasis("修改后再次审定"),
		Undated:    "至修改完成为止",
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "已修改，再次审定",
				Said:   "已修改",
				Effect: procedure.Forward,
				Then:   []string{"approval"},
			},
			stopOption(procedure.Abandon, "不再开展", "不再开展"),
		},
	}
	Notice = procedure.Stage{
		Name:             "notice",
		Title:            "征集公告",
		Segment:          "征集",
		Does:             "发布征集公告，提供申报书格式",
		Shows:            []string{"conditions", "from", "until"},
		Seat:             office,
		EscalateTo:       head,
		AwaitsCorrection: true,
		Basis:            PlatformBasis("方案审定后 5 个工作日内发布征集公告"),
		Within:           procedure.Workdays("call_notice"),
		RemindDays:       1,
		Editing:          procedure.Editing{EditsForm: true, Asks: []string{"last"}, Anew: true, Writes: termFields},
		Options: []procedure.Option{{
			Answer:     procedure.Publish,
			Label:      "发布公告，开始征集",
			Said:       "已发布",
			Effect:     procedure.Forward,
			Attachment: true,
			Then:       []string{"screening"},
		}},
	}
	Change = procedure.Stage{
		Name:           "change",
		Title:          "更正征集公告",
		Segment:        "征集",
		Does:           "接收申报书；公告须更正的，公布更正公告",
		Next:           "公布更正公告",
		Seat:           office,
		OptionalDuring: "proposals",
		Basis:          PlatformBasis("临近截止时更正的，顺延截止日"),
		Undated:        "截止前均可更正",
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"change"},
			Anew:      true,
			Writes:    append([]string{"last"}, termFields...),
		},
		Options: []procedure.Option{
			{Answer: procedure.Publish, Label: "公布更正公告", Said: "已更正", Effect: procedure.Forward},
		},
	}
	Screening = procedure.Stage{
		Name:         "screening",
		Title:        "资格初审",
		Segment:      "评审",
		Does:         "开启申报书，逐份初审",
		Shows:        []string{"conditions", "social", "ceiling"},
		Seat:         office,
		EscalateTo:   head,
		NoEarlierDay: true,
		Basis:        PlatformBasis("申报截止后 5 个工作日内完成初审"),
		Within:       procedure.Workdays("screening"),
		RemindDays:   1,
		Editing:      procedure.Editing{EditsForm: true, Asks: []string{"proposals"}},
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "初审完成",
				Said:   "已初审",
				Effect: procedure.Forward,
				Then:   []string{"review"},
			},
			{
				Answer:  procedure.Supplement,
				Label:   "材料不全，通知补正",
				Said:    "通知补正",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"completion"},
			},
		},
	}
	Completion = procedure.Stage{
		Name:       "completion",
		Title:      "补正申报材料",
		Segment:    "评审",
		Does:       "登记社会组织补正的材料",
		Shows:      []string{"conditions"},
		Seat:       office,
		EscalateTo: head,
		Basis:      PlatformBasis("收到通知后 5 个工作日内补正一次"),
		Within:     procedure.Workdays("completion"),
		RemindDays: 1,
		Options: []procedure.Option{
			{
				Answer:     procedure.Submit,
				Label:      "已收到补正材料",
				Said:       "已补正",
				Effect:     procedure.Forward,
				Attachment: true,
				Then:       []string{"screening"},
			},
			{
				Answer: procedure.Missing,
				Label:  "期满未补正",
				Said:   "未补正",
				Effect: procedure.Forward,
				Then:   []string{"screening"},
			},
		},
	}
	None = procedure.Stage{
		Name:       "none",
		Title:      "没有合格申报",
		Segment:    "评审",
		Does:       "决定延长或终止征集",
		Shows:      []string{"conditions", "last"},
		Seat:       head,
		EscalateTo: district,
		Basis:      PlatformBasis("无合格申报的，不予评审"),
		Within:     procedure.Workdays("gathering"),
		RemindDays: 1,
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "延长征集",
				Effect: procedure.Forward,
				Said:   "延长征集",
				Then:   []string{"notice"},
			},
			stopOption(procedure.Abandon, "不再征集", "不再征集"),
		},
	}
	Few = procedure.Stage{
		Name:       "few",
		Title:      "申报不足",
		Segment:    "评审",
		Does:       "决定延长征集或按现有申报评审",
		Shows:      []string{"expected", "last"},
		Seat:       head,
		EscalateTo: district,
		Basis:      PlatformBasis("合格的申报少于预计资助的项目"),
		Within:     procedure.Workdays("gathering"),
		RemindDays: 1,
		Options: []procedure.Option{
			{
				Answer: procedure.Keep,
				Label:  "按现有的申报评审",
				Said:   "按现有申报评审",
				Effect: procedure.Forward,
				Then:   []string{"review"},
			},
			{
				Answer: procedure.Submit,
				Label:  "延长征集，已收到的申报继续有效",
				Said:   "延长征集",
				Effect: procedure.Forward,
				Then:   []string{"notice"},
			},
			stopOption(procedure.Abandon, "不再征集", "不再征集"),
		},
	}
)

// The stages from the judgement to the end.
var (
	Review = procedure.Stage{
		Name:       "review",
		Title:      "专家评审",
		Segment:    "评审",
		Does:       "组织专家评审，录入评分表",
		Seat:       office,
		EscalateTo: head,
		Basis:      PlatformBasis("评审人员为单数，按评分表评分"),
		Within:     procedure.Workdays("review"),
		RemindDays: 3,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"judges", "replaced", "signs", "sheets"},
			Writes:    []string{"proposals"},
		},
		Options: []procedure.Option{{
			Answer: procedure.Submit,
			Label:  "评分表已录入",
			Said:   "已评审",
			Effect: procedure.Forward,
			Then:   []string{"selection"},
		}},
	}
	Selection = procedure.Stage{
		Name:       "selection",
		Title:      "拟定资助名单",
		Segment:    "评审",
		Does:       "按得分拟定资助名单和金额",
		Shows:      []string{"budget", "ceiling", "expected"},
		Seat:       office,
		EscalateTo: head,
		Basis:      PlatformBasis("按得分由高到低排序，得分相同的，申请金额低者在前；总额不超过预算"),
		Within:     procedure.Workdays("decision"),
		RemindDays: 1,
		Editing:    procedure.Editing{EditsForm: true, Asks: []string{"grants"}, Anew: true},
		Options: []procedure.Option{{
			Answer: procedure.Submit,
			Label:  "送审资助名单",
			Said:   "已送审",
			Effect: procedure.Forward,
			Then:   []string{"decision"},
		}},
	}
	Decision = procedure.Stage{
		Name:       "decision",
		Title:      "审定资助名单",
		Segment:    "评审",
		Does:       "审定资助名单",
		Shows:      []string{"answers"},
		Seat:       head,
		EscalateTo: district,
		Basis:      PlatformBasis("由街道负责人审定"),
		Within:     procedure.Workdays("decision"),
		RemindDays: 1,
		Options: []procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "同意，公示名单",
				Said:   "同意",
				Effect: procedure.Forward,
				Then:   []string{"objections"},
			},
			{Answer: procedure.Return, Label: "名单须调整，退回", Effect: procedure.Back, Opinion: true},
			stopOption(procedure.Object, "本次不资助任何项目", "均不资助"),
		},
	}
	Objections = procedure.Stage{
		Name:             "objections",
		Title:            "处理异议并公布名单",
		Segment:          "公示",
		Does:             "处理公示期内收到的异议，公布资助名单",
		AwaitsCorrection: true,
		Seat:             office,
		EscalateTo:       head,
		Basis:            PlatformBasis("公示期满后 5 个工作日内处理异议"),
		Within:           procedure.Workdays("objection"),
		RemindDays:       1,
		Editing:          procedure.Editing{EditsForm: true, Asks: []string{"answers"}, Anew: true},
		Options: []procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "无异议或异议不成立，公布名单",
				Said:   "名单不变",
				Effect: procedure.Forward,
				After:  "公布资助名单，开始签订协议，此后不得撤销征集",
			},
			{
				Answer:  purchase.Hold,
				Label:   "异议成立，重新拟定名单",
				Said:    "异议成立",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"review"},
			},
		},
	}
	Opening = procedure.Stage{
		Name:       "opening",
		Title:      "补立项",
		Segment:    "实施",
		Does:       "处理未自动立项的项目",
		Shows:      []string{"budget"},
		Seat:       office,
		EscalateTo: head,
		Basis:      PlatformBasis("未能立项的原因消除后，重新立项"),
		Undated:    "视具体原因而定，无统一期限",
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "原因已消除，再次立项", Said: "再次立项", Effect: procedure.Forward},
			stopOption(procedure.Abandon, "不再资助该项目", "不再资助"),
		},
	}
	Succession = procedure.Stage{
		Name:       "succession",
		Title:      "递补",
		Segment:    "实施",
		Does:       "决定是否由下一名候补项目递补",
		Shows:      []string{"budget"},
		Seat:       head,
		EscalateTo: district,
		Basis:      PlatformBasis("有社会组织放弃资助的，在预算内由下一名递补"),
		Within:     procedure.Workdays("succession"),
		RemindDays: 1,
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "同意递补", Said: "递补", Effect: procedure.Forward},
			stopOption(procedure.Object, "不递补", "不递补"),
		},
	}
	Summary = procedure.Stage{
		Name:       "summary",
		Title:      "总结和归档",
		Segment:    "归档",
		Does:       "总结征集工作，公布全部项目结果并归档",
		Seat:       office,
		EscalateTo: head,
		Basis:      PlatformBasis("全部项目办结后 20 个工作日内"),
		Within:     procedure.Workdays("summary"),
		RemindDays: 3,
		Options: []procedure.Option{{
			Answer:  procedure.Publish,
			Label:   "公布结果，归档",
			Said:    "已归档",
			Effect:  procedure.Forward,
			Opinion: true,
		}},
	}
)

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

// declaration is shared by all cases.
var declaration = declareToday().WithVersions(Versions, declareVersion)

func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:      Kind,
		Version:   1,
		Name:      "公益创投",
		Summary:   "街道向社会组织征集社区公益项目：网上申报，专家评审，公示后资助若干项目，逐个签订协议、评估和验收。",
		Duration:  "没有法定期限：征集至少 15 日，公示 5 个工作日，项目不超过 12 个月",
		Prepare:   []string{"各社区的需求", "总预算和单个项目资助上限", "申报条件和评分办法"},
		Decides:   []string{"街道负责人审定方案和资助名单", "评审人员评分"},
		Prefix:    "CT",
		Pack:      PackID,
		Initiator: procedure.StreetOffice,
		Readers:   procedure.FinanceRoles(),
		Pauses:    procedure.StreetOffice,
		Ends:      map[procedure.CaseState]string{procedure.Rejected: "没有资助"},
		Withdrawal: procedure.Withdrawal{
			Sealed:    Result.Name, // a case that skips it is irrevocable once its projects begin
			SealedWhy: "资助名单已公布，不得撤销征集。",
			AbortHint: "已发布征集公告、尚未公布资助名单的，随即发布终止公告。",
		},
		Displays: []procedure.Display{
			{What: NoticeList, Title: "拟资助名单", Basis: Shown, Before: []string{Objections.Name}},
		},
		WaitTexts: procedure.WaitTexts{
			Awaits: map[string]procedure.AwaitedParty{"proposals": {Who: "社会组织", Does: "申报项目"}},
		},
		Stages: []procedure.Stage{
			Approval, Revision, Notice, Change, Screening, Completion, None, Few, Review, Selection, Decision,
			Objections, Result, Opening, Succession, Summary,
		},
		Graph: flowchart,
		FieldRules: procedure.FieldRules{
			Computed:    []string{"served", "objected"},
			MoneyInputs: []string{"budget", "ceiling", "grants"},
		},
		Schema:        schema,
		PublicAnswers: procedure.PublicAnswers{Files: []string{Notice.Name, Change.Name}, End: true},
		UI:            ui,

		CountsPassedDeadlines: true,
	}
}
