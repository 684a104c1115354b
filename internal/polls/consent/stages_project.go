package consent

import (
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// The stages that follow a vote that has passed.
var (
	Conditions = procedure.Stage{
		Name:    "conditions",
		Title:   "确认其他条件",
		Segment: "实施",
		Does:    "确认票数以外的条件是否具备",
		Shows:   adoptedFields,
		Binding: true,
		Basis: procedure.Basis{
			Text: "系统默认：规则另有条件的（如被占用专有部分的业主同意、无未解决的书面异议），由街道确认",
			Tag:  rules.Default,
		},
		Seat:    street,
		Undated: "条件具备之前项目不得启动",
		Lengthy: true,
		Reviews: []string{},
		Options: []procedure.Option{
			{
				Answer:  procedure.Agree,
				Label:   "条件已具备，可以启动",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"permit"},
			},
			{Answer: procedure.Object, Label: "条件不具备，终止", Effect: procedure.Stop, Opinion: true, Danger: true},
		},
	}
	Meeting = procedure.Stage{
		Name:    "meeting",
		Title:   "居民会议决定",
		Segment: "结果",
		Does:    "召集居民会议或居民代表会议，登记决定",
		Shows:   adoptedFields,
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第三十二条：需要的，提请居民会议或者居民代表会议讨论决定",
			Tag:  rules.TextRead,
		},
		Seat:       committee,
		EscalateTo: street,
		Undated:    "居民会议须提前 10 日通知（第二十六条），召开时间无统一期限",
		Lengthy:    true,
		Reviews:    []string{},
		Options: procedure.DoneElsewhere([]procedure.Option{
			{
				Answer:          procedure.Agree,
				Label:           "会议通过",
				Effect:          procedure.Forward,
				Attachment:      true,
				AttachmentTitle: "会议记录",
			},
			{Answer: procedure.Object, Label: "会议未通过", Effect: procedure.Stop, Opinion: true, Danger: true},
		}...),
	}
	Permit = procedure.Stage{
		Name:       "permit",
		Title:      "报建许可",
		Segment:    "实施",
		Does:       "办理报建或施工许可并开工",
		Shows:      adoptedFields,
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：表决通过后方可报建施工；许可由主管部门办理", Tag: rules.Default},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "以主管部门的许可时间为准",
		Lengthy:    true,
		Options: []procedure.Option{
			{
				Answer:          procedure.Submit,
				Label:           "许可已取得，开工",
				Effect:          procedure.Forward,
				Attachment:      true,
				AttachmentTitle: "许可文件",
				Then:            []string{"works"},
			},
			{Answer: procedure.Abandon, Label: "不再实施", Effect: procedure.Stop, Opinion: true, Danger: true},
		},
	}
	Works = procedure.Stage{
		Name:       "works",
		Title:      "施工",
		Segment:    "实施",
		Does:       "组织施工，公开进展和资金使用",
		Shows:      adoptedFields,
		Binding:    true,
		Basis:      procedure.Basis{Text: "民法典第二百八十一条：维修资金的筹集、使用情况应当定期公布", Tag: rules.TextRead},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "以施工合同约定的工期为准",
		Lengthy:    true,
		Options: []procedure.Option{
			{
				Answer:    Disclose,
				Label:     "公开进展和资金使用，继续施工",
				Said:      "已公开进展",
				Effect:    procedure.Forward,
				Opinion:   true,
				Then:      []string{"works"},
				Publishes: procedure.Enclosed{Opinion: true, Files: true},
			},
			{
				Answer: procedure.Submit,
				Label:  "已竣工，办理验收",
				Effect: procedure.Forward,
				Then:   []string{"accounts"},
			},
			{
				Answer:    procedure.Abandon,
				Label:     "工程中止，不再实施",
				Effect:    procedure.Stop,
				Opinion:   true,
				Danger:    true,
				Publishes: procedure.Enclosed{Opinion: true, Files: true},
			},
		},
	}
	Accounts = procedure.Stage{
		Name:       "accounts",
		Title:      "验收与决算公示",
		Segment:    "实施",
		Does:       "验收并公示决算",
		Shows:      adoptedFields,
		Binding:    true,
		Basis:      procedure.Basis{Text: "民法典第二百八十一条：维修资金的筹集、使用情况应当定期公布", Tag: rules.TextRead},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "竣工后办理",
		Options: []procedure.Option{{
			Answer:          procedure.Submit,
			Label:           "已验收，公示决算",
			Effect:          procedure.Forward,
			Attachment:      true,
			AttachmentTitle: "验收记录和决算",
			Publishes:       procedure.Enclosed{Opinion: true, Files: true},
		}},
	}
	Appraisal = procedure.Stage{
		Name:       "appraisal",
		Title:      "居民评议",
		Segment:    "实施",
		Does:       "组织居民评议，登记结果",
		Shows:      adoptedFields,
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：实施完成后 30 日内由居民、居务监督委员会评议", Tag: rules.Default},
		Seat:       witness,
		Within:     procedure.Days(AppraisalPeriod),
		RemindDays: 3,
		EscalateTo: street,
		Options: []procedure.Option{
			{
				Answer:          procedure.Satisfied,
				Label:           "评议结果：满意",
				Effect:          procedure.Forward,
				Attachment:      true,
				AttachmentTitle: "评议记录",
			},
			{
				Answer:          procedure.Fair,
				Label:           "评议结果：基本满意",
				Effect:          procedure.Forward,
				Attachment:      true,
				AttachmentTitle: "评议记录",
			},
			{
				Answer:          procedure.Dissatisfied,
				Label:           "评议结果：不满意，转整改",
				Effect:          procedure.Forward,
				Opinion:         true,
				Attachment:      true,
				AttachmentTitle: "评议记录",
				Danger:          true,
				Then:            []string{"rectify"},
			},
		},
	}
	Rectify = procedure.Stage{
		Name:       "rectify",
		Title:      "整改",
		Segment:    "实施",
		Does:       "按评议意见整改",
		Shows:      adoptedFields,
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：评议结果不满意的，须整改", Tag: rules.Default},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "整改无统一期限，以评议意见为准",
		Options: []procedure.Option{{
			Answer:          procedure.Submit,
			Label:           "已整改，办结",
			Effect:          procedure.Forward,
			Opinion:         true,
			Attachment:      true,
			AttachmentTitle: "整改报告",
		}},
	}
)
