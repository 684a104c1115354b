package timetable

import (
	"slices"

	"gongzhi/internal/elections"
)

// This file defines the milestones, which are the dated steps of an election's timetable, and the rules for their
// dates. A figure is a named number in the rule pack, the district's table of legal periods and limits.

// The keys of milestones that other code refers to.
const (
	RollKey   = "roll"
	RollAgain = "roll_again"
	Vote      = elections.VoteMilestone

	meetingKey = "candidates_meeting"

	// A milestone with which a stage ends has that stage's name.
	decisionKey = "decision"
	nomineesKey = "nominees"
	proxiesKey  = "proxies"
	handoverKey = "handover"
)

// MeetingFigure is the key of the figure for the day on which residents meet the candidates. An election that was
// filed without it has no such milestone.
const MeetingFigure = "plan_candidates_meeting"

// Rule says how the day of one milestone is found.
type Rule struct {
	Key, Title string
	// act marks a milestone at which an office must act. If it falls on a day off, it moves to the working day
	// before. Other milestones ignore days off.
	act bool
	// plan is the key of the figure that says how many days before the election the milestone is proposed. If it is
	// empty, the last lawful day is proposed.
	plan string
	// Limit is the key of the figure that gives the last lawful day. It is counted back from the milestone that the
	// field "of" names or, if that is empty, from the election day.
	Limit, of string
	// Usual marks a limit that the law sets aside in special cases (特殊情况除外).
	Usual bool
	// through makes the milestone the first day of a period, and names the milestone that ends it.
	through string
	// next names the milestone that must come later. If same is set, it may also be on the same day. order cites the
	// national law that requires this order, and provision is the key of a rule of this product or the province that
	// does. If both are empty, a different order only causes a warning.
	next             string
	same             bool
	order, provision string
	// after and within make the milestone the last day of a period that begins with another milestone. If fixed is
	// set, the day is not moved when it is a day off.
	after, within string
	fixed         bool
	// basis is where the milestone comes from when no figure says so.
	basis string
}

// IsChoosable reports whether users may choose the milestone's day: any but the vote and the last days for roll
// objections and their decision.
func (r Rule) IsChoosable() bool {
	return r.Key != Vote && r.Key != "objection" && r.Key != decisionKey
}

// The keys of rules on the order of milestones that a province may have written into law: see rules.Sources.
const (
	provisionAudit  = "audit"
	provisionMethod = "method"
	// ProvisionPreselection puts a preselection before the final list of candidates.
	ProvisionPreselection = "preselection"
)

// AllRules lists the milestones in the order in which people go through them. again adds the second
// publication of the roll.
func AllRules(again bool) []Rule {
	roll := RollKey
	all := []Rule{
		{Key: "programme", Title: "部署选举，印发工作方案", act: true, plan: "plan_programme", next: "meeting_notice"},
		{
			Key:       "audit",
			Title:     "公布离任审计结果",
			act:       true,
			plan:      "plan_audit",
			next:      "committee",
			provision: provisionAudit,
		},
		{
			Key:   "meeting_notice",
			Title: "通知居民会议（由居民会议推选选举委员会的）",
			act:   true,
			Limit: "meeting_notice",
			of:    "committee",
			Usual: true,
		},
		{Key: "committee", Title: "推选居民选举委员会", act: true, plan: "plan_committee", next: "method"},
		{
			Key:       "method",
			Title:     "通过选举办法",
			act:       true,
			plan:      "plan_method",
			next:      "registration_from",
			provision: provisionMethod,
		},
		{
			Key:     "registration_from",
			Title:   "选民登记第一天",
			plan:    "plan_registration_from",
			through: "registration_to",
			next:    "registration_to",
			same:    true,
		},
		{Key: "registration_to", Title: "选民登记最后一天", plan: "plan_registration_to", next: RollKey},
		{
			Key:   RollKey,
			Title: "公布选民名单",
			act:   true,
			plan:  "plan_roll",
			Limit: "roll_notice",
			next:  "nomination_from",
		},
	}

	if again {
		roll = RollAgain
		all = append(all, Rule{
			Key:   RollAgain,
			Title: "重新核实并公布选民名单",
			act:   true,
			plan:  "plan_roll",
			Limit: "roll_notice",
			next:  Vote,
		})
	}

	return append(all,
		Rule{Key: "objection", Title: "对选民名单提出申诉的最后一天", after: roll, within: "roll_objection"},
		Rule{
			Key:    decisionKey,
			Title:  "对申诉作出处理决定的最后一天",
			after:  "objection",
			within: "objection_decision",
		},
		Rule{
			Key:     "nomination_from",
			Title:   "提名候选人第一天",
			plan:    "plan_nomination_from",
			through: "nomination_to",
			next:    "nomination_to",
			same:    true,
		},
		Rule{Key: "nomination_to", Title: "提名候选人最后一天", plan: "plan_nomination_to", next: "vetting"},
		Rule{
			Key:   "vetting",
			Title: "资格审查结束",
			act:   true,
			plan:  "plan_vetting",
			next:  nomineesKey,
			same:  true,
		},
		Rule{
			Key:   nomineesKey,
			Title: "公布被提名人名单",
			act:   true,
			plan:  "plan_nominees",
			Limit: "nominees_notice",
			next:  "preselection",
		},
		Rule{
			Key:       "preselection",
			Title:     "预选（被提名人过多的）",
			act:       true,
			plan:      "plan_preselection",
			next:      "final",
			provision: ProvisionPreselection,
		},
		Rule{
			Key:   "final",
			Title: "公布正式候选人名单",
			act:   true,
			plan:  "plan_final",
			Limit: "final_notice",
			next:  meetingKey,
		},
		Rule{
			Key:   "place",
			Title: "公布投票时间、地点和方式",
			act:   true,
			plan:  "plan_place",
			Limit: "place_notice",
			next:  Vote,
		},
		Rule{
			Key:   proxiesKey,
			Title: "公布委托投票名单",
			act:   true,
			plan:  "plan_proxies",
			Limit: "proxies_notice",
			next:  Vote,
		},
		// The meeting may be on a day off, when residents have time to attend.
		Rule{
			Key:   meetingKey,
			Title: "组织候选人与居民见面",
			plan:  MeetingFigure,
			next:  Vote,
			order: elections.LawCommittee + "第十八条",
		},
		Rule{Key: Vote, Title: "投票、计票，当场公布结果", basis: elections.LawCommittee + "第十九条"},
		Rule{
			Key:    elections.SecondBallotMilestone,
			Title:  "另行选举的最后一天",
			after:  Vote,
			within: "second_ballot",
			fixed:  true,
		},
		Rule{Key: handoverKey, Title: "移交工作和选举档案的最后一天", after: Vote, within: "handover"},
		Rule{
			Key:    "leaders",
			Title:  "推选居民小组长、居务监督委员会的最后一天",
			after:  Vote,
			within: "leaders",
		},
	)
}

// byElectionMilestones returns the milestones of a by-election: no handover, and no registration unless it has its own
// roll.
func byElectionMilestones(all []Rule, enrolled bool) []Rule {
	first := "nomination_from"
	if enrolled {
		first = "registration_from"
	}
	from := slices.IndexFunc(all, func(r Rule) bool { return r.Key == first })
	to := slices.IndexFunc(all, func(r Rule) bool { return r.Key == elections.SecondBallotMilestone })
	return all[from : to+1]
}
