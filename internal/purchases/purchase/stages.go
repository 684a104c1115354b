package purchase

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// The stages from the public invitation to suppliers to the contract. A stage is one step of the procedure, and says
// who acts, on which legal basis and by when. If its name is also the key of a step in the timetable (see package
// planning), completing the stage ends that step.
var (
	Invitation = procedure.Stage{
		Name:             Start,
		Title:            "采购公告",
		Segment:          "采购",
		Does:             "发布采购公告，提供采购文件",
		Shows:            []string{"qualifications", "deposit", "start"},
		Seat:             buyer,
		EscalateTo:       head,
		AwaitsCorrection: true,
		Basis:            newBasis(lawBuy+"第三十五条、"+lawDetail+"第三十一条", rules.TextRead),
		Undated:          datedByPlan,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"open", "open_at", "place", "deposit_account", "sole", "sole_experts", "finance"},
			Anew:      true,
			Writes: append([]string{
				"agency", "lots", "ceiling", "no_consortia", "from", "until", "contact",
			}, noticeScoringFields...),
		},
		Options: []procedure.Option{
			{
				Answer:      procedure.Publish,
				Label:       "发布公告，提供采购文件",
				Said:        "已发布",
				Effect:      procedure.Forward,
				Then:        []string{Open},
				OffPlatform: true,
			},
			{
				Answer:    ByReport,
				Label:     "代理机构已办完，按报告登记",
				Said:      "按报告登记",
				Effect:    procedure.Forward,
				SkipsForm: true,
				Then:      []string{AgencyReport.Name},
			},
		},
	}
	Objections = procedure.Stage{
		Name:       "argument",
		Title:      "单一来源异议",
		Segment:    "采购",
		Does:       "核对公示期内的异议，有异议的组织补充论证",
		Shows:      []string{"sole", "sole_experts"},
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis("政府采购非招标采购方式管理办法（财政部令第74号）第四十条", rules.TextRead),
		Within:     procedure.Workdays("single_argument"),
		RemindDays: 2,
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer: Unopposed,
				Label:  "公示期内无异议",
				Said:   "无异议",
				Effect: procedure.Forward,
				Then:   []string{Open},
			},
			{
				Answer:  procedure.Agree,
				Label:   "论证后异议不成立",
				Said:    "异议不成立",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{Open},
			},
			{
				Answer:  Hold,
				Label:   "异议成立，改用其他采购方式",
				Said:    "异议成立",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"again"},
			},
		}...),
	}
	Change = procedure.Stage{
		Name:    "change",
		Title:   "澄清和修改",
		Segment: "采购",
		Next:    "公布更正公告",
		Seat:    buyer,
		Does:    "接收响应文件；须澄清或变更时间、地点的，公布更正公告。修改需求、资格要求、评审办法的，在办件页点击「更正」",
		Shows:   []string{"open", "open_at", "place"},
		Basis:   newBasis(lawDetail+"第三十一条：临近截止时更正的，顺延截止时间", rules.TextRead),
		Undated: "截止前均可更正",
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      []string{"change_was", "change"},
			Anew:      true,
			Writes:    append([]string{"ceiling", "open", "open_at", "place", "contact"}, noticeScoringFields...),
		},
		OptionalDuring: "offers",
		Options: procedure.DoneElsewhere([]procedure.Option{
			{Answer: procedure.Publish, Label: "公布更正公告", Said: "已更正", Effect: procedure.Forward},
		}...),
	}
	Opening = procedure.Stage{
		Name:       Open,
		Title:      "开标",
		Segment:    "采购",
		Does:       "组织开标，登记供应商及资格审查结果",
		Shows:      openedFields,
		Seat:       buyer,
		EscalateTo: head,
		Basis: newBasis(
			"按采购文件写明的时间；采用公开招标的，另见"+lawTender+"第四十一条、第四十三条、第四十四条", rules.TextRead,
		),
		Undated: datedByPlan,
		Editing: procedure.Editing{EditsForm: true, Asks: []string{"bidders"}, Anew: true},
		Options: []procedure.Option{{
			Answer: procedure.Submit,
			Label:  "登记开标结果",
			Said:   "已登记",
			Effect: procedure.Forward,
			Then:   []string{Reported},
		}},
	}
	Evaluation = procedure.Stage{
		Name:       Reported,
		Title:      "评审报告",
		Segment:    "采购",
		Does:       "登记评审结果，送交评审报告",
		Shows:      []string{"ceiling"},
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis(lawDetail+"第四十三条", rules.TextRead),
		Within:     procedure.Workdays("report"),
		RemindDays: 1,
		Editing: procedure.Editing{
			EditsForm: true,
			Asks: []string{
				"meeting", "judges", "replaced", "signs", "offers", "withdrawn", "sheets", "tie_by", "tie_note",
				"ranking",
			},
			Anew:   true,
			Writes: scoringFields,
		},
		// The report may enter scoring rules (Writes) only if the notice stated none. See checkScoringAsPublished.
		Options: []procedure.Option{{
			Answer: procedure.Submit,
			Label:  "送交评审报告",
			Said:   "已送交",
			Effect: procedure.Forward,
			Then:   []string{Decided},
		}},
	}
	Award = procedure.Stage{
		Name:       Decided,
		Title:      "确定供应商",
		Segment:    "采购",
		Does:       "按评审报告的顺序确定供应商",
		Seat:       head,
		Basis:      newBasis(lawDetail+"第四十三条：逾期未确定且无理由的，视为确定排名第一的供应商", rules.TextRead),
		Within:     procedure.Workdays("decision"),
		RemindDays: 2,
		EscalateTo: procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict},
		Silence:    procedure.Noted,
		Reviews:    resultFields,
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "确定该供应商",
				Said:   "已确定",
				Effect: procedure.Forward,
				Then:   []string{Result},
			},
			{
				Answer:  Next,
				Label:   "依法不能确定，改由下一名",
				Said:    "改由下一名",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{Decided},
			},
			{
				Answer:  Anew,
				Label:   "不再递补，重新采购",
				Said:    "重新采购",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"again"},
			},
		}...),
	}
	Notice = procedure.Stage{
		Name:       Result,
		Title:      "结果公告和通知书",
		Segment:    "采购",
		Does:       "公告结果，发出通知书，告知其他供应商得分和排名",
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis(lawDetail+"第四十三条", rules.TextRead),
		Within:     procedure.Workdays("result"),
		RemindDays: 1,
		Editing:    procedure.Editing{EditsForm: true, Asks: []string{"awardee"}, Anew: true},
		Options:    procedure.DoneElsewhere(publishOnlyOptions("公告结果，发出通知书")...),
	}
	Again = procedure.Stage{
		Name:       "again",
		Title:      "重新采购",
		Segment:    "采购",
		Does:       "决定重新采购、改用其他方式或不再采购",
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis(lawBuy+"第三十六条、第三十七条：废标后重新组织招标，须改用其他方式的先经批准", rules.TextRead),
		Undated:    "法律未规定期限",
		Editing: procedure.Editing{
			EditsForm: true,
			Writes:    slices.Concat(needFields, planFields, []string{"finished"}),
		},
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "重新采购",
				Said:   "重新采购",
				Effect: procedure.Forward,
				Then:   []string{Start},
			},
			{
				Answer:  procedure.Abandon,
				Label:   "不再采购",
				Said:    "不再采购",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		}...),
	}
	Losers = procedure.Stage{
		Name:       "bond_losers",
		Title:      "退还保证金",
		Segment:    "签约",
		Does:       "退还未成交供应商的保证金",
		Shows:      []string{"deposit"},
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis(lawDetail+"第三十三条", rules.TextRead),
		Within:     procedure.Workdays("bond_losers"),
		RemindDays: 1,
		Options:    submitOptions("已全部退还", "已退还"),
	}
	Forfeit = procedure.Stage{
		Name:       "bond_declined",
		Title:      "拒签供应商的保证金",
		Segment:    "签约",
		Does:       "决定是否退还拒签合同供应商的保证金",
		Shows:      []string{"deposit"},
		AbsentIn:   NoForfeit,
		Seat:       buyer,
		EscalateTo: head,
		Within:     procedure.Workdays("bond_losers"),
		RemindDays: 1,
		Basis: newBasis(
			"按采购文件写明的情形，参照"+lawOtherways+
				"第二十条：除因不可抗力或者采购文件认可的情形以外不予退还；期限为系统默认",
			rules.Default,
		),
		Options: []procedure.Option{
			{Answer: procedure.Keep, Label: "无正当理由，不予退还", Said: "不予退还", Effect: procedure.Forward},
			{
				Answer:  procedure.Submit,
				Label:   "已退还，写明理由",
				Said:    "已退还",
				Effect:  procedure.Forward,
				Opinion: true,
			},
		},
	}
	Signature = procedure.Stage{
		Name:             Signed,
		Title:            "签订合同",
		Segment:          "签约",
		Does:             "与供应商签订合同",
		Shows:            []string{"rhythm", "advance_rate", "bond_rate"},
		Seat:             buyer,
		EscalateTo:       head,
		AwaitsCorrection: true,
		Basis:            newBasis(lawBuy+"第四十六条", rules.TextRead),
		Within:           procedure.Days("signing"),
		Clock:            SigningClock,
		RemindDays:       5,
		Reviews:          []string{},
		Editing: procedure.Editing{
			EditsForm: true,
			Asks:      contractFields,
			DayField:  "signed_on",
			Anew:      true,
			Writes:    serviceDays,
		},
		Options: []procedure.Option{
			{
				Answer: procedure.Submit,
				Label:  "合同已签订",
				Said:   "已签订",
				Effect: procedure.Forward,
				Then:   []string{"contract_notice"},
			},
			{
				Answer:  Declined,
				Label:   "供应商拒绝签订",
				Said:    "供应商拒绝签订",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
				Then:    []string{Decided},
				After:   "街道负责人确定下一名候选供应商，或决定重新采购；无下一名的，转入重新采购",
			},
		},
	}
	Contract = procedure.Stage{
		Name:       "contract_notice",
		Title:      "合同公告",
		Segment:    "签约",
		Does:       "发布合同公告，并附删除涉密内容后的合同文本",
		Shows:      agreedFields,
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis(lawDetail+"第五十条", rules.TextRead),
		Within:     procedure.Workdays("contract_notice"),
		RemindDays: 1,
		Options:    procedure.DoneElsewhere(publishOnlyOptions("公告合同")...),
	}
	Winner = procedure.Stage{
		Name:       "bond_winner",
		Title:      "退还成交供应商保证金",
		Segment:    "签约",
		Does:       "退还成交供应商的保证金",
		Shows:      []string{"deposit"},
		Seat:       buyer,
		EscalateTo: head,
		Basis:      newBasis(lawDetail+"第三十三条", rules.TextRead),
		Within:     procedure.Workdays("bond_winner"),
		RemindDays: 1,
		Options:    submitOptions("已退还", "已退还"),
	}
)

// SigningClock is the period in which the contract is signed. It is paused while a supplier's challenge (质疑) or
// complaint (投诉) suspends the purchase.
const SigningClock = "signing"

// The legal bases of displaying the need, and of the waits before the signing.
var (
	Hearing = newBasis("系统默认：需求草案公示 7 日征求意见；公共服务征求社会公众的意见见"+lawDetail+"第十五条",
		rules.Default).WithFigure("opinions")
	Protests = newBasis("政府采购质疑和投诉办法（财政部令第94号）第十条；系统默认：质疑期满后登记合同", rules.Default)
	Shown    = newBasis("系统默认：拟定供应商公示 3 个工作日", rules.Default)
	Held     = newBasis(lawDetail+"第五十四条：质疑、投诉可能影响采购结果的，暂停签订合同或者履行合同", rules.TextRead)
)

// ChosenStart is the basis of a wait for the day that the buyer has chosen for the notice.
var ChosenStart = newBasis("系统默认：在采购人填写的日期发布采购公告", rules.Default)
