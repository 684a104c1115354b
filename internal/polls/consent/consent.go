// Package consent declares the vote in which residents or home owners consent to a renovation (居民与业主表决), from
// the proposal to the start of the project. Three legal kinds of vote share the workflow and are never mixed: a joint
// decision of owners under art. 278 of the Civil Code (业主共同决定), a vote of residents or households
// (居民（户）表决), and a vote on adding a lift (加装电梯).
//
// Neither a pause nor an operator moves a published date. Only another notice, before voting begins, names new ones.
// The package does not judge what courts and authorities decide about a vote. The notice names the right to sue within
// a year, and their decision is carried out by terminating the case (终止).
package consent

import (
	_ "embed"
	"slices"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/rules"
)

// Kind is the name of the procedure.
const Kind procedure.Kind = "consent"

// The id of the rule pack, which is the district's table of periods and limits, and the keys of its values.
const (
	PackID            = "local.xw.consent"
	AdvicePeriod      = "advice"             // 党组织、居委会提出意见
	RollPublication   = "roll_publication"   // 业主清册公示
	ResidentsRoll     = "resident_roll"      // 居民（户）清册公示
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

// All stages, in the three parts of the workflow. Each of the first two is a Repeatable section, to which a correction
// can go back. The stages are declared in stages_*.go, and their order is defined in workflows/polls/consent.go.
var (
	preparationStages  = []procedure.Stage{Advice, CommitteeAdvice, Deliberation, Roll, RollObjections}
	announcementStages = []procedure.Stage{Scheme}
	laterStages        = []procedure.Stage{
		SecondEntry, Count, Certify, Witnessing, Settle, Ruling, Conditions, Meeting, Permit, Works, Accounts,
		Appraisal, Rectify, CommitteeOpinion,
	}
)

// Procedure returns today's declaration. ForFiling gives a case's own.
func Procedure() procedure.Procedure { return declaration }

var declaration = declareToday().WithVersions(versions, declareVersion)

// declareToday returns the procedure with today's steps.
func declareToday() procedure.Procedure {
	return procedure.Procedure{
		Kind:     Kind,
		Version:  1,
		Name:     "改造事项表决",
		Summary:  "业主、居民（户）对加装电梯、充电桩、老旧小区改造等事项进行表决，可通过网上、纸质或入户方式投票，表决通过后方可实施。居民表决的事项须先协商，实施后评议。",
		Duration: "清册和表决公告同时公示：业主表决的清册公示不少于 15 日，会议通知不少于 15 日，居民表决的公示天数见预计办理日程；表决期 30 日，可在发布公告时另行选定",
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
			Board:  voting.Polls,
			Organisers: []procedure.Role{
				procedure.CommunityDirector, procedure.OwnersCommittee, procedure.StreetOffice,
			},
			Witnesses: []procedure.Role{procedure.PartySecretary, procedure.Witness},
			Clerks:    clerks,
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
		// The witness's reason for disputing the count may name a voter and a choice.
		Withheld: procedure.Withheld{Opinions: []procedure.PrivateOpinion{{
			Stage:   Witnessing.Name,
			Answer:  polls.Dispute,
			Readers: []string{Count.Name, Certify.Name, Settle.Name, Ruling.Name},
		}}},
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
				Before: []string{voting.VotingClock, Certify.Name},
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
		Graph: drawFlowchart(nil),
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
			Awaits: map[string]procedure.AwaitedParty{"roll": {Who: "表决人", Does: "核对公示的清册"}},
		},
		Schema: schema,
		PublicAnswers: procedure.PublicAnswers{Opinions: []procedure.StageAnswer{
			{Stage: RollObjections.Name, Answer: FreezeUncorrected},
			{Stage: Ruling.Name},
		}},
		UI: ui,
	}
}
