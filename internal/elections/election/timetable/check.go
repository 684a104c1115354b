package timetable

import (
	"gongzhi/calendar"
	"gongzhi/internal/elections"
)

// This file checks the timetable of an election against the legal deadlines. A milestone is one dated step of the
// timetable, such as the publication of the roll, which is the list of voters.

// Codes of findings about a legal limit.
const (
	CodeLate   = "election.late"   // a milestone is planned after the limit
	CodePassed = "election.passed" // the limit or the planned day has passed
)

// formatDay formats a day, with its year if that is not the current one.
func (k *planner) formatDay(d calendar.Date) string { return d.Seen(k.draft.Today.Start()) }

// checkDays sets each milestone's earliest day, and adds findings for days that break a legal limit, are out of order,
// are past or are days off. It also warns if the roll must be published again, or if objections to it may still be open
// when the nominees are published.
func (k *planner) checkDays() {
	k.setEarliestDays()
	for i, r := range k.rows {
		s := k.milestones[i]
		if k.draft.IsWaived(s) && calendar.Later(s.Day, k.draft.Today).After(s.Latest) {
			k.Warn(CodeLate, r.Key, "%s的最迟日期为%s（%s），街道负责人已同意逾期。",
				r.Title, k.formatDay(s.Latest), s.Basis.Text)
			continue
		}
		if k.draft.IsShortNotice(r, s) && !k.draft.needsWaiver(s) {
			k.Findings = append(k.Findings, k.draft.DescribeShortNotice(s))
			continue
		}

		switch {
		case (r.Limit != "" || r.after != "") && s.Day.After(s.Latest):
			k.reportLate(r, s)
		case r.next != "" && s.Day.After(k.latestBeforeNext(r)):
			k.reportWrongOrder(r, s)
		}

		if r.act && s.Chosen && s.Off != "" {
			k.Warn("election.day_off", r.Key, "%s定于%s，当日为休息日（%s）。", r.Title, k.formatDay(s.Day), s.Off)
		}
		if r.after == "" && !s.Chosen && s.Day.Before(k.draft.Today) {
			k.reportPassed(r, s)
		}
	}

	if i, again := k.at[RollAgain]; again && !k.milestones[i].Chosen {
		n, basis := k.figure("postponement")
		k.Warn("election.roll_again", RollAgain, "选举日推迟超过 %d 日，选民名单须重新核实并公布（%s）。",
			n, basis.Text)
	}

	if k.draft.Partial && !k.draft.Enrolled { // there is no roll to object to
		return
	}

	decision, nominees := k.milestone(decisionKey), k.milestone(nomineesKey)
	if decision.Day.After(nominees.Day) {
		k.Warn("election.objections_open", "decision",
			"选民名单申诉可能到%s才能处理完毕，而被提名人名单于%s公布，建议提前公布选民名单。",
			k.formatDay(decision.Day), k.formatDay(nominees.Day))
	}
}

// reportLate blocks a milestone after its legal limit, or warns if the law allows exceptions.
// In a running election, a late milestone that is dated today is reported as overdue instead.
func (k *planner) reportLate(r Rule, s Milestone) {
	if r.Usual {
		k.Warn(CodeLate, r.Key, "%s一般不晚于%s，特殊情况除外（%s）。", r.Title, k.formatDay(s.Latest), s.Basis.Text)
		return
	}
	switch {
	case k.draft.Running && r.Limit != "" && s.Day == k.draft.Today:
		k.reportPassed(r, s)
	case k.draft.needsWaiver(s):
		k.Block(CodeLate, r.Key, "%s的最迟日期为%s，已无法按期完成（%s）。%s",
			r.Title, k.formatDay(s.Latest), s.Basis.Text, waiverHint)
	case k.draft.Running && r.Limit != "" && !s.Chosen:
		k.Block(CodeLate, r.Key, "%s的最迟日期为%s，已无法按期完成，选举日须推迟（%s）。%s",
			r.Title, k.formatDay(s.Latest), s.Basis.Text, k.moveDayHint())
	default:
		k.Block(CodeLate, r.Key, "%s的最迟日期为%s（%s）。", r.Title, k.formatDay(s.Latest), s.Basis.Text)
	}
}

// moveDayHint returns the advice on how to move the day of a running election, or "" for a draft.
func (k *planner) moveDayHint() string {
	if !k.draft.Running {
		return ""
	}
	if k.draft.DayOpen {
		return "请另选投票日。"
	}
	return "请在办件中办理「变更选举日」。"
}

// reportWrongOrder reports that the milestone s is not before its next milestone. The finding blocks the form, except
// that it is only a warning if no legal rule prescribes that order and s is before election day.
func (k *planner) reportWrongOrder(r Rule, s Milestone) {
	next := k.milestone(r.next)
	if r.provision != "" {
		r.order = k.pack.Local.Citation(r.provision)
	}
	switch {
	case r.order != "":
		k.Block("election.order", r.Key, "%s须在%s（%s）前（%s）。",
			r.Title, next.Title, k.formatDay(next.Day), r.order)
	case !s.Day.Before(k.draft.Day):
		k.Block("election.order", r.Key, "%s须在选举日前（%s）。", r.Title, elections.LawCommittee)
	default:
		k.Warn("election.order", r.Key, "%s一般应早于%s（%s）。", r.Title, next.Title, k.formatDay(next.Day))
	}
}

// reportPassed reports a milestone not yet reached although its day is past. It blocks if the legal limit or election
// day is past, or else warns. An election whose ballot is open only lacks its count.
func (k *planner) reportPassed(r Rule, s Milestone) {
	switch {
	case r.Key == Vote && k.draft.Counting:
		k.Warn(CodePassed, r.Key, "%s的投票结果尚未确认。计票单核对一致后，由监票人确认。", k.formatDay(s.Day))
	case r.Key == Vote:
		k.Block(CodePassed, r.Key, "选举日%s已过。%s", k.formatDay(s.Day), k.moveDayHint())
	case r.Key == proxiesKey && k.draft.Running && s.Latest.Before(k.draft.Today):
		k.Block(CodePassed, r.Key, "%s的最迟日期%s已过（%s）。不办理委托的，请提交空名单；需办理委托的，须推迟选举日。%s",
			r.Title, k.formatDay(s.Latest), s.Basis.Text, k.moveDayHint())
	case k.draft.isWaivable(s) && s.Latest.Before(k.draft.Today):
		k.Block(CodePassed, r.Key, "%s的最迟日期%s已过（%s）。%s",
			r.Title, k.formatDay(s.Latest), s.Basis.Text, waiverHint)
	case r.Limit != "" && !r.Usual && s.Latest.Before(k.draft.Today):
		k.Block(CodePassed, r.Key, "%s的最迟日期%s已过，须推迟选举日（%s）。%s",
			r.Title, k.formatDay(s.Latest), s.Basis.Text, k.moveDayHint())
	default:
		k.Warn(CodePassed, r.Key, "%s的计划日期%s已过，请尽快办理或推迟选举日。", r.Title, k.formatDay(s.Day))
	}
}

// setEarliestDays sets each milestone's Earliest from today and from the milestones before it.
func (k *planner) setEarliestDays() {
	for i, r := range k.rows {
		day := k.milestones[i].Day
		switch {
		case r.next != "" && r.same:
			k.raiseEarliest(r.next, day)
		case r.next != "":
			k.raiseEarliest(r.next, day.AddDays(1))
		case r.of != "":
			n, _ := k.figure(r.Limit)
			k.raiseEarliest(r.of, day.AddDays(n))
		}
		k.raiseEarliest(r.Key, k.draft.Today)
	}
}

// raiseEarliest sets Earliest of the milestone with this key to day, unless it is already later.
func (k *planner) raiseEarliest(key string, day calendar.Date) {
	if s := k.milestone(key); s.Earliest.Before(day) {
		s.Earliest = day
	}
}
