package purchase

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// A notice often appears in the designated medium days before its step is entered here, above all where an agency runs
// the tender. The step then names its real day, and the legal periods run from that day. This file has the rules for
// such days. A notice that appears only on this platform starts its period when it is entered.

const (
	codeRealDay = "purchase.real_day"
	realDayHint = "代理机构此前已发布公告的，请填写「实际办理日期」，法定期限从该日起算"
)

func (f Form) hasAgency() bool { return f.Agency != (Agency{}) }

// isRunByAgency reports whether an agency without an account here has carried out a stage. The buyer then enters the
// agency's steps in one sitting.
func isRunByAgency(form []byte, stage string) (bool, error) {
	f, err := procedure.Decode[Form](form)
	return f.hasAgency() && f.Agency.Agent == "" && IsEntrusted(stage), err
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

	if who.Stage != Signed || cmp.Or(f.SignedOn, c.Today).After(f.resultChallengeEnd(c.State, c.Calendar, c.Pack)) {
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

// isFiledAfterInvitation reports whether an agency had published the invitation before the purchase was filed, and
// that invitation is still to be entered.
func (ch *checker) isFiledAfterInvitation() bool {
	f := ch.form
	return f.hasAgency() && f.Open.IsZero() && !f.Start.IsZero() && f.Start.Before(cmp.Or(ch.FiledOn, ch.Today))
}

// doubtFilingAfterInvitation records that the approvals follow the invitation, and warns of a wait for the intention.
func (ch *checker) doubtFilingAfterInvitation() {
	ch.Doubt("purchase.start", "start", "代理机构已于%s发布采购公告，本办件属事后登记。征求意见和各项审批仍须办理",
		ch.form.Start.Long())
	if ch.form.needsIntent() {
		ch.Warn("purchase.intent", "intent_on",
			"采购意向已公开的，请填写公开日期。未填写的，系统在审查通过后公开，满 %d 日方可登记采购公告", ch.figure("intent"))
	}
}

// checkInvitationDay records a doubt if the real day of an invitation lies before the reviews, or too soon after the
// intention.
func (ch *checker) checkInvitationDay() {
	if ch.EnteredOn.IsZero() {
		ch.hintAtRealDay()
		return
	}

	f, reviews := ch.form, ReviewStages(ch.form)
	if reviewed := ch.Days[reviews[len(reviews)-1].Name]; ch.Today.Before(reviewed) {
		ch.Doubt(codeRealDay, "", "采购公告于%s发布，早于本系统记录的审查通过日期%s", ch.Today.Long(), reviewed.Long())
	}

	intended, least := cmp.Or(f.IntentOn, ch.Days[Intent]), int(ch.figure("intent"))
	if !intended.IsZero() && !f.Urgent && ch.Today.Before(intended.AddDays(least)) {
		ch.Doubt(codeRealDay, "", "采购公告于%s发布，距采购意向公开不足 %d 日（%s）",
			ch.Today.Long(), least, ch.legalArticleOfFigure("intent"))
	}
}

// checkResultDay records a doubt if the real day of a result lies before the award.
func (ch *checker) checkResultDay() {
	switch awarded := ch.Days[Decided]; {
	case ch.EnteredOn.IsZero():
		ch.hintAtRealDay()
	case ch.Today.Before(awarded):
		ch.Doubt(codeRealDay, "", "结果于%s公告，早于本系统记录的确定供应商日期%s", ch.Today.Long(), awarded.Long())
	}
}

// hintAtRealDay reminds a buyer who enters the notice of an agency without an account here that it may name its day.
func (ch *checker) hintAtRealDay() {
	if ch.form.hasAgency() && ch.form.Agency.Agent == "" {
		ch.Fine(codeRealDay, "", realDayHint)
	}
}

// lastUnsignableDay returns the last day of the period that must pass between the result and the signing. An earlier
// day that was recorded for the designated medium counts like the real day of the step.
func (ch *checker) lastUnsignableDay() calendar.Date {
	f := ch.form
	end := f.resultChallengeEnd(ch.State, ch.Calendar, ch.Pack)
	if ch.ResultPlacedOn.IsZero() || !f.isPublishedElsewhere() {
		return end
	}
	if placedEnd := f.challengeEndFrom(ch.ResultPlacedOn, ch.Calendar, ch.Pack); placedEnd.Before(end) {
		return placedEnd
	}
	return end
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
	return days
}

// earliestPlacement returns the first day on which a notice can have appeared elsewhere. That is the first day that
// its step could have named. A notice without a step of its own has the real day of the answer that has caused it.
func (s State) earliestPlacement(p Publication) calendar.Date {
	own := calendar.DateOf(p.At)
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
	if n.state.realDayOf(n.posted.What) != nil && n.form.isPublishedElsewhere() {
		n.Text("本公告已于" + n.day().Long() + "在其他媒体发布，法定期限从该日起算。")
	}
}
