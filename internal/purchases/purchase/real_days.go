package purchase

import (
	"cmp"
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
)

// A notice often appears in the designated medium days before its step is entered here, above all where an agency runs
// the tender. The step then names its real day, and the legal periods run from that day. This file has the rules for
// such days. A notice that appears only on this platform starts its period when it is entered.

const (
	codeRealDay = "purchase.real_day"
	realDayHint = "代理机构此前已发布公告的，请填写「实际办理日期」，法定期限从该日起算"
)

func (f Form) hasAgency() bool { return f.Agency != (Agency{}) }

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

// TrueDay implements purchases.Hooks.TrueDay for a tender that an agency has finished. The signing has its day in its
// form.
func (i intake) TrueDay(ctx context.Context, number, stage string) (isPast bool, known calendar.Date, err error) {
	f, err := purchases.ReadForm[Form](ctx, i, number, Kind)
	if err != nil || f == nil || !f.hasAgency() {
		return false, known, err
	}

	switch stage {
	case Need.Name, Funding.Name, Counsel.Name, Review.Name:
		return f.isFinished(), known, nil
	case Notice.Name:
		known = f.ResultOn
	case Award.Name, Losers.Name, Contract.Name, Winner.Name:
	default:
		return false, known, nil
	}

	s, err := procedure.ReadState(ctx, i, number, Fold)
	return err == nil && f.isAnnouncedByAgency(s, s.Candidate, s.Last.Index+1), known, err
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
