// Package consent declares the vote in which residents or home owners consent to a renovation (居民与业主表决), from
// the proposal to the start of the project. Three legal kinds of vote share the workflow and are never mixed: a joint
// decision of owners under art. 278 of the Civil Code (业主共同决定), a vote of residents or households
// (居民（户）表决), and a vote on adding a lift (加装电梯).
//
// Neither a pause nor an operator moves a published date. Only a corrected notice, before voting begins, names new
// ones. The package does not judge what courts and authorities decide about a vote. The notice names the right to sue
// within a year, and their decision is carried out by terminating the case (终止).
package consent

import (
	_ "embed"
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/consent/polling"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind procedure.Kind = "consent"

// The id of the rule pack, which is the district's table of periods and limits, and the keys of its values.
const (
	PackID            = "local.xw.consent"
	AdvicePeriod      = "advice"             // 党组织、居委会提出意见
	RollPublication   = "roll_publication"   // 清册公示
	AgendaNotice      = "agenda_notice"      // 业主会议通知
	SchemePublicity   = "scheme_publicity"   // 居民表决前的方案公示
	LiftPublicity     = "lift_publicity"     // 加装电梯方案公示
	VotingPeriod      = "voting_period"      // 表决期
	CountingPeriod    = "counting"           // 计票，以及截止后录入已收到的票
	ResultPublication = "result_publication" // 公布结果
	ResultOpinions    = "result_opinions"    // 异议期
	ResultDisplay     = "result_display"     // 业主表决的结果公示
	Disclosure        = "poll_publication"   // 居民表决的结果居务公开：法律规定的最短时间，地方不得缩短
	AppraisalPeriod   = "appraisal"          // 居民评议
	PetitionEither    = "petition_either"    // 业主联名只须一项达到 20%
	CoolOff           = "cool_off"           // 未通过后的间隔
	ProxiesPerAgent   = "proxies_per_agent"  // 一人最多代理
)

//go:embed form.json
var schema []byte

//go:embed ui.json
var ui []byte

// organiser finds the official who organises the vote. That is the owners' committee if it proposed the vote, and
// otherwise the residents' committee. Facts.Stage substitutes the right role.
var (
	organiser = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtInitiator}
	secretary = procedure.Seat{Role: procedure.PartySecretary, Where: procedure.AtInitiator}
	// committee always finds the residents' committee (居委会), whoever organises the vote.
	committee = procedure.Seat{Role: procedure.CommunityDirector, Where: procedure.AtCommunities}
	witness   = procedure.Seat{Role: procedure.Witness, Where: procedure.AtInitiator}
	street    = procedure.Seat{Role: procedure.StreetOffice, Where: procedure.AtStreets}
)

// Answers of this procedure.
const (
	Renew    procedure.Answer = "renew"    // 清册有更正，重新公示
	Recount  procedure.Answer = "recount"  // 重新核对计票表: no counted ballot changes
	Disclose procedure.Answer = "disclose" // 公开施工进展
)

// The stages. Their order is defined in workflows/polls/consent.go.
var (
	Advice = procedure.Stage{
		Name:    "advice",
		Title:   "前置审查",
		Segment: "提议",
		Does:    "研究提议并提出意见",
		Shows:   proposalFields,
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第十条第七项：指导业主大会；期限为系统默认的 5 日",
			Tag:  rules.Default,
		},
		Seat:       secretary,
		Within:     procedure.Days(AdvicePeriod),
		RemindDays: 1,
		EscalateTo: street,
		Options: []procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "同意提交表决，核定清册",
				Effect: procedure.Forward,
				Then:   []string{"roll"},
			},
			{Answer: procedure.Object, Label: "不宜提交表决", Effect: procedure.Stop, Opinion: true, Danger: true},
		},
	}
	CommitteeAdvice = procedure.Stage{
		Name:    "committee-advice",
		Title:   "居委会意见",
		Segment: "提议",
		Does:    "对提议提出意见",
		Shows:   proposalFields,
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第十条第七项：指导业主大会；期限为系统默认的 5 日",
			Tag:  rules.Default,
		},
		Seat:       committee,
		Within:     procedure.Days(AdvicePeriod),
		RemindDays: 1,
		EscalateTo: street,
		Silence:    procedure.Noted,
		Reviews:    []string{},
		Options: []procedure.Option{
			{Answer: procedure.Agree, Label: "无不同意见", Effect: procedure.Forward, Then: []string{"roll"}},
			{
				Answer:  procedure.Object,
				Label:   "有不同意见，供社区党组织和业主参考",
				Effect:  procedure.Forward,
				Opinion: true,
				Then:    []string{"roll"},
			},
		},
	}
	Deliberation = procedure.Stage{
		Name:    "deliberation",
		Title:   "议题协商",
		Segment: "提议",
		Does:    "组织协商，形成方案",
		Shows:   proposalFields,
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）第三十二条：涉及居民切身利益的事项，居民委员会应当组织协商",
			Tag:  rules.TextRead,
		},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "协商会的次数和时间由组织者确定，法律未规定期限",
		Options: []procedure.Option{
			{
				Answer:     procedure.Submit,
				Label:      "协商形成方案，核定清册",
				Effect:     procedure.Forward,
				Attachment: true,
				Then:       []string{"roll"},
			},
			{
				Answer:  procedure.Object,
				Label:   "协商不成，不提交表决",
				Effect:  procedure.Stop,
				Opinion: true,
				Danger:  true,
			},
		},
	}
	Roll = procedure.Stage{
		Name:    "roll",
		Title:   "核定清册",
		Next:    "预览并公示清册",
		Segment: "清册",
		Does:    "导入清册并公示",
		Shows:   []string{"estate", "counting"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "最高法建筑物区分所有权解释（2020）第八条：面积依次按登记簿、实测、合同认定",
			Tag:  rules.TextRead,
		},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "清册须在表决前核定并公示，核定环节不设期限",
		Options: []procedure.Option{{
			Answer:   procedure.Publish,
			Label:    "清册已导入，开始公示",
			Requires: procedure.OnRoll,
			Effect:   procedure.Forward,
			Then:     []string{"roll-objections"},
		}},
	}
	RollObjections = procedure.Stage{
		Name:    "roll-objections",
		Title:   "复核异议",
		Next:    "确定清册",
		Segment: "清册",
		Does:    "答复清册异议并确定清册",
		Shows:   []string{"estate", "counting"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "业主大会和业主委员会指导规则（建房〔2009〕274号）：有异议的，表决前复核并答复",
			Tag:  rules.TextRead,
		},
		Seat:             organiser,
		EscalateTo:       street,
		Undated:          "公示期满即可办理；异议全部答复后方可确定清册",
		AwaitsCorrection: true,
		Options: []procedure.Option{
			{
				Answer:   procedure.Submit,
				Label:    "无异议或已答复，确定清册",
				Requires: procedure.OnShownRoll,
				Effect:   procedure.Forward,
				Then:     []string{"scheme"},
			},
			{
				Answer:   Renew,
				Label:    "清册有更正，重新公示",
				Requires: procedure.OnRoll,
				Said:     "重新公示",
				Effect:   procedure.Forward,
				Opinion:  true,
				Then:     []string{"roll-objections"},
			},
			{
				Answer:   FreezeUncorrected,
				Label:    "不再更正，公布理由并确定清册",
				Said:     "未更正即确定清册",
				Requires: polling.OnUncorrectedRoll,
				Effect:   procedure.Forward,
				Opinion:  true,
				Danger:   true,
				Then:     []string{"scheme"},
				Gained:   true,
			},
		},
	}
	Scheme = procedure.Stage{
		Name:    "scheme",
		Title:   "方案",
		Next:    "预览并发布表决公告",
		Segment: "公告",
		Does:    "提交改造方案、预算和费用分摊",
		Shows:   []string{"question", "effect", "cost", "rule", "silent", "proxy", "extension"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "系统默认：方案、预算、费用分摊和补偿随议题公示，未经公示不得表决",
			Tag:  rules.Default,
		},
		Seat:             organiser,
		EscalateTo:       street,
		Undated:          "方案由提议人准备，不设期限",
		AwaitsCorrection: true,
		Options: []procedure.Option{{
			Answer:     procedure.Submit,
			Label:      "方案齐备，发布表决公告",
			Effect:     procedure.Forward,
			Attachment: true,
			Publishes:  onlyFiles,
		}},
	}
	SecondEntry = procedure.Stage{
		Name:       procedure.SecondEntryStage,
		Title:      "录第二遍",
		Segment:    "表决",
		Does:       "复录已初录的表决票",
		Shows:      []string{"question"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：纸质票和入户票由两人分别录入后方可计票", Tag: rules.Default},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "须在开票前完成录入，否则不得开票",
		Options: []procedure.Option{
			{Answer: procedure.Submit, Label: "录入完毕", Requires: procedure.OnSheets, Effect: procedure.Forward},
		},
	}
	Count = procedure.Stage{
		Name:       "count",
		Title:      "计票",
		Next:       "核对计票表",
		Segment:    "表决",
		Does:       "核对计票表",
		Shows:      []string{"question"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "计票由组织者办理、监票人监督；期限为系统默认的 3 日", Tag: rules.Default},
		Seat:       organiser,
		Within:     procedure.Days(CountingPeriod),
		RemindDays: 1,
		EscalateTo: street,
		Options: []procedure.Option{{
			Answer:   procedure.Submit,
			Label:    "计票表核对无误，送监票",
			Requires: procedure.OnSheets,
			Effect:   procedure.Forward,
			Then:     []string{"witness"},
		}},
	}
	Certify = procedure.Stage{
		Name:       "certify",
		Title:      "录入平台结果",
		Next:       "提交认证结果",
		Segment:    "表决",
		Does:       "录入官方平台认证的表决结果",
		Shows:      []string{"question", "platform"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：在官方平台表决的，以该平台认证的结果为准", Tag: rules.Default},
		Seat:       organiser,
		EscalateTo: street,
		Undated:    "以官方平台出具结果的时间为准",
		Options: []procedure.Option{{
			Answer:   procedure.Submit,
			Label:    "认证结果已录入，核对计票表",
			Requires: procedure.OnResult,
			Effect:   procedure.Forward,
			Then:     []string{"witness"},
		}},
	}
	Witnessing = procedure.Stage{
		Name:    "witness",
		Title:   "监票",
		Next:    "核对计票并监票",
		Segment: "表决",
		Does:    "监督计票并签字",
		Shows:   []string{"question"},
		Binding: true,
		Basis: procedure.Basis{
			Text: "城市居民委员会组织法（2025年修订）：居务监督委员会监督；计票期限为系统默认的 3 日",
			Tag:  rules.Default,
		},
		Seat:       witness,
		Within:     procedure.Days(CountingPeriod),
		RemindDays: 1,
		EscalateTo: street,
		Options: []procedure.Option{
			{
				Answer: procedure.Agree,
				Label:  "计票属实，公布初步统计结果",
				Effect: procedure.Forward,
				Then:   []string{"settle"},
			},
			{
				Answer:  Recount,
				Label:   "要求重新核对（已计入的票不可更改）",
				Said:    "要求重新核对",
				Effect:  procedure.Forward,
				Opinion: true,
				Danger:  true,
				Then:    []string{"count"},
			},
		},
	}
	Settle = procedure.Stage{
		Name:       "settle",
		Title:      "处理异议",
		Next:       "公布最终结果",
		Segment:    "结果",
		Does:       "答复对初步结果的异议并确认结果",
		Shows:      []string{"question"},
		Binding:    true,
		Basis:      procedure.Basis{Text: "系统默认：自决定作出之日起 3 日内公布", Tag: rules.Default},
		Seat:       organiser,
		Within:     procedure.Days(ResultPublication),
		RemindDays: 1,
		EscalateTo: street,
		Options: []procedure.Option{
			{
				Answer:   procedure.Submit,
				Label:    "无异议或已答复，公布最终结果",
				Requires: procedure.OnObjections,
				Effect:   procedure.Forward,
			},
			{
				Answer:   Refer,
				Label:    "异议成立，报街道决定结果是否有效",
				Said:     "报街道决定",
				Requires: polling.OnUpheldObjection,
				Effect:   procedure.Forward,
				Then:     []string{polling.RulingStage},
				Gained:   true,
			},
			{
				Answer:   Recount,
				Label:    "重新核对计票表（已计入的票不可更改）",
				Said:     "要求重新核对",
				Effect:   procedure.Forward,
				Opinion:  true,
				Danger:   true,
				Then:     []string{"count"},
				Replaced: true,
			},
		},
	}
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
			{Answer: procedure.Agree, Label: "会议通过", Effect: procedure.Forward, Attachment: true},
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
				Answer:     procedure.Submit,
				Label:      "许可已取得，开工",
				Effect:     procedure.Forward,
				Attachment: true,
				Then:       []string{"works"},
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
				Publishes: opinionAndFiles,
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
				Publishes: opinionAndFiles,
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
			Answer:     procedure.Submit,
			Label:      "已验收，公示决算",
			Effect:     procedure.Forward,
			Attachment: true,
			Publishes:  opinionAndFiles,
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
			{Answer: procedure.Satisfied, Label: "评议结果：满意", Effect: procedure.Forward, Attachment: true},
			{Answer: procedure.Fair, Label: "评议结果：基本满意", Effect: procedure.Forward, Attachment: true},
			{
				Answer:     procedure.Dissatisfied,
				Label:      "评议结果：不满意，转整改",
				Effect:     procedure.Forward,
				Opinion:    true,
				Attachment: true,
				Danger:     true,
				Then:       []string{"rectify"},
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
			Answer:     procedure.Submit,
			Label:      "已整改，办结",
			Effect:     procedure.Forward,
			Opinion:    true,
			Attachment: true,
		}},
	}
)

// All stages, in the three parts of the workflow. Each of the first two is a Repeatable section, to which a correction
// can go back.
var (
	preparationStages  = []procedure.Stage{Advice, CommitteeAdvice, Deliberation, Roll, RollObjections}
	announcementStages = []procedure.Stage{Scheme}
	laterStages        = []procedure.Stage{
		SecondEntry, Count, Certify, Witnessing, Settle, Ruling, Conditions, Meeting, Permit, Works, Accounts,
		Appraisal, Rectify,
	}
)

// SealedCount changes the texts of the stage Count for the time in which paper ballots can still be entered. Answering
// the stage then ends the entry of ballots, and reveals the totals.
func SealedCount(s procedure.Stage) procedure.Stage {
	s.Does = "录入截止前收到的全部表决票后开票计票"
	s.Options = slices.Clone(s.Options)
	s.Options[0].Label = "录入完毕，开票并送监票"
	return s
}

// Procedure returns the procedure's definition for the catalogue, in version 1. ForFiling gives a case's own.
func Procedure() procedure.Procedure { return declaration }

var declaration = declareToday().WithVersions(versions, nil)

// declareToday returns the procedure with today's steps.
func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:     Kind,
		Version:  1,
		Name:     "改造事项表决",
		Summary:  "业主、居民（户）对加装电梯、充电桩、老旧小区改造等事项进行表决，可通过网上、纸质或入户方式投票，表决通过后方可实施。居民表决的事项须先协商，实施后评议。",
		Duration: "清册公示不少于 15 日，会议通知不少于 15 日，表决期 30 日；居民表决的结果居务公开不少于 15 日",
		Prepare: []string{
			"业主或居民（户）清册（可下载模板）",
			"改造方案、预算和费用分摊",
			"提议书（业主联名的，须附签名，并注明联名业主和全体业主的人数、面积）",
			"协商记录（居民表决）",
		},
		Decides: []string{
			"社区党组织、居委会提出意见",
			"业主或居民表决",
			"居务监督委员会监票",
			"居民会议或居民代表会议决定（居民表决的事项涉及全体居民时）",
		},
		Voting: procedure.Voting{
			Voters: "业主或居民",
			Board:  procedure.Polls,
			Organisers: []procedure.Role{
				procedure.CommunityDirector, procedure.OwnersCommittee, procedure.StreetOffice,
			},
			Witnesses: []procedure.Role{procedure.PartySecretary, procedure.Witness},
		},
		Withdrawal: procedure.Withdrawal{
			Sealed:    Scheme.Name,
			SealedWhy: "表决公告发布后不得撤销，仅可由有权机关终止。",
		},
		Pauses:    procedure.AdmissionOffice,
		Prefix:    "BJ",
		Pack:      PackID,
		Initiator: procedure.CommunityDirector,
		Also:      []procedure.Role{procedure.OwnersCommittee},
		Stages:    slices.Concat(preparationStages, announcementStages, laterStages),
		Displays: []procedure.Display{
			{
				What:   NoticeRoll,
				Title:  "清册公示",
				Before: []string{Scheme.Name},
				Basis: procedure.Basis{
					Text:   "业主大会和业主委员会指导规则（建房〔2009〕274号）；居民（户）清册比照办理",
					Tag:    rules.TextRead,
					Figure: RollPublication,
				},
			},
			{
				What:   NoticeVote,
				Title:  "表决公告",
				Before: []string{procedure.VotingClock, Certify.Name},
				Basis:  procedure.Basis{Text: "物业管理条例第十四条；居民表决、加装电梯依所选的规则", Tag: rules.TextRead},
			},
			{
				What:   NoticeResult,
				Title:  "表决结果公告",
				Before: []string{Conditions.Name, Meeting.Name, Permit.Name},
				Basis: procedure.Basis{
					Text:   "城市居民委员会组织法（2025年修订）第三十四条：居民表决的结果居务公开；业主表决的结果公示为系统默认",
					Tag:    rules.Default,
					Figure: ResultDisplay,
				},
			},
		},
		Graph: flowchart,
		Ends:  map[procedure.CaseState]string{VoidState: "表决无效"},
		Elsewhere: []string{
			"北京、杭州：方案、预算、费用分摊和补偿须随议题公示，未公示的事项不得表决",
			"济南（莱芜、钢城）：加装电梯的方案公示 15 日",
			"杭州：表决期 5 至 60 日",
			"四川（川建行规〔2022〕9号）：在省级业主电子表决系统表决",
			"清远：结果在 7 日内征求业主意见",
			"北京市物业管理条例第三十七条、达州市物业地方规定第十四条：自决定作出之日起 3 日内公布",
			"达州市物业地方规定：结果公示不少于 30 日",
		},
		WaitTexts: procedure.WaitTexts{
			Awaits: map[string]procedure.AwaitedParty{"roll": {Who: "业主、居民", Does: "核对公示的清册"}},
		},
		Schema: schema,
		UI:     ui,
	}
}
