package sim

import (
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Once a deadline has passed unanswered, the pages and reports say so, whatever follows. The checks compare what the
// API has shown before some events with what it shows after them, and do not ask which action has caused those.

// latenessAudit is what the API has shown of a case's periods and payments before the new events.
type latenessAudit struct {
	periods       []cases.DeadlineView
	payDays       map[nextPayment]shownDay
	postponements int // the reviews of later days of payment, and the holds
}

// shownDay is the day of a payment, and the day since which the book has shown it.
type shownDay struct {
	day, since calendar.Date
	lines      int // the lines of the book at that time
}

// nextPayment identifies the next payment for a milestone.
type nextPayment struct {
	milestone string
	paid      int64
}

// checkLateness checks the new events. isConfirmed says that they include a change which the superior has confirmed.
func (a *effectsAudit) checkLateness(events []cases.EventView, isConfirmed bool) {
	if !isConfirmed && !slices.ContainsFunc(events, a.mayMoveDeadlines) {
		for _, was := range a.before {
			a.checkTaskStaysLate(was, events[0].At)
		}
		for _, was := range a.periods {
			a.checkPeriodStaysLate(was, events[0].At)
		}
	}
	if isConfirmed {
		a.payDays = nil
	}
	a.periods = a.Deadlines
	a.checkPayDays()
}

// mayMoveDeadlines reports whether e is an operator's extension, a new calendar or the street's
// move of an election day.
func (a *effectsAudit) mayMoveDeadlines(e cases.EventView) bool {
	if e.Type == procedure.TaskAnswered {
		var p procedure.Answered
		a.Decode(e.Data, &p)
		return p.Stage == election.MoveDay.Name || p.Stage == election.NewDay.Name
	}
	isEntitled := e.Actor.Role == procedure.Operator || e.Actor.Role == procedure.Admin ||
		e.Actor == procedure.SystemSchedule
	return e.Type == procedure.ClockRedated && isEntitled
}

// checkTaskStaysLate holds that a task which was late at a moment still says so, and that its case, the list
// and the report do.
func (a *effectsAudit) checkTaskStaysLate(was cases.TaskView, at time.Time) {
	now := a.TaskByID(was.ID)
	isOverdue := was.State == record.TaskOpen && !was.Unmanned && was.Due != nil && !at.Before(*was.Due)
	if (!isOverdue && was.Missed == nil) || a.isNobodysDelay(was, now) {
		return
	}

	keepsDeadline := was.Due != nil && now.Due != nil && !now.Due.After(*was.Due)
	if now.ClosedAt == nil && keepsDeadline && was.Missed == nil {
		return
	}
	if now.Missed == nil || !a.Case.Case.WasLate {
		a.Failf("time.forgotten", "%s (%s) was late, and it or its case does not say so", was.Title, was.ID)
	}

	if isOverdue && !keepsDeadline && now.Overdue == nil {
		a.checkListed(was.Title)
	}
	if was.ClosedAt == nil && now.ClosedAt != nil && (now.Late || (isOverdue && keepsDeadline)) {
		a.checkReported(now)
	}
}

// isNobodysDelay reports whether the task is no step that was owed, or its end is recorded as a silence or by a
// colleague's answer.
func (a *effectsAudit) isNobodysDelay(was, now cases.TaskView) bool {
	isColleagues := func(t cases.TaskView) bool {
		return t.Stage == now.Stage && t.Round == now.Round && t.ID != now.ID && t.State == record.TaskDone
	}
	switch {
	case was.Stage == procedure.ConfirmationStage, now.DropCause == procedure.DropSilent:
		return true
	case was.Missed == nil && a.hasLostOnlyDefaultDay(was):
		return true
	case now.DropCause == procedure.DropMoot: // the matter has ended before the holder had a red card for a day
		return !slices.ContainsFunc(EventsOf[procedure.Reminded](a.Case, procedure.TaskReminded),
			func(e Payload[procedure.Reminded]) bool {
				return e.Value.Task == was.ID && e.Value.Rung == procedure.RungRed &&
					e.At.AddDate(0, 0, 1).Before(*now.ClosedAt)
			})
	case now.State == record.TaskClosed:
		return now.Sign == procedure.Any && slices.ContainsFunc(a.Tasks, isColleagues)
	}
	// A step that ends by silence is open past its deadline only for as long as its case was held.
	return now.State == record.TaskDone && was.Missed == nil && a.Stage(was.Stage).Silence != procedure.Duty
}

// hasLostOnlyDefaultDay reports whether the task arrived on the last day of a period that does not count against the
// case, and has got its holder's own deadline at the end of that day.
func (a *effectsAudit) hasLostOnlyDefaultDay(was cases.TaskView) bool {
	return slices.ContainsFunc(EventsOf[procedure.Redated](a.Case, procedure.TaskRedated),
		func(e Payload[procedure.Redated]) bool {
			o := e.Value.Overdue
			endsLastDay := e.Value.Task == was.ID && e.Actor == procedure.SystemClock && o != nil
			return endsLastDay && !o.Counts && o.HandedOnBy == nil && e.Value.Due.After(*was.Due)
		})
}

// checkPeriodStaysLate holds that a period of the whole case which had passed at a moment still says so.
func (a *effectsAudit) checkPeriodStaysLate(was cases.DeadlineView, at time.Time) {
	due := was.Deadline.Deadline.Due
	hasPassed := was.State == "running" && !due.IsZero() && !at.Before(due)
	isWaitedOut := was.Clock == voting.VotingClock ||
		slices.ContainsFunc(a.Waits, func(w cases.WaitView) bool { return w.What == was.Clock })
	if (!hasPassed && was.Missed == nil) || isWaitedOut || strings.Contains(was.Clock, "#") {
		return
	}

	now := slicex.First(a.Deadlines, func(d cases.DeadlineView) bool { return d.Clock == was.Clock })
	isMoved := hasPassed && (now.State == "paused" || now.Deadline.Deadline.Due.After(due))
	if (isMoved || was.Missed != nil) && (now.Missed == nil || !a.Case.Case.WasLate) {
		a.Failf("time.forgotten", "%s had passed, and it or its case does not say so", was.Title)
	}
	if isMoved && now.Deadline.Deadline.Anchor.Before(at) {
		a.checkListed(was.Title)
	}
}

// checkListed holds that the auditor finds the case among those with a deadline that was changed after it had passed.
func (a *effectsAudit) checkListed(title string) {
	var page struct{ Items []struct{ Number string } }
	a.W.Auditor.Get("/cases?altered=deadline_moved&text=" + a.Number).Into(&page)
	if !slices.Contains(page.Items, struct{ Number string }{a.Number}) {
		a.Failf("time.unlisted",
			"the passed deadline of %s was moved or lifted, and the auditor's filter lacks the case", title)
	}
}

// checkReported holds that the performance report has a late task for the day on which the late task t has ended.
func (a *effectsAudit) checkReported(t cases.TaskView) {
	from, to := calendar.DateOf(*t.ClosedAt), calendar.DateOf(*t.ClosedAt)
	if !t.HappenedOn.IsZero() {
		from = t.HappenedOn
	}
	var report struct {
		Kinds []struct{ Figures struct{ Late int } }
	}
	a.W.Auditor.Get("/reports/performance?kind=" + string(t.Kind) + "&from=" + from.String() + "&to=" + to.String()).
		Into(&report)
	if len(report.Kinds) == 0 || report.Kinds[0].Figures.Late == 0 {
		a.Failf("time.unreported", "%s (%s) has ended late, and the report counts no late task", t.Title, t.ID)
	}
}

// countHolds returns how often a challenge or a complaint has held the case, and whether one does now.
func (a *effectsAudit) countHolds() (n int, isHeld bool) {
	closed := EventsOf[procedure.Waiting](a.Case, procedure.WaitClosed)
	for _, opened := range EventsOf[procedure.Waiting](a.Case, procedure.WaitOpened) {
		if opened.Value.What == procedure.WaitRemedy {
			endsIt := func(w Payload[procedure.Waiting]) bool { return w.Value.Wait == opened.Value.Wait }
			isHeld = isHeld || !slices.ContainsFunc(closed, endsIt)
			n++
		}
	}
	return n, isHeld
}

// checkPayDays holds that a payment whose day has passed gets no later one in the contract's book without a review or
// a new hold.
func (a *effectsAudit) checkPayDays() {
	if a.Contract == nil || a.Contract.ID == "" {
		return
	}

	type line struct {
		What string
		At   time.Time
	}

	var book struct {
		Settles bool
		Lines   []line
		Stages  []struct {
			Name  string
			Paid  int64
			PayBy calendar.Date `json:"pay_by"`
		}
	}

	holds, isHeld := a.countHolds()
	if isHeld { // it moves these days daily
		return
	}

	a.W.Auditor.Get("/contracts/" + a.Contract.ID).Into(&book)
	// The review of an early acceptance also decides on the later day that it gives.
	reviews := slicex.Count(book.Lines, func(l line) bool { return l.What == "复核付款期限" || l.What == "复核合同" })
	if reviews+holds != a.postponements || a.payDays == nil {
		a.postponements, a.payDays = reviews+holds, map[nextPayment]shownDay{}
	}

	for i, s := range book.Stages {
		next := nextPayment{s.Name, s.Paid}
		was, isKnown := a.payDays[next]
		// The book is read only at the case's events, so a reversal on the same day may be seen much later.
		isReversedAtOnce := slices.ContainsFunc(book.Lines[:max(len(book.Lines)-was.lines, 0)], func(l line) bool {
			return l.What == "冲销" && calendar.DateOf(l.At) == was.since
		})
		switch {
		case s.PayBy == was.day:
		case was.since == a.W.Today(), isReversedAtOnce: // a slip may be put right on the same day
			delete(a.payDays, next)
		case s.PayBy.IsZero() || (book.Settles && i == len(book.Stages)-1):
			// a grant's last instalment gets its day from the settlement
		case isKnown && was.day.Before(calendar.DateOf(book.Lines[0].At)) && s.PayBy.After(was.day):
			a.Failf("time.payment", "%s was to be paid by %s, and now by %s", s.Name, was.day, s.PayBy)
		default:
			a.payDays[next] = shownDay{s.PayBy, a.W.Today(), len(book.Lines)}
		}
	}
}
