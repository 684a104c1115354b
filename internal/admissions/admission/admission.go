// Package admission declares the procedure by which a district department gets permission to give communities work
// that is not on their official task list (社区工作准入). A joint meeting decides on the application, and the
// department must pay for the work.
//
// Stages and periods follow the practice of the districts Xicheng (西城, 2018) and Erqi (二七, 2020), which binds
// nobody elsewhere. A form therefore cites as its basis only what binds everywhere, such as the duty to pay
// (城市居民委员会组织法 art. 43), or says that this product has set a period.
package admission

import (
	_ "embed"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind procedure.Kind = "admission"

// The id of the rule pack, which is the district's table of periods and limits, and the keys of its values.
const (
	PackID            = "local.xw.admission"
	FilingLead        = "filing_lead"           // 申请一般早于开始 30 个工作日
	AcceptancePeriod  = "acceptance"            // 形式审查
	HearingPeriod     = "hearing"               // 听取意见
	DecisionPeriod    = "decision"              // 自受理至审定
	MeetingPeriod     = "meeting"               // 其中留给联席会议的
	PublicationPeriod = "publication"           // 公布与下达
	Regularisation    = "urgent_regularisation" // 紧急先行后补办
	ProgressInterval  = "progress_interval"     // 进度报送间隔
	Reapplications    = "reapplications"        // 未通过后可再次申请的次数
)

// The names of the deadlines (clocks) that keep running across several stages, or when a stage is repeated.
const (
	AcceptanceClock = "acceptance"
	DecisionClock   = "decision"
)

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

var (
	office     = procedure.Seat{Role: procedure.AdmissionOffice, Where: procedure.AtDistrict}
	government = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
	supervisor = procedure.Seat{Role: procedure.Supervision, Where: procedure.AtDistrict}
	applicant  = procedure.Seat{Role: procedure.DepartmentClerk, Where: procedure.AtInitiator}
	head       = procedure.Seat{Role: procedure.DepartmentHead, Where: procedure.AtInitiator}
	community  = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtTarget}
	street     = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
)

// Rectified is the result of an investigation which finds that a department demanded more work than was admitted, and
// that this has stopped.
const Rectified procedure.Answer = "rectified"

var back = procedure.Option{Answer: procedure.Return, Label: "退回前面的环节", Effect: procedure.Back, Opinion: true}

// The stages. Their order is defined in workflows/admissions/admission.go.
var (
	FormalReview = procedure.Stage{
		Name:        "formal-review",
		Title:       "形式审查",
		Segment:     "受理",
		Does:        "决定是否受理",
		Shows:       weighedFields,
		CanTakeBack: true,
		AllowsBatch: true,
		Basis:       procedure.Basis{Text: "系统默认：收到申请后 3 个工作日内受理、要求补正或不予受理", Tag: rules.Default},
		Seat:        office,
		Clock:       AcceptanceClock,
		Within:      procedure.Workdays(AcceptancePeriod),
		RemindDays:  2,
		EscalateTo:  government,
		Options: []procedure.Option{
			{
				Answer: procedure.Accept,
				Label:  "受理并听取街道社区意见",
				Effect: procedure.Forward,
				Then:   []string{"street-hearing", "community-hearing"},
			},
			{
				Answer:  procedure.Supplement,
				Label:   "退回申请单位补正（暂停计时）",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"correction"},
			},
			{
				Answer:  procedure.Refuse,
				Label:   "不予受理",
				After:   "办件结束，申请单位可查看理由",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	Supplement = procedure.Stage{
		Name:        "correction",
		Title:       "补正材料",
		Segment:     "受理",
		Does:        "补正材料",
		CanTakeBack: true,
		Editing:     procedure.Editing{EditsForm: true, Writes: []string{procedure.Application}},
		Halts:       AcceptanceClock,
		Basis:       procedure.Basis{Text: "补正期间不计入审查期限", Tag: rules.Default},
		Seat:        applicant,
		EscalateTo:  head,
		Undated:     "法律未规定补正期限，审查期限在此期间暂停计时；超过事项结束日期仍未补正的，申请失效",
		Options: []procedure.Option{
			{
				Answer:  procedure.Submit,
				Label:   "提交补正材料（恢复计时）",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"formal-review"},
			},
			{
				Answer:  procedure.Abandon,
				Label:   "放弃申请",
				After:   "办件结束",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	StreetHearing = procedure.Stage{
		Name:        "street-hearing",
		Title:       "听取街道意见",
		Segment:     "听取意见",
		Does:        "填报意见",
		Shows:       burdenFields,
		Basis:       procedure.Basis{Text: "系统默认：审定前听取街道意见，期限为 5 个工作日", Tag: rules.Default},
		Seat:        street,
		Sign:        procedure.Collect,
		AllowsBatch: true,
		Within:      procedure.Workdays(HearingPeriod),
		RemindDays:  2,
		EscalateTo:  government,
		Silence:     procedure.Noted,
		Options:     opinions,
	}
	CommunityHearing = procedure.Stage{
		Name:        "community-hearing",
		Title:       "听取社区意见",
		Segment:     "听取意见",
		Does:        "填报意见",
		Shows:       burdenFields,
		Basis:       procedure.Basis{Text: "系统默认：审定前听取社区意见，期限为 5 个工作日", Tag: rules.Default},
		Seat:        procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities},
		Sign:        procedure.Collect,
		AllowsBatch: true,
		Within:      procedure.Workdays(HearingPeriod),
		RemindDays:  2,
		EscalateTo:  procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets},
		Silence:     procedure.Noted,
		Options:     opinions,
	}
	// One refusal ends the review, but not the application: no department can stop it alone. The joint meeting sees who
	// objects, and why.
	JointReview = procedure.Stage{
		Name:        "joint-review",
		Title:       "评估会审",
		Segment:     "评估会审",
		Does:        "会签评估意见",
		Shows:       weighedFields,
		CanTakeBack: true,
		Basis: procedure.Basis{
			Text:   "系统默认：会审在审批时限届满前 3 个工作日结束；未答复不视为同意",
			Tag:    rules.Default,
			Figure: MeetingPeriod,
		},
		Seat:       procedure.Seat{Role: procedure.AdmissionMember, Where: procedure.AtDistrict},
		Sign:       procedure.All,
		Advises:    true,
		Reviews:    AssessedFields,
		Undated:    "在审批时限届满前结束，为联席会议预留时间",
		RemindDays: 5,
		EscalateTo: government,
		Silence:    procedure.Noted,
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "建议准入", Effect: procedure.Forward, Then: []string{"decision"}},
			{
				Answer:  procedure.AgreeIf,
				Label:   "建议附条件准入",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"decision"},
			},
			{
				Answer:  procedure.Object,
				Label:   "建议不予准入（结束会审，送联席会议）",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"decision"},
			},
			back,
		},
	}
	// The joint meeting chooses how the communities report. If it admits the work with conditions (附条件准入), it
	// may also change the scope. All later steps read the changed form, and the earlier version stays on record.
	Decision = procedure.Stage{
		Name:    "decision",
		Title:   "联席会议审定",
		Segment: "审定",
		Does:    "审定",
		Shows:   weighedFields,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"reports"},
			Decides:   true,
			Writes: []string{
				"content", "communities", "term", "start", "end", "person_days", "fen", "payer", "systems", "demands",
			},
		},
		Basis: procedure.Basis{
			Text:   "系统默认：自受理起 15 个工作日内由联席会议审定",
			Tag:    rules.Default,
			Figure: DecisionPeriod,
		},
		Seat:       procedure.Seat{Role: procedure.JointMeeting, Where: procedure.AtDistrict},
		Clock:      DecisionClock,
		Within:     procedure.Workdays(DecisionPeriod),
		RemindDays: 3,
		EscalateTo: government,
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "准入并转入公布",
				Effect: procedure.Forward,
				Then:   []string{"publication"},
			},
			{
				Answer:  procedure.AgreeIf,
				Label:   "附条件准入并转入公布",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"publication"},
			},
			{
				Answer:  procedure.Object,
				Label:   "不予准入",
				After:   "办件结束，该项工作不得交由社区承担",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
			back,
		}...),
	}
	Publication = procedure.Stage{
		Name:       "publication",
		Title:      "公布与下达",
		Segment:    "公布",
		Does:       "公布清单变更并下达任务书",
		Shows:      append([]string{"communities", "term"}, admittedFields...),
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：审定后 5 个工作日内公布并下达", Tag: rules.Default},
		Seat:       office,
		Within:     procedure.Workdays(PublicationPeriod),
		RemindDays: 2,
		EscalateTo: government,
		Options: []procedure.Option{{
			Answer: procedure.Publish,
			Label:  "公布清单变更并通知社区",
			Effect: procedure.Forward,
			Then:   []string{"funding"},
		}},
	}
	Funding = procedure.Stage{
		Name:             "funding",
		Title:            "拨付经费",
		Segment:          "下达",
		Does:             "向社区拨付经费并上传凭证",
		Shows:            []string{"communities", "fen", "payer"},
		Binding:          true,
		AwaitsCorrection: true,
		Pays:             &procedure.Payout{Amount: "fen", Each: "communities"},
		Basis:            procedure.Basis{Text: "城市居民委员会组织法第四十三条：须提供经费和条件", Tag: rules.TextRead},
		Seat:             applicant,
		RemindDays:       3,
		EscalateTo:       head,
		Undated:          "须在事项开始前拨付：到期日为申请的开始日期；紧急先行或公布时已到开始日期的，随后补拨",
		DayTag:           rules.Default,
		Options: []procedure.Option{{
			Answer:     procedure.Paid,
			Label:      "已拨付，通知社区确认",
			Said:       "已拨付",
			Effect:     procedure.Forward,
			Attachment: true,
			Then:       []string{"handover"},
		}},
	}
	Handover = procedure.Stage{
		Name:        "handover",
		Title:       "经费到位确认",
		Segment:     "下达",
		Does:        "确认经费到位并接收任务",
		Shows:       append([]string{"payer", "training", "contact"}, admittedFields...),
		Binding:     true,
		Basis:       procedure.Basis{Text: "城市居民委员会组织法第四十三条：须提供经费和条件", Tag: rules.TextRead},
		Seat:        community,
		Undated:     "法律未规定期限；最迟在事项开始时答复，经费未到位的答复「费未到」",
		NoLaterThan: "funding",
		Options: []procedure.Option{
			{
				Answer: procedure.Received,
				Label:  "经费到位，接收任务",
				Said:   "经费到位，已接收",
				Effect: procedure.Forward,
				Then:   []string{"progress"},
			},
			{
				Answer: procedure.Missing,
				Label:  "费未到，不接收",
				Said:   "费未到",
				Effect: procedure.Forward,
				Danger: true,
				Then:   []string{"funding"},
			},
		},
	}
	Progress = procedure.Stage{
		Name:       "progress",
		Title:      "执行进展",
		Segment:    "执行",
		Does:       "报送本期进展",
		Shows:      []string{"content", "end", "person_days"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：每月报送进展", Tag: rules.Default, Figure: ProgressInterval},
		Seat:       community,
		RemindDays: 3,
		EscalateTo: procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets},
		Silence:    procedure.Noted,
		Undated:    "到期日为本期最后一日",
		Options: []procedure.Option{
			{Answer: procedure.Report, Label: "报送本期进展", Effect: procedure.Forward, Opinion: true},
		},
	}
	Inquiry = procedure.Stage{
		Name:       "inquiry",
		Title:      "核查加码",
		Segment:    "执行",
		Does:       "核查社区反映的加码要求",
		Shows:      admittedFields,
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：查实要求超出准入内容的，责令停止或撤销准入", Tag: rules.Default},
		Seat:       office,
		EscalateTo: supervisor,
		Undated:    "法律未规定核查期限；督查人员可查看",
		Reviews:    []string{},

		AgainstApplicant: true,
		Options: []procedure.Option{
			{
				Answer:  procedure.Keep,
				Label:   "未发现加码，继续执行",
				Said:    "未发现加码，继续执行",
				Effect:  procedure.Forward,
				Opinion: true,
			},
			{
				Answer:  Rectified,
				Label:   "查实加码，已纠正，继续执行",
				Said:    "查实加码，已纠正，继续执行",
				Effect:  procedure.Forward,
				Opinion: true,
				Gained:  true,
			},
			{
				Answer:  procedure.Revoke,
				Label:   "查实加码，撤销准入",
				Said:    "撤销准入",
				After:   "办件结束，该项工作移出清单",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
)

var opinions = []procedure.Option{
	{Answer: procedure.Agree, Label: "同意", Effect: procedure.Forward, Then: []string{"joint-review"}},
	{
		Answer:  procedure.AgreeIf,
		Label:   "附条件同意",
		Effect:  procedure.Forward,
		Opinion: true,
		Then:    []string{"joint-review"},
	},
	{
		Answer:  procedure.Object,
		Label:   "不同意",
		Effect:  procedure.Forward,
		Opinion: true,
		Then:    []string{"joint-review"},
	},
}

// Execution is the basis on which admitted work ends without a decision.
var Execution = procedure.Basis{Text: "临时事项到期自动退出；长期事项至撤销或清单调整为止", Tag: rules.Default}

// Rejection returns the outcome of an application that the joint meeting rejected. Its text mentions reapplying if
// figures allow that.
func Rejection(figures map[string]int64) procedure.Outcome {
	const rejected = "联席会议不予准入"
	advice := "；如有新的事实，可再申请"
	switch figures[Reapplications] {
	case 0:
		advice = ""
	case 1:
		advice += "一次"
	}
	return procedure.Outcome{State: procedure.Rejected, Result: rejected + advice, Brief: rejected}
}

// Supervisor returns the seat to which complaints and refusals are copied.
func Supervisor() procedure.Seat { return supervisor }

// Office returns the seat of the district's admission office (准入办).
func Office() procedure.Seat { return office }

// Target returns the seat of the director of one community that is to do the work.
func Target() procedure.Seat { return community }

// Procedure returns the procedure's definition for the catalogue.
func Procedure() procedure.Procedure { return declaration }

// declaration is shared by all cases.
var declaration = declareToday().WithVersions(versions, declareVersion)

func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:     Kind,
		Version:  1,
		Name:     "社区工作准入",
		Summary:  "清单以外的工作，部门须先申请准入、备足经费，经联席会议审定后方可交由社区承担。",
		Duration: "自受理起 15 个工作日内审定；一般在开始前 30 个工作日申请",
		Prepare: []string{
			"法定或政策依据", "每个社区的工作量和经费", "开始与结束日期、退出条件", "培训、物资和系统安排",
		},
		WaitTexts:      procedure.WaitTexts{Beginnings: map[string]string{"start": "社区开始执行"}},
		Prefix:         "ZR",
		Pack:           PackID,
		Initiator:      procedure.DepartmentClerk,
		Pauses:         office.Role,
		Ends:           map[procedure.CaseState]string{procedure.Cancelled: "申请单位终止", procedure.Revoked: "撤销准入"},
		ExportedEnds:   map[procedure.CaseState]string{procedure.Cancelled: "准入后撤销"},
		WorkAcceptance: &procedure.StageAnswer{Stage: Handover.Name, Answer: procedure.Received},
		FieldRules:     procedure.FieldRules{Fixed: []string{"urgent", "reapplies"}, Amounts: []string{"fen"}},
		Withdrawal:     procedure.Withdrawal{SettlesFirst: true},
		Decides:        []string{"准入办受理", "街道、社区填报意见", "六部门会签评估", "准入联席会议审定"},
		Stages: []procedure.Stage{
			FormalReview, Supplement, StreetHearing, CommunityHearing, JointReview, Decision, Publication, Funding,
			Handover, Progress, Inquiry,
		},
		Graph: flowchart,
		Elsewhere: []string{
			"北京市西城区（2018）：提前 30 个工作日申请，自受理起 15 个工作日内完成审批",
			"郑州市二七区（2020）：由联席会议审定；不得对社区另行考核排名，发现加码即撤销",
			"上海市街道办事处条例第十条：交给街道的工作，先听取街道意见",
		},
		Schema: schema,
		UI:     ui,
	}
}
