package consent

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/jsontree"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

// This file says what happens when a clerk corrects a mistyped value in a running vote. The roll (清册) is the list
// of who may vote, and is frozen before the voting begins.

// rollFields are the fields by which the roll is drawn up and counted.
var rollFields = []string{"animal", "counting", "buyer_key", "exclude_parking"}

// settingFields say how ballots are cast and published. The organiser alone chooses them, until the vote's
// notice states them.
var settingFields = []string{"revisable", "hidden", "areas", "proxy", "extension"}

// costFields say what is done and what it costs. Until voting begins, a new notice can replace one that has them wrong.
var costFields = []string{"effect", "cost"}

// ballotFields are the fields on which the meaning of a ballot or the result depends.
var ballotFields = slices.Concat(rollFields, settingFields,
	[]string{"question", "rule", "silent", "platform", "affects_all"})

// corrections returns the rules for such a correction. The steps before the scheme form one section, which is a part of
// the workflow that can run again. The scheme and the notice of the vote form another.
func corrections() procedure.CorrectionRules {
	return procedure.CorrectionRules{
		Clerical:    slices.Concat(settingFields, polls.OfficeFields(), []string{"proposal"}),
		Informative: append(polls.OfficeFields(), "proposal"),
		HeldOutside: describeHeldVote,
		Sections:    [][]string{procedure.StageNames(preparationStages), procedure.StageNames(announcementStages)},
		Retracted:   listVoteNotices,
		Unaffected:  listUnaffectedNotices,
		Quoted:      costFields,
		Consequences: []procedure.Consequence{
			{
				Trigger:     procedure.Trigger{Fields: costFields, Once: procedure.OncePassed(Scheme.Name)},
				Rework:      &procedure.Rework{Notices: []string{NoticeVote}},
				PostsAfresh: true,
				Warning:     "原表决公告作废，公告期重新计算，表决日期以新公告为准。已打印的通知信和表决票须重新打印、送达。",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"animal"}, Once: hasFollowedLegalKind},
				Rework:  &procedure.Rework{},
				Steps: "按更正后的表决类型，补办或不再办理「" + CommitteeAdvice.Title + "」「" +
					Deliberation.Title + "」",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"vote_only"}, Once: procedure.OnceClosed},
				Rework:  &procedure.Rework{},
			},
		},
		Finals: []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: costFields, Once: isNoticePeriodOver},
				Why:     "表决公告期已结束",
				Basis:   procedure.Basis{Text: "系统默认：按公告的内容表决", Tag: rules.Default},
				Instead: "请按正确的内容重新发起表决；本次表决尚未办结的，请先联系运行监控人员终止",
			},
			{
				Trigger: procedure.Trigger{Fields: ballotFields, Once: procedure.OncePassed(Scheme.Name)},
				Why:     "表决公告已发布",
				Basis: procedure.Basis{
					Text: "系统默认：按公告的内容表决；业主表决须提前 15 日通知，见物业管理条例第十四条",
					Tag:  rules.Default,
				},
				Instead: "请按正确的内容重新发起表决；本次表决尚未办结的，请先联系运行监控人员终止",
			},
			{
				Trigger: procedure.Trigger{
					Fields: []string{procedure.FilesOf(Scheme.Name)},
					Once:   procedure.OncePassed(Scheme.Name),
				},
				Why:     "表决公告已发布",
				Basis:   procedure.Basis{Text: "系统默认：方案文件的变动须在公示页载明", Tag: rules.Default},
				Instead: "已公开的文件，请在办件的「文件」页签中撤下并补发",
			},
			{
				Trigger: procedure.Trigger{Fields: rollFields, Once: isRollFrozen},
				Why:     "清册已按原填报内容确定",
				Basis:   procedure.Basis{Text: "系统默认：已确定的清册不再改变", Tag: rules.Default},
				Instead: "请撤销本办件，按正确的内容重新发起",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"animal"}, Once: procedure.OnceEntered(Scheme.Name)},
				Why:     "清册已按原表决类型公示",
				Basis:   procedure.Basis{Text: "系统默认：业主表决和居民表决的清册、公示期限不同", Tag: rules.Default},
				Instead: "请撤销本办件，按正确的内容重新发起",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"vote_only"}, Once: procedure.OnceEntered(Works.Name)},
				Why:     "已登记开工",
				Basis:   procedure.Basis{Text: "系统默认：开工后须公开进展和决算", Tag: rules.Default},
				Instead: "如实际未施工，请在「施工」待办中选择「工程中止，不再实施」，并注明原因",
			},
		},
	}
}

// isRollFrozen reports whether the roll is frozen. Where the notice follows the roll, the scheme's stage shows that,
// also in the cases whose notices have no code.
func isRollFrozen(p procedure.Progress) bool {
	version := procedure.Filing{Facts: p.Form}.StepsVersion()
	if versions.Of(version).Has(polls.NoticeFollowsRoll) {
		return p.HasEntered(Scheme.Name)
	}
	return procedure.OncePosted(NoticeFrozen)(p)
}

// isNoticePeriodOver reports whether the vote has been announced, and voting has begun or the case has ended since.
func isNoticePeriodOver(p procedure.Progress) bool {
	opensVoting := func(e procedure.Event) bool {
		var clock procedure.Clocked
		return e.Type == procedure.ClockStarted && json.Unmarshal(e.Data, &clock) == nil &&
			clock.Clock == voting.VotingClock
	}
	hasBegun := slices.ContainsFunc(p.Events, opensVoting) || p.HasEntered(Certify.Name) || p.HasEntered(Count.Name)
	return p.HasPassed(Scheme.Name) && (hasBegun || procedure.OnceClosed(p))
}

// describeHeldVote says that the voters wait, if the vote has been announced and has not begun.
func describeHeldVote(p procedure.Progress) string {
	if !p.HasPassed(Scheme.Name) || isNoticePeriodOver(p) {
		return ""
	}
	return "参加表决的业主、居民（确认前表决不能开始）"
}

// listVoteNotices returns the notices that announce the vote. A new one replaces them if the case goes back.
func listVoteNotices(p procedure.Progress) []procedure.PostedNotice {
	return slicex.Filter(p.Notices, func(n procedure.PostedNotice) bool { return n.What == NoticeVote })
}

// listUnaffectedNotices implements procedure.CorrectionRules.Unaffected. Nobody looks for the office in a notice whose
// business is over. So a correction of that alone reaches only what is still on display, and the latest notice of the
// vote or its result with what has followed it.
func listUnaffectedNotices(p procedure.Progress) (ids []string) {
	isOther := func(field string) bool { return !slices.Contains(polls.OfficeFields(), field) }
	corrected := jsontree.NewPatch(p.Form, p.Corrected).Members()
	if len(corrected) == 0 || slices.ContainsFunc(corrected, isOther) {
		return nil
	}

	var expired []string
	for _, n := range p.Notices {
		if slices.Contains([]string{NoticeVote, NoticeProvisional, NoticeResult}, n.What) {
			ids = expired
		}
		if n.Until < p.Today.String() {
			expired = append(expired, n.Notice)
		}
	}
	return ids
}

// hasFollowedLegalKind reports whether the path so far depends on the legal kind. It decides whether the residents'
// committee advises an owners' committee, and whether a deliberation follows the Party's advice.
func hasFollowedLegalKind(p procedure.Progress) bool {
	return p.Pinned.Initiator.Role == procedure.OwnersCommittee || p.HasPassed(Advice.Name)
}

// draftNotice returns the parts of the published notice that quote facts which can still be corrected once it is out.
func (f Facts) draftNotice(notice procedure.Posted) procedure.Posted {
	draft := f.draftContent(notice)
	if notice.What != polls.RulingNotice { // the street signs that
		draft.Text += "\n落款：" + f.Host
	}
	return draft
}

// draftContent is draftNotice without the signature.
func (f Facts) draftContent(notice procedure.Posted) procedure.Posted {
	switch {
	case notice.What == NoticeRoll:
		return f.BareRollNotice("", "")
	case notice.What == NoticeVote:
		if f.hasFormerProposer(notice) {
			f.ProposerName = ""
		}
		return procedure.Posted{Title: f.NoticeTitle(notice.What), Text: "提议人：" + f.ProposedBy()}
	case notice.What == NoticeProvisional && namesWhoTakesQueries(notice):
		return procedure.Posted{Title: f.NoticeTitle(notice.What), Text: f.describeResultObjections(notice.Objections)}
	case notice.What == NoticeProgress: // the rest of its title depends on an answer
		return procedure.Posted{Title: f.Title}
	case notice.What == NoticeExtended && notice.Title == noticeNames[notice.What]:
		// Earlier releases did not put the subject of the vote into this title, so there is nothing to correct.
		return procedure.Posted{}
	case noticeNames[notice.What] != "":
		return procedure.Posted{Title: f.NoticeTitle(notice.What)}
	}
	return procedure.Posted{}
}
