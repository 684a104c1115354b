package purchase

import (
	"cmp"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/planning"
)

// This file checks the day of an invitation against the filing, the intention, the approvals and the period for offers.

func (f Form) startsBefore(day calendar.Date) bool { return !f.Start.IsZero() && f.Start.Before(day) }

// isAlreadyOut reports whether the invitation precedes the beginning of its round, so that the case does not wait for
// it. again is the day on which a new round was decided, or zero. A lot's first round only copies the day of its
// parent.
func (f Form) isAlreadyOut(filed, again calendar.Date) bool {
	if !again.IsZero() {
		return f.startsBefore(again)
	}
	return f.Origin == nil && f.startsBefore(filed)
}

// roundDays returns the arguments of Form.isAlreadyOut for a form that who enters for a day.
func roundDays(who procedure.Filer, day calendar.Date) (filed, again calendar.Date) {
	switch {
	case who.Stage == Again.Name:
		return calendar.Date{}, day
	case who.Filed.IsZero():
		return day, calendar.Date{}
	}
	return calendar.DateOf(who.Filed), calendar.Date{}
}

// isFiledAfterInvitation reports whether an invitation is already out and is still to be entered. An agency has
// published those of the lots together with that of their parent.
func (ch *checker) isFiledAfterInvitation() bool {
	f, filed := ch.form, cmp.Or(ch.FiledOn, ch.Today)
	if ch.stage == Again.Name {
		return f.isAlreadyOut(filed, ch.Today) && f.Start != ch.Stored.Start && !ch.precedesLastRound()
	}

	isOut := f.isAlreadyOut(filed, calendar.Date{}) || (f.hasAgency() && f.startsBefore(filed))
	return isOut && (f.Open.IsZero() || f.isFinished())
}

// doubtFilingAfterInvitation records that the filing follows the invitation. That is irregular unless the approvals
// may have been given on paper.
func (ch *checker) doubtFilingAfterInvitation() {
	f := ch.form
	if f.beganOnPaper() {
		ch.Doubt("purchase.start", "start", "采购公告已于%s发布，本办件属事后登记。各项审批请按纸面的实际日期办理",
			f.Start.Long())
	} else {
		ch.Irregular("purchase.start", "start", "采购公告已于%s发布，本办件属事后登记。征求意见和各项审批仍须办理",
			f.Start.Long())
	}
	if f.needsIntent() {
		ch.Warn("purchase.intent", "intent_on",
			"采购意向已公开的，请填写公开日期；未填写的，按未提前 %d 日公开记录", ch.figure("intent"))
	}
}

// precedesLastRound reports whether the day of a new round's invitation lies before the closing of the round before it.
func (ch *checker) precedesLastRound() bool {
	isNewRound := ch.stage == Again.Name || len(ch.Rounds) > 1
	return isNewRound && !ch.IsRecheck && ch.form.Start.Before(ch.Stored.Open)
}

func (ch *checker) blockStartInLastRound() {
	ch.Block("purchase.start", "start", "重新发布采购公告的日期不得早于上一次采购的开标日期（%s）", ch.Stored.Open.Long())
}

// checkNewStartDay lists the invitation of a new round that is already out.
func (ch *checker) checkNewStartDay() {
	switch start := ch.form.Start; {
	case !planning.IsPlannable(start):
		ch.Block("purchase.start", "start", "请填写采购公告发布日期")
	case !start.Before(ch.Today):
	case ch.precedesLastRound():
		ch.blockStartInLastRound()
	default:
		ch.Irregular("purchase.start", "start", "采购公告已于%s重新发布，早于本系统记录的重新采购日期", start.Long())
	}
}

// checkInvitationDay lists an invitation that has appeared too early, and blocks one that is about to.
func (ch *checker) checkInvitationDay() {
	if !ch.EnteredOn.IsZero() {
		ch.listEarlyInvitation(ch.Today)
		ch.checkBiddingHere()
		return
	}

	ch.hintAtRealDay()
	switch first := ch.firstDayAfterIntent(); {
	case !ch.Today.Before(first):
	case ch.form.isAlreadyOut(ch.FiledOn, ch.Days[Again.Name]): // the case has not waited
		ch.Block("purchase.intent", "", "采购意向公开满 %d 日，即%s起方可发布采购公告（%s）",
			ch.figure("intent"), first.Long(), ch.legalArticleOfFigure("intent"))
	case !ch.placed.intent.IsZero():
		ch.listInvitationSoonAfterIntent(ch.Today)
	}
}

// firstDayAfterIntent returns the first day that the intention allows for the invitation, or zero if any is allowed.
func (ch *checker) firstDayAfterIntent() calendar.Date {
	intended := ch.form.intentDay(ch.State)
	if intended.IsZero() || ch.form.Urgent {
		return calendar.Date{}
	}
	return intended.AddDays(int(ch.figure("intent")))
}

// reviewDay returns the day on which the last review has passed.
func (ch *checker) reviewDay() calendar.Date {
	reviews := ReviewStages(ch.form)
	return ch.Days[reviews[len(reviews)-1].Name]
}

// listEarlyInvitation lists an invitation whose real day lies before an approval, or too soon after the intention.
func (ch *checker) listEarlyInvitation(day calendar.Date) {
	ch.listInvitationBeforeApproval(day)

	if ch.stage == AgencyReport.Name && ch.form.needsIntent() && ch.Days[Intent].IsZero() {
		ch.Irregular(codeRealDay, "", "采购公告于%s发布，此前未公开采购意向（%s）",
			day.Long(), ch.legalArticleOfFigure("intent"))
	} else if day.Before(ch.firstDayAfterIntent()) {
		ch.listInvitationSoonAfterIntent(day)
	}
}

// listInvitationBeforeApproval lists an invitation that precedes the last approval, and names that approval. If it was
// given on paper and has named no day, the finding says that only the day of its entry is known.
func (ch *checker) listInvitationBeforeApproval(day calendar.Date) {
	reviews := ReviewStages(ch.form)
	last, title := reviews[len(reviews)-1], "审查通过"
	for _, stage := range []procedure.Stage{Funding, Counsel} {
		if ch.Days[stage.Name].After(ch.Days[last.Name]) {
			last, title = stage, "「"+stage.Title+"」办理"
		}
	}

	answer, _ := ch.LastAnswer(last.Name)
	switch approved := ch.Days[last.Name]; {
	case !day.Before(approved):
	case ch.form.beganOnPaper() && answer.Happened == nil:
		ch.Irregular(codeRealDay, "", "采购公告于%s发布，「%s」于%s才登记且未填写实际办理日期，是否先于公告办理须核对纸面材料",
			day.Long(), last.Title, approved.Long())
	default:
		ch.Irregular(codeRealDay, "", "采购公告于%s发布，早于本系统记录的%s日期%s", day.Long(), title, approved.Long())
	}
}

func (ch *checker) listInvitationSoonAfterIntent(day calendar.Date) {
	ch.Irregular(codeRealDay, "", "采购公告于%s发布，距采购意向公开不足 %d 日（%s）",
		day.Long(), ch.figure("intent"), ch.legalArticleOfFigure("intent"))
}

// haveOffersClosed reports whether the closing time has passed when the form is typed. For an answer with an earlier
// day only the day of entry is known, so it must have passed before that day.
func (ch *checker) haveOffersClosed() bool {
	if ch.EnteredOn.IsZero() && !ch.Finals.Now.IsZero() {
		return !ch.form.Closes().After(ch.Finals.Now)
	}
	return ch.form.Open.Before(ch.entryDay())
}

// hasRunElsewhere reports whether an invitation is entered only after its offers have closed outside this platform.
func (ch *checker) hasRunElsewhere() bool {
	isLateInvitation := ch.stage == Invitation.Name && !ch.EnteredOn.IsZero() && ch.form.isPublishedElsewhere()
	return isLateInvitation && !ch.form.Open.Before(ch.Today) && ch.haveOffersClosed()
}

// listShortPeriod lists as irregular what the plan would refuse of a closing day that is yet to come.
func (ch *checker) listShortPeriod(refusal procedure.Finding) {
	ch.Irregular(refusal.Code, refusal.Field, "实际于%s截止，期限不足：%s", ch.form.Open.Long(), refusal.Message)
}

// checkBiddingHere keeps the full period for offers on this platform if a notice is out before the case has come to it.
// An agency's first notice is exempt, since the agency takes the offers under it. Up to version 4 so are its later
// ones.
func (ch *checker) checkBiddingHere() {
	isExempt := ch.form.hasAgency() && (len(ch.Rounds) <= 1 || ch.form.Has(InvitationFromItsTask))
	reached := calendar.Later(ch.reviewDay(), ch.Days[Again.Name])
	if !ch.form.Has(InvitationFromItsTask) {
		reached = calendar.Later(reached, calendar.Later(ch.firstDayAfterIntent(), ch.Stored.Start))
	}
	isAhead := ch.Today.Before(reached)
	if isExempt || !isAhead || !ch.form.isCompetitive() || ch.form.Open.IsZero() || ch.haveOffersClosed() {
		return
	}

	plan, _ := planning.MakePlan(ch.Calendar, planning.Draft{Channel: ch.form.Channel, Start: ch.EnteredOn}, ch.Pack)
	if step, _ := plan.Step(Open); ch.form.Open.Before(step.Earliest) {
		ch.Block("purchase.early", "open",
			"网上递交自今日开始，截止日期不得早于%s。请在原媒体公告顺延截止时间；不顺延的，请在截止次日起按实际日期登记",
			step.Earliest.Long())
	}
}
