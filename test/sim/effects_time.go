package sim

import (
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

// pastDays are the fields, of any procedure, that hold the day of something that has happened.
var pastDays = []string{
	"accepted_on", "activist_on", "admitted_on", "applied_on", "demanded", "died_on", "found_dead_on", "gone_on",
	"held", "intent_on", "nominated_on", "paid_on", "posted", "prolonged_on", "ratified_on", "received", "regular_on",
	"runoff_held", "signed", "signed_on", "survey", "talked_on", "terminated_on",
}

// stagesOutside are the meetings and openings, which take the day on which they were held.
var stagesOutside = []string{
	"small-purchase/meeting", "small-purchase/overrun_meeting", "admission/decision", "purchase/open",
}

// checkCorrectedDays holds that nothing has happened later than the entry that recorded it.
func (a *effectsAudit) checkCorrectedDays(made *change) {
	for _, field := range made.fields {
		text, _ := a.form[field].(string)
		day, err := calendar.ParseDate(text)
		entered, isEntered := a.recorded[field]
		if err == nil && isEntered && slices.Contains(pastDays, field) && day.After(calendar.DateOf(entered)) {
			a.Failf("time.future", "%s was recorded on %s, and is corrected to %s",
				field, calendar.DateOf(entered), day)
		}
	}
}

// checkDeadlines holds that what was late before a change stays late unless the superior has confirmed, and that no
// hearing has become shorter.
func (a *effectsAudit) checkDeadlines(made *change) {
	for _, was := range a.before {
		if was.Due == nil || was.Stage == procedure.ConfirmationStage || a.Stage(was.Stage).Optional || was.Optional {
			continue
		}
		now := a.successorOf(was)
		isOpen := now.State == record.TaskOpen && now.Due != nil
		// Whoever fills a vacant post gets a deadline of his own.
		wasLate := was.Late || (was.State == record.TaskOpen && !was.Unmanned && !made.proposal.At.Before(*was.Due))
		isTimely := (isOpen && now.Due.After(*was.Due)) || (now.State == record.TaskDone && !now.Late)
		staysLate := a.TaskByID(was.ID).Missed != nil // the work that remains may get a new period
		if wasLate && isTimely && !staysLate && !now.Backfilled && !a.hasSuperiorConfirmed(made) {
			a.Failf("time.late", "%s was due at %s, and %s has moved that without the superior",
				was.Title, FormatMoment(*was.Due), made.proposal.Actor.Title())
		}
		if was.State == record.TaskOpen && was.Sign == procedure.Collect && isOpen && now.Due.Before(*was.Due) {
			a.Failf("time.shortened", "%s ended at %s, and now at %s",
				was.Title, FormatMoment(*was.Due), FormatMoment(*now.Due))
		}
	}
}

// successorOf returns a task as it is now or, if it has just closed unanswered, the task that asks its post again.
func (a *effectsAudit) successorOf(was cases.TaskView) cases.TaskView {
	now := a.TaskByID(was.ID)
	if was.State != record.TaskOpen || now.State == record.TaskOpen || now.State == record.TaskDone {
		return now
	}
	for _, t := range a.OpenTasks() {
		if t.Stage == was.Stage && t.Set == was.Set && isSamePost(t.Holder, was.Holder) {
			return t
		}
	}
	return now
}

// checkDaysDue holds that a confirmation is due no later than the tasks that it holds, and that no deadline which the
// platform has set falls on a day off.
func (a *effectsAudit) checkDaysDue() {
	open := a.OpenTasks()
	for _, t := range open {
		if t.Due == nil || t.Stage == procedure.ConfirmationStage || a.Stage(t.Stage).Optional || t.Optional {
			continue
		}

		last := calendar.DateOf(t.Due.Add(-1))
		isInDays := t.Due.Equal(calendar.DateOf(*t.Due).Start())
		isOwn := a.Stage(t.Stage).Basis.Tag == rules.Default && t.Basis.Tag == "" && t.Overdue == nil &&
			!a.Procedure.Defined

		// A resignation counts as accepted on its day, and that of another ballot is the last on which it may be held.
		decidesResult := a.Case.Case.Kind == departure.Kind || t.Stage == election.Arrange.Name
		// Polls are held on days off, and these tasks hold them up.
		decidesResult = decidesResult || t.Stage == election.Renomination.Name || t.Stage == election.PollRuling.Name

		// A step of an election is due at once if its day in the plan has passed.
		decidesResult = decidesResult || (a.Procedure.Board == procedure.Elections && last == a.findDayDated(t))
		// A recall that is called later cannot be held in time with due notice.
		decidesResult = decidesResult || (a.Case.Case.Kind == "recall" && t.Stage == "call")

		// The reports of a decision that an earlier release has stored without a choice end with their periods.
		isFormer := a.Case.Case.Kind == "admission" && t.Stage == "progress" && !a.isOrderedReport(t.Stage)
		if isOwn && !decidesResult && !isFormer && isInDays && holidaysKnown(last) && !IsWorkingDay(last) {
			a.Failf("time.day-off", "%s/%s is due on %s, which is a day off", a.Case.Case.Kind, t.Stage, last)
		}

		// the confirmation for a late stage is due at once
		if p := a.Case.Case.Correction; p == nil || !p.Holds || t.Overdue != nil {
			continue
		}

		for _, confirmation := range open {
			isAhead := confirmation.Stage == procedure.ConfirmationStage && t.Due.After(confirmation.OpenedAt) &&
				confirmation.Overdue == nil
			opensLater := t.OpenedAt.After(confirmation.OpenedAt) // a limit in docs/corrections.md
			if isAhead && !opensLater && !a.holdsSinceReview(confirmation) && a.lastDayOf(confirmation).After(last) {
				a.Failf("time.confirmation", "it is expected by %s, and holds %s, which is due on %s",
					a.lastDayOf(confirmation), t.Title, last)
			}
		}
	}
}

// findDayDated returns the day on which a task has got its deadline.
func (a *effectsAudit) findDayDated(t cases.TaskView) calendar.Date {
	at := t.OpenedAt
	for _, e := range EventsOf[procedure.Redated](a.Case, procedure.TaskRedated) {
		if e.Value.Task == t.ID {
			at = e.At
		}
	}
	return calendar.DateOf(at)
}

// checkTakesDay holds that a meeting or an opening that is entered on a later day is offered an earlier one.
func (c *Case) checkTakesDay(t *Turn, offer cases.ActionView) {
	isOutside := slices.Contains(stagesOutside, string(c.Case.Kind)+"/"+t.Task.Stage) && t.Task.Added == "" &&
		t.Task.Owner == nil
	leadsOn := t.Answer == procedure.Agree || t.Answer == procedure.Submit
	if isOutside && leadsOn && offer.Allowed && calendar.DateOf(t.Task.OpenedAt).Before(c.W.Today()) &&
		offer.Needs.EarliestDay.IsZero() {
		c.effects.Failf("time.no-day", "%s/%s takes no earlier day", c.Case.Kind, t.Task.Stage)
	}
}

// holdsSinceReview reports whether another confirmer has ordered a new review since the confirmation was opened. That
// is a limit in docs/corrections.md.
func (a *effectsAudit) holdsSinceReview(confirmation cases.TaskView) bool {
	return slices.ContainsFunc(a.Tasks, func(t cases.TaskView) bool {
		return t.Stage == procedure.ConfirmationStage && t.Answer == procedure.Reconsider &&
			!t.ClosedAt.Before(confirmation.OpenedAt)
	})
}
