package election

import (
	"slices"

	"gongzhi/internal/elections"
)

// This file defines the milestones, which are the dated steps of an election's timetable, and the rules for their
// dates. A figure is a named number in the rule pack, the district's table of legal periods and limits.

// The keys of milestones that other code refers to.
const (
	rollKey   = "roll"
	RollAgain = "roll_again"
	Vote      = elections.VoteMilestone

	meetingKey = "candidates_meeting"
)

// meetingFigure is the key of the figure for the day on which residents meet the candidates. An election that was
// filed without it has no such milestone.
const meetingFigure = "plan_candidates_meeting"

// milestoneRule says how the day of one milestone is found.
type milestoneRule struct {
	key, title string
	// act marks a milestone at which an office must act. If it falls on a day off, it moves to the working day
	// before. Other milestones ignore days off.
	act bool
	// plan is the key of the figure that says how many days before the election the milestone is proposed. If it is
	// empty, the last lawful day is proposed.
	plan string
	// limit is the key of the figure that gives the last lawful day. It is counted back from the milestone that the
	// field "of" names or, if that is empty, from the election day.
	limit, of string
	// usual marks a limit that the law sets aside in special cases (特殊情况除外).
	usual bool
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

// isChoosable reports whether users may choose the milestone's day: any but the vote and the last days for roll
// objections and their decision.
func (r milestoneRule) isChoosable() bool {
	return r.key != Vote && r.key != "objection" && r.key != "decision"
}

// The keys of rules without a number that a province may have written into law: see rules.Sources.
const (
	provisionAudit        = "audit"
	provisionMethod       = "method"
	provisionOneOffice    = "one_office"
	provisionPreselection = "preselection"
	provisionRenomination = "renomination"
	provisionStaff        = "staff"
	provisionCertificates = "certificates"
	// ProvisionVoid voids a vote with more ballots returned than issued.
	ProvisionVoid = "void"
)

// allMilestoneRules lists the milestones in the order in which people go through them. again adds the second
// publication of the roll.
func allMilestoneRules(again bool) []milestoneRule {
	roll := rollKey
	all := []milestoneRule{
		{key: "programme", title: "部署选举，印发工作方案", act: true, plan: "plan_programme", next: "meeting_notice"},
		{
			key:       "audit",
			title:     "公布离任审计结果",
			act:       true,
			plan:      "plan_audit",
			next:      "committee",
			provision: provisionAudit,
		},
		{
			key:   "meeting_notice",
			title: "通知居民会议（由居民会议推选选举委员会的）",
			act:   true,
			limit: "meeting_notice",
			of:    "committee",
			usual: true,
		},
		{key: "committee", title: "推选居民选举委员会", act: true, plan: "plan_committee", next: "method"},
		{
			key:       "method",
			title:     "通过选举办法",
			act:       true,
			plan:      "plan_method",
			next:      "registration_from",
			provision: provisionMethod,
		},
		{
			key:     "registration_from",
			title:   "选民登记第一天",
			plan:    "plan_registration_from",
			through: "registration_to",
			next:    "registration_to",
			same:    true,
		},
		{key: "registration_to", title: "选民登记最后一天", plan: "plan_registration_to", next: rollKey},
		{
			key:   rollKey,
			title: "公布选民名单",
			act:   true,
			plan:  "plan_roll",
			limit: "roll_notice",
			next:  "nomination_from",
		},
	}

	if again {
		roll = RollAgain
		all = append(all, milestoneRule{
			key:   RollAgain,
			title: "重新核实并公布选民名单",
			act:   true,
			plan:  "plan_roll",
			limit: "roll_notice",
			next:  Vote,
		})
	}

	return append(all,
		milestoneRule{key: "objection", title: "对选民名单提出申诉的最后一天", after: roll, within: "roll_objection"},
		milestoneRule{
			key:    "decision",
			title:  "对申诉作出处理决定的最后一天",
			after:  "objection",
			within: "objection_decision",
		},
		milestoneRule{
			key:     "nomination_from",
			title:   "提名候选人第一天",
			plan:    "plan_nomination_from",
			through: "nomination_to",
			next:    "nomination_to",
			same:    true,
		},
		milestoneRule{key: "nomination_to", title: "提名候选人最后一天", plan: "plan_nomination_to", next: "vetting"},
		milestoneRule{
			key:   "vetting",
			title: "资格审查结束",
			act:   true,
			plan:  "plan_vetting",
			next:  "nominees",
			same:  true,
		},
		milestoneRule{
			key:   "nominees",
			title: "公布被提名人名单",
			act:   true,
			plan:  "plan_nominees",
			limit: "nominees_notice",
			next:  "preselection",
		},
		milestoneRule{
			key:       "preselection",
			title:     "预选（被提名人过多的）",
			act:       true,
			plan:      "plan_preselection",
			next:      "final",
			provision: provisionPreselection,
		},
		milestoneRule{
			key:   "final",
			title: "公布正式候选人名单",
			act:   true,
			plan:  "plan_final",
			limit: "final_notice",
			next:  meetingKey,
		},
		milestoneRule{
			key:   "place",
			title: "公布投票时间、地点和方式",
			act:   true,
			plan:  "plan_place",
			limit: "place_notice",
			next:  Vote,
		},
		milestoneRule{
			key:   "proxies",
			title: "公布委托投票名单",
			act:   true,
			plan:  "plan_proxies",
			limit: "proxies_notice",
			next:  Vote,
		},
		// The meeting may be on a day off, when residents have time to attend.
		milestoneRule{
			key:   meetingKey,
			title: "组织候选人与居民见面",
			plan:  meetingFigure,
			next:  Vote,
			order: elections.LawCommittee + "第十八条",
		},
		milestoneRule{key: Vote, title: "投票、计票，当场公布结果", basis: elections.LawCommittee + "第十九条"},
		milestoneRule{
			key:    elections.SecondBallotMilestone,
			title:  "另行选举的最后一天",
			after:  Vote,
			within: "second_ballot",
			fixed:  true,
		},
		milestoneRule{key: "handover", title: "移交工作和选举档案的最后一天", after: Vote, within: "handover"},
		milestoneRule{
			key:    "leaders",
			title:  "推选居民小组长、居务监督委员会的最后一天",
			after:  Vote,
			within: "leaders",
		},
	)
}

// byElectionMilestones returns the milestones of a by-election: no handover, and no registration unless it has its own
// roll.
func byElectionMilestones(all []milestoneRule, enrolled bool) []milestoneRule {
	first := "nomination_from"
	if enrolled {
		first = "registration_from"
	}
	from := slices.IndexFunc(all, func(r milestoneRule) bool { return r.key == first })
	to := slices.IndexFunc(all, func(r milestoneRule) bool { return r.key == elections.SecondBallotMilestone })
	return all[from : to+1]
}
