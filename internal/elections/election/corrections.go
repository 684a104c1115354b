package election

import (
	"encoding/json"
	"slices"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// This file says what happens when a clerk corrects a mistyped value in a running election: which steps are repeated,
// who must confirm the correction, and from when on it is refused.

// WrongCase is the advice to a user who has filed a case for the wrong community.
const WrongCase = "请选择正确的社区重新发起。本办件尚未办结的，请先撤销；无法撤销的，请联系运行监控人员终止"

// PlatformBasis returns the justification that is shown for a rule which this product sets, and no law. why is the
// reason in Chinese.
func PlatformBasis(why string) procedure.Basis {
	return legalBasis("系统默认："+why, rules.Default)
}

// corrections returns the rules for correcting a value of an election or a by-election. Only the steps up to the
// choice of the election committee can run again. After them, the workflow deals with a correction by a further
// nomination, a pre-selection or a revised result.
func (i Shared) corrections() procedure.CorrectionRules {
	unchosen := func(p procedure.Progress) bool {
		return slices.ContainsFunc([]string{MeetingNotice.Name, Audit.Name, Committee.Name}, p.IsUnfinished)
	}
	return procedure.CorrectionRules{
		Clerical:    []string{"seal"},
		Informative: []string{"seal", "office_address", "office_phone"},
		Names: []string{
			"people.name", "people.relative", "checks.name", "grounds.name", "unfit", "cleared", "pre_votes.name",
			"ranking.name", "withdrawn", "deceased", "retired", "barred", "disqualified", "particulars.name",
		},
		Refuse:   i.refuseOtherPeople,
		Sections: [][]string{{MeetingNotice.Name, Audit.Name, Committee.Name}},
		Consequences: []procedure.Consequence{
			{
				Trigger: procedure.Trigger{Fields: []string{"chooser"}, Once: unchosen},
				Rework:  &procedure.Rework{},
				Steps:   "由居民会议推选的，补办「" + MeetingNotice.Title + "」；由居民代表会议推选的，不再办理该环节",
			},
			{
				Trigger:   procedure.Trigger{Fields: []string{"people"}, Once: procedure.OncePassed(Vetting.Name)},
				Confirmer: street,
				Why:       "候选人须经街道资格审查",
			},
			{
				Trigger:   procedure.Trigger{Fields: []string{"mode", "representatives"}, Once: shrinksBase},
				Confirmer: street,
				Why:       "居民代表少于已公布的人数，影响选举是否有效",
			},
		},
		Finals: slices.Concat(dayFinals(), peopleFinals(), BallotFinals(i.Hooks()), []procedure.Final{
			{
				Trigger: procedure.Trigger{Fields: []string{"mode"}, Once: i.changesOwnRoll},
				Why:     "补选方案已公布，变更补选方式将影响是否进行选民登记",
				Basis:   PlatformBasis("是否进行选民登记已在补选方案中公告"),
				Instead: "请撤销本次补选，重新发起",
			},
			{
				Trigger: procedure.Trigger{Fields: []string{"community", "repeats"}},
				Why:     "本次选举已在该社区公告",
				Basis:   PlatformBasis("每个选举办件仅对应一个社区"),
				Instead: WrongCase,
			},
		}),
		Instead: "如非填写错误，投票前请通过「候选人退出」「补充提名」变更人选；结果已公布的，请发起「选举结果申诉」",
	}
}

// changesOwnRoll reports whether the correction changes whether a by-election has a voters' roll of its own.
func (i Shared) changesOwnRoll(p procedure.Progress) bool {
	return i.partial && changes(func(f Form) any { return f.HasOwnRoll(p.Pinned.Figures) })(p)
}

// dayFinals returns the rules that say from when on the day of a vote can no longer be corrected as a typing error,
// and must be moved by a decision.
func dayFinals() []procedure.Final {
	day, next := []string{"day"}, []string{"next"}
	return []procedure.Final{
		{
			Trigger: procedure.Trigger{
				Fields: day,
				Once:   hasBegunAfter(Roll.Name, SchemeStage, MoveDay.Name, NewDay.Name),
			},
			Why:     "投票已在公布的日期开始",
			Basis:   legalBasis(elections.LawCommittee+"第十九条", rules.TextRead),
			Instead: wrongPollingDay,
		},
		{
			Trigger: procedure.Trigger{Fields: day, Once: arePeriodsAnnounced},
			Why:     "各项期限已按该选举日公布，不得缩短",
			Basis:   legalBasis(elections.LawCommittee+"第十七条", rules.TextRead),
			Instead: "请在办件中办理「" + MoveDay.Title + "」，系统将核对各项期限并公告",
		},
		{
			Trigger: procedure.Trigger{Fields: next, Once: hasBegunAfter(Arrange.Name, MoveNext.Name)},
			Why:     "投票已在公布的日期开始",
			Basis:   legalBasis(elections.LawCommittee+"第十九条", rules.TextRead),
			Instead: wrongPollingDay,
		},
		{
			Trigger: procedure.Trigger{Fields: next},
			Why:     "再次投票的日期已公布",
			Basis:   PlatformBasis("改期须核对期限并公告"),
			Instead: "请在办件中办理「" + MoveNext.Title + "」",
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"proxies"}, Once: addsLateProxy},
			Why:     "公布委托投票名单的期限已过，本次更正属于增加委托",
			Basis:   legalBasis(elections.LawCommittee+"第十九条", rules.TextRead),
			Instead: "请委托人本人投票；尚未到投票日的，也可以办理「" + MoveDay.Title + "」，推迟后重新公布名单",
		},
	}
}

const wrongPollingDay = "当日投票不应继续进行的，请办理「中止投票」，由街道另定日期；对已公布的结果有异议的，请发起「选举结果申诉」"

// hasBegunAfter returns the condition that a ballot has been opened since one of the stages was last answered.
func hasBegunAfter(stages ...string) procedure.Condition {
	return func(p procedure.Progress) bool {
		opened, found := lastOpening(p)
		return found && opened.Index > elections.State{History: p.History}.LastExit(procedure.Submit, stages...).Index
	}
}

// arePeriodsAnnounced reports whether a notice has given residents a period that was counted from the election day. The
// first notice of a repeated election does.
func arePeriodsAnnounced(p procedure.Progress) bool {
	var s State
	_ = s.setRepeatFromFiling(p.Pinned) // the case has been opened with these facts
	return s.repeat != nil || procedure.OncePassed(MeetingNotice.Name, Method.Name, SchemeStage)(p)
}

// addsLateProxy reports whether the correction makes the list of proxies longer after the last day for publishing it.
func addsLateProxy(p procedure.Progress) bool {
	was, is := readForm(p.Form), readForm(p.Corrected)
	return len(is.Proxies) > len(was.Proxies) && p.Today.After(LastDayOf(Proxies, was.Day, p.Pinned.Figures))
}

// cutsSettledRoll reports whether the correction lowers the number of voters between the end of the
// objections and the ballot. A mode that is corrected to representatives strikes nobody off: see shrinksBase.
func cutsSettledRoll(p procedure.Progress) bool {
	isSettled := false
	for _, e := range p.Events {
		var w procedure.Waiting
		isWait := e.Type == procedure.WaitOpened || e.Type == procedure.WaitClosed
		if isWait && json.Unmarshal(e.Data, &w) == nil && w.What == WaitObjections {
			isSettled = e.Type == procedure.WaitClosed
		}
	}

	was, is := readForm(p.Form), readForm(p.Corrected)
	keepsRoll := is.Mode != was.Mode && is.base().Listed() > 0
	isLower := p.Corrected != nil && is.Voters < was.Voters && !keepsRoll
	return isLower && isSettled && p.Closing == nil && !p.HasEntered(Count.Name)
}

// peopleFinals returns the rules that refuse a correction of what has been decided or published about people, such as
// the result of a vetting or a candidate's withdrawal.
func peopleFinals() []procedure.Final {
	barred := func(f Form) any { return f.Barred }
	return []procedure.Final{
		{
			Trigger: procedure.Trigger{Fields: []string{"voters"}, Once: cutsSettledRoll},
			Why:     "选民名单申诉期限已过，本次更正属于减少选民",
			Basis:   PlatformBasis("除名须写明除名人员及原因，并予以公布"),
			Instead: "请在办件中办理「" + CorrectRoll.Title +
				"」，写明除名人员和原因；仅总数录入有误的，在计票时对照选票发放登记册更正",
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"checks"}, Once: changes(func(f Form) any { return f.Checks })},
			Why:     "资格审查结论已正式作出",
			Basis:   legalBasis(elections.LawCommittee+"第十八条", rules.TextRead),
			Instead: "误判为不合格的，公布正式候选人前可以补充提名，再次审查；误判为合格的，请街道办理「" +
				Disqualify.Title + "」；已备案的，请发起「认定选举无效」",
		},
		{
			Trigger: procedure.Trigger{
				Fields: []string{"withdrawn", "deceased"},
				Once:   changes(func(f Form) any { return [][]string{f.Withdrawn, f.Died} }),
			},
			Why:   "候选人退出或去世的情况已公告，候选人名单已相应调整",
			Basis: PlatformBasis("撤销登记须同时恢复候选人和选票"),
			Instead: "请在「" + Renomination.Title + "」「" + StandDown.Title + "」「" + EarlyLeave.Title + "」或「" +
				LateLeave.Title +
				"」的“撤销误登记”中选择该人员，再登记正确的人员；无法撤销且影响结果的，请发起「选举结果申诉」",
		},
		{
			Trigger: procedure.Trigger{Fields: []string{"runners", "reinstated"}},
			Why:     "不再参选和恢复为候选人的人员均已公告",
			Basis:   PlatformBasis("撤销登记须同时恢复候选人和选票"),
			Instead: "请办理「" + Renomination.Title + "」「" + StandDown.Title + "」或「" + EarlyLeave.Title +
				"」：误登记的人员请在“撤销误登记”中选择，漏登记的人员请登记为退出；已投票且影响结果的，请发起「选举结果申诉」",
		},
		{
			Trigger: procedure.Trigger{
				Fields: []string{"barred"},
				Once: func(p procedure.Progress) bool {
					return elections.State{History: p.History}.IsOnFile() && changes(barred)(p)
				},
			},
			Why:     "选举结果已备案",
			Basis:   legalBasis(elections.LawCommittee+"第二十二条", rules.TextRead),
			Instead: afterFiling,
		},
		{
			Trigger: procedure.Trigger{
				Fields: []string{"barred"},
				Once: func(p procedure.Progress) bool {
					return changesAt(p, formAtLatestBallot(p), func(form []byte) any { return barred(readForm(form)) })
				},
			},
			Why:     "已根据该名单就缺额再次投票",
			Basis:   legalBasis(elections.LawCommittee+"第二十二条", rules.TextRead),
			Instead: "请先在该人员当选的投票轮次中点击「更正计票单」，并在重新录入期间更正名单",
		},
	}
}

const afterFiling = "请发起「选举结果申诉」：重新清点后可以更正当选人，也可以认定选举或当选无效"
