package purchase

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/procedure/purchase/planning"
)

// A notice often appears in the designated medium days before its step is entered here, above all where an agency runs
// the tender. The step then names its real day, and the legal periods run from that day. This file has the rules for
// such days. A notice that appears only on this platform starts its period when it is entered.

const (
	codeRealDay = "purchase.real_day"
	realDayHint = "代理机构此前已发布公告的，请填写「实际办理日期」，法定期限从该日起算"
)

func (f Form) hasAgency() bool { return f.Agency != (Agency{}) }

// isRunByAgency reports whether an agency without an account here has carried out a stage, or the stage is an approval
// of a purchase that began on paper. The buyer then enters those steps in one sitting.
func isRunByAgency(form []byte, stage string) (bool, error) {
	f, err := procedure.Decode[Form](form)
	isApproval := slices.Contains([]string{Need.Name, Funding.Name, Counsel.Name, Review.Name}, stage)
	byAgency := f.hasAgency() && f.Agency.Agent == "" && IsEntrusted(stage)
	return byAgency || (isApproval && f.beganOnPaper()), err
}

// isPublishedElsewhere reports whether the purchase's notices also appear outside this platform.
func (f Form) isPublishedElsewhere() bool { return UnderProcurementLaw(f.Channel) || f.hasAgency() }

// loadRealDays sets c.EnteredOn, c.FiledOn and c.ResultPlacedOn.
func (i intake) loadRealDays(ctx context.Context, f Form, who procedure.Filer, c *Context) error {
	if !who.Typed.IsZero() {
		c.EnteredOn = calendar.DateOf(who.Typed)
	}
	if !who.Filed.IsZero() {
		c.FiledOn = calendar.DateOf(who.Filed)
	}

	if who.Stage != Signed || !cmp.Or(f.SignedOn, c.Today).Before(c.Days[Result]) {
		return nil
	}
	placed, err := i.PlacedDays(ctx, who.Case)
	c.ResultPlacedOn = placed[c.Result().Notice]
	return err
}

// publicationDay returns the day from which the notice of the answer that is being checked starts its period.
func (ch *checker) publicationDay() calendar.Date {
	if ch.form.isPublishedElsewhere() {
		return ch.Today
	}
	return cmp.Or(ch.EnteredOn, ch.Today)
}

// entryDay returns the day on which the form is typed.
func (ch *checker) entryDay() calendar.Date { return cmp.Or(ch.EnteredOn, ch.Today) }

// isAlreadyOut reports whether the invitation precedes the filing, or the decision on a new round that who enters for a
// day.
func (f Form) isAlreadyOut(who procedure.Filer, day calendar.Date) bool {
	if who.Stage != Again.Name && !who.Filed.IsZero() {
		day = calendar.DateOf(who.Filed)
	}
	isOwn := f.Origin == nil || who.Stage == Again.Name
	return isOwn && !f.Start.IsZero() && f.Start.Before(day)
}

// isFiledAfterInvitation reports whether the invitation was published before the purchase was filed or its new round
// was decided, and is still to be entered.
func (ch *checker) isFiledAfterInvitation() bool {
	f := ch.form
	switch {
	case f.Start.IsZero():
		return false
	case ch.stage == Again.Name:
		return f.Start.Before(ch.Today) && f.Start != ch.Stored.Start && !ch.precedesLastRound()
	case f.Origin != nil && !f.hasAgency():
		return false
	}
	return (f.Open.IsZero() || f.isFinished()) && f.Start.Before(cmp.Or(ch.FiledOn, ch.Today))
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
	f, first := ch.form, ch.firstDayAfterIntent()
	switch isAlreadyOut := f.Origin == nil && f.Start.Before(ch.FiledOn); {
	case !ch.Today.Before(first):
	case isAlreadyOut: // the case has not waited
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
// An agency's first notice is exempt, since the agency takes the offers under it.
func (ch *checker) checkBiddingHere() {
	isAgencysFirst := ch.form.hasAgency() && len(ch.Rounds) <= 1
	reached := calendar.Later(ch.reviewDay(), ch.Days[Again.Name])
	if !ch.form.Has(InvitationFromItsTask) {
		reached = calendar.Later(reached, calendar.Later(ch.firstDayAfterIntent(), ch.Stored.Start))
	}
	isAhead := ch.Today.Before(reached)
	if isAgencysFirst || !isAhead || !ch.form.isCompetitive() || ch.form.Open.IsZero() || ch.haveOffersClosed() {
		return
	}

	plan, _ := planning.MakePlan(ch.Calendar, planning.Draft{Channel: ch.form.Channel, Start: ch.EnteredOn}, ch.Pack)
	if step, _ := plan.Step(Open); ch.form.Open.Before(step.Earliest) {
		ch.Block("purchase.early", "open",
			"网上递交自今日开始，截止日期不得早于%s。请在原媒体公告顺延截止时间；不顺延的，请在截止次日起按实际日期登记",
			step.Earliest.Long())
	}
}

// checkResultDay lists a result whose real day lies before the award.
func (ch *checker) checkResultDay() {
	day := cmp.Or(ch.reportedResultDay(), ch.Today)
	switch awarded := ch.Days[Decided]; {
	case day.Before(awarded):
		ch.Irregular(codeRealDay, "", "结果于%s公告，早于本系统记录的确定供应商日期%s", day.Long(), awarded.Long())
	case ch.EnteredOn.IsZero():
		ch.hintAtRealDay()
	}
}

// hintAtRealDay reminds a buyer who enters the notice of an agency without an account here that it may name its day.
func (ch *checker) hintAtRealDay() {
	if ch.form.hasAgency() && ch.form.Agency.Agent == "" {
		ch.Fine(codeRealDay, "", realDayHint)
	}
}

// stagePublishing returns the name of the stage whose answer may give the real day of a notice, or "" if there is none.
func stagePublishing(what string) string {
	if awardedPlace(what) > 0 {
		what = NoticeResult
	}
	return map[string]string{
		NoticeStart:    Invitation.Name,
		NoticeChange:   Change.Name,
		NoticeResult:   Notice.Name,
		NoticeContract: Contract.Name,
	}[what]
}

// realDayOf returns the earlier day that was named for a notice which is being published, or nil.
func (s State) realDayOf(what string) *procedure.Happened {
	if s.isReported(what, s.Last.Index+1) {
		return s.reportedDayOf(what)
	}
	answer, _ := s.LastAnswer(stagePublishing(what))
	return answer.Happened
}

// realDays returns a copy of the days on which stages ended, with the earlier day of each answer that has named one.
func (s State) realDays(ended map[string]calendar.Date) map[string]calendar.Date {
	days := map[string]calendar.Date{}
	for stage, day := range ended {
		days[stage] = day
		answer, _ := s.LastAnswer(stage)
		if answer.Happened != nil && calendar.DateOf(answer.Typed) == day {
			days[stage] = answer.Happened.Day
		}
	}
	for _, exit := range s.Exits { // a step of an agency's report has no answer
		reported := s.reportedDayOfExit(exit.Stage, exit.Moment)
		if !reported.IsZero() && s.Days[exit.Stage] == reported && ended[exit.Stage] == calendar.DateOf(exit.Typed) {
			days[exit.Stage] = reported
		}
	}
	return days
}

// earliestPlacement returns the first day on which a notice can have appeared elsewhere. That is the first day that
// its step could have named. A notice without a step of its own has the real day of the answer that has caused it.
func (s State) earliestPlacement(p Publication) calendar.Date {
	own := calendar.DateOf(p.At)
	if s.isReported(p.What, p.Index) {
		return own
	}

	stage := stagePublishing(p.What)
	for _, answer := range slices.Backward(s.Answers) {
		isCause := answer.Index < p.Index && calendar.DateOf(answer.Typed) == calendar.DateOf(p.Typed)
		if !isCause || (stage != "" && answer.Stage != stage) {
			continue
		}

		isAnswered := func(t procedure.OpenedTask) bool { return t.Stage == stage && t.Task == answer.Task }
		at := slices.IndexFunc(s.Tasks, isAnswered)
		if stage == "" || at < 0 {
			return calendar.DateOf(answer.At)
		}
		if first := cmp.Or(s.Tasks[at].Reached, calendar.DateOf(s.Tasks[at].At)); first.Before(own) {
			return first
		}
		break
	}
	return own
}

// day returns the real day of the notice that is being written.
func (n *notice) day() calendar.Date {
	if earlier := n.state.realDayOf(n.posted.What); earlier != nil {
		return earlier.Day
	}
	return calendar.DateOf(n.posted.From)
}

// writeRealDay tells the readers of a notice that was entered late from which day its periods run.
func (n *notice) writeRealDay() {
	switch {
	case n.state.isReported(n.posted.What, n.state.Last.Index+1):
		n.Text("本页是采购人按代理机构的报告登记的摘要，内容以原公告为准。原公告已于" + n.day().Long() +
			"发布，法定期限从该日起算。")
	case n.state.realDayOf(n.posted.What) != nil && n.form.isPublishedElsewhere():
		n.Text("本公告已于" + n.day().Long() + "在其他媒体发布，法定期限从该日起算。")
	}
}
