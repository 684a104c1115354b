package sim

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/ops"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/notifyapi"
	"gongzhi/server/opsapi"
)

// The bounds of a silence, in working days.
const (
	// undatedDays after its opening is the last day of a task that shows neither a deadline nor an expected day.
	undatedDays = 10
	// maxExpectedDays after its opening is the last day of a task that shows a later expected day.
	maxExpectedDays = 60
	// toldWithinDays after the last day another person has heard of the task. A weekly message may take so long.
	toldWithinDays = 6
	// dailyDays after the last day every holder is reminded daily. With that day they make a week.
	dailyDays = 4
	// longestWeek is the most days between two weekly reminders: a week, and the longest holiday.
	longestWeek = 16
	// shortestMonth is the fewest days after which a superior is told again of a delay that has not changed.
	shortestMonth = 28
)

// lastDayOf returns the day by which a task should be answered.
func (c *Case) lastDayOf(t cases.TaskView) calendar.Date {
	if t.Due != nil {
		return calendar.DateOf(t.Due.Add(-time.Nanosecond))
	}
	opened := calendar.DateOf(t.OpenedAt)
	expected, err := calendar.ParseDate(t.Expected)
	if err != nil {
		return AddWorkingDays(opened, undatedDays)
	}
	latest := AddWorkingDays(opened, maxExpectedDays)
	if expected.After(latest) {
		return latest
	}
	return expected
}

// RunPeriodicWork runs what the program runs every minute: the detectors that do not ask the engine, the digests, and
// the delivery of messages.
func (w *World) RunPeriodicWork() {
	ctx := context.Background()
	sweep := ops.Sweep{
		Detectors: slices.DeleteFunc(slices.Clone(w.Program.Detectors), func(d ops.Detector) bool {
			return d.Kind().NeedsEngine()
		}),
		Duties: w.Program.Duties,
		Store:  w.Program.Store,
		Now:    func(context.Context) (time.Time, error) { return w.Now(), nil },
		Watch:  w.Now,
		Logger: slog.New(errorLog{w}),
	}
	if err := errors.Join(sweep.Run(ctx), w.Program.Remind(ctx)); err != nil {
		w.Fatalf("periodic.failed", "", "%v", err)
	}
}

// isListed reports whether 运行监控 has a row for the task.
func (s *silence) isListed() bool {
	operator := s.c.W.Operator
	var list record.Page[opsapi.IncidentView]
	operator.Get("/incidents?limit=200&case=" + s.c.Number).Into(&list)
	isTask := func(a ops.Affected) bool { return a.Task == s.task }
	return slices.ContainsFunc(list.Items, func(row opsapi.IncidentView) bool {
		if slices.ContainsFunc(row.Cases, isTask) {
			return true
		}
		var page opsapi.IncidentPage // the list shows only the first tasks of a row
		operator.Get("/incidents/" + row.ID + "?limit=200").Into(&page)
		return slices.ContainsFunc(page.Cases.Items, isTask)
	})
}

// checkListed checks that 运行监控 lists the task on every working day after its last day.
func (s *silence) checkListed() {
	if !s.isListed() {
		s.failf("unlisted", "运行监控 does not list it on %s", s.c.W.Today())
	}
}

// readMessages returns the latest messages of a person, and checks what holds for all of them.
func (w *World) readMessages(a *Actor) []notifyapi.MessageView {
	var page record.Page[notifyapi.MessageView]
	a.Get("/me/messages?limit=50").Into(&page)
	digests := map[calendar.Date]int{}
	for _, m := range page.Items {
		if m.Kind == notify.Daily {
			digests[calendar.DateOf(m.At)]++
		}
		if digests[calendar.DateOf(m.At)] > 1 {
			w.Failf("silence.digests", "", "%s gets a second daily digest on %s", a.name, calendar.DateOf(m.At))
		}
		for _, task := range remindedTasks(m) {
			w.checkOpenAt(task, a, m)
		}
	}

	w.checkReportsAreNew(a, page.Items)
	return page.Items
}

// checkReportsAreNew checks that no weekly digest repeats the one before it word for word within a month. One
// that lists an incident may, because its recipient has to resolve that himself, and so may one that only
// counts some of its delays.
func (w *World) checkReportsAreNew(to *Actor, newestFirst []notifyapi.MessageView) {
	var last notifyapi.MessageView
	for _, m := range slices.Backward(newestFirst) {
		if m.Kind != notify.Weekly {
			continue
		}
		mayRepeat := strings.Contains(m.Text, "岗位空缺或故障") || strings.Contains(m.Text, "没有列出")
		isSame := len(m.Tasks) > 0 && m.Text == last.Text && slices.Equal(m.Tasks, last.Tasks)
		if isSame && !mayRepeat && m.At.Before(last.At.AddDate(0, 0, shortestMonth-1)) {
			w.Failf("silence.repeated", "", "%s is told on %s what he was told on %s",
				to.name, calendar.DateOf(m.At), calendar.DateOf(last.At))
		}
		last = m
	}
}

// remindedTasks returns the tasks of which a message says that they are still to be done.
func remindedTasks(m notifyapi.MessageView) []string {
	switch m.Kind {
	case notify.Early, notify.Yellow, notify.Due, notify.Red, notify.Escalated, notify.Urged, notify.Delayed:
		return append([]string{m.Task}, m.Tasks...)
	}
	return m.Tasks
}

// checkOpenAt checks that a task had not closed when somebody was reminded of it.
func (w *World) checkOpenAt(task string, to *Actor, m notifyapi.MessageView) {
	for _, c := range w.Cases {
		i := slices.IndexFunc(c.Tasks, func(t cases.TaskView) bool { return t.ID == task })
		if i < 0 || c.Tasks[i].ClosedAt == nil {
			continue
		}
		t := c.Tasks[i]
		lapsed := t.ClosedFor() == procedure.DropSilent && Simultaneous(m.At, *t.ClosedAt)
		if lapsed || m.At.After(*t.ClosedAt) {
			c.Failf("silence.closed-task", "%s %s closes at %s, and %s gets %q at %s: %s",
				t.Stage, t.ID, FormatMoment(*t.ClosedAt), to.name, m.Kind, FormatMoment(m.At), m.Subject)
		}
	}
}

// remindersOf returns the messages that remind a person of the task.
func (s *silence) remindersOf(a *Actor) []notifyapi.MessageView {
	return slices.DeleteFunc(s.c.W.readMessages(a), func(m notifyapi.MessageView) bool {
		return !slices.Contains(remindedTasks(m), s.task)
	})
}

// mayWork reports whether a holder may answer the task or hand it on. One who is recused may not.
func (s *silence) mayWork(a *Actor) bool {
	var page cases.TaskDetail
	if r := a.Get("/tasks/" + s.task); r.OK() {
		r.Into(&page)
	}
	return slices.ContainsFunc(page.Actions, func(o cases.ActionView) bool {
		return (o.Allowed && (o.Action == procedure.ActAnswer || o.Action == procedure.ActDelegate)) || o.First != nil
	})
}

// checkReceipt checks that a late task which holds nothing up is not listed, and that its holders are
// reminded once at most.
func (s *silence) checkReceipt() {
	if s.isListed() && !s.c.TaskByID(s.task).Unmanned {
		s.failf("receipt-listed", "it holds nothing up, and 运行监控 lists it")
	}
	for _, a := range s.reminded {
		digests := slices.DeleteFunc(s.remindersOf(a), func(m notifyapi.MessageView) bool {
			return m.Kind != notify.Daily
		})
		if len(digests) > 1 {
			s.failf("receipt-reminded", "%s is reminded of it %d times", a.name, len(digests))
		}
	}
}

// checkReminded checks that everybody who can work on the task was reminded of it: today during the first week,
// and weekly later.
func (s *silence) checkReminded() {
	w := s.c.W
	since := w.Today()
	if since == AddWorkingDays(s.lastDay, 1) { // the red card may have come on a day off
		since = s.lastDay.AddDays(1)
		// a period in hours ends during its last day
		if due := s.c.TaskByID(s.task).Due; due != nil && !IsWorkingDay(s.lastDay) {
			since = calendar.DateOf(*due)
		}
	}

	if since.After(AddWorkingDays(s.lastDay, dailyDays)) {
		if s.daysLate < toldWithinDays { // digests run only during a silence, which has not yet seen a whole week
			return
		}
		since = since.AddDays(-longestWeek)
	}

	for _, a := range s.reminded {
		isRecent := func(m notifyapi.MessageView) bool { return !calendar.DateOf(m.At).Before(since) }
		if !slices.ContainsFunc(s.remindersOf(a), isRecent) {
			s.failf("unreminded", "%s is not reminded from %s to %s", a.name, since, w.Today())
		}
	}
}

// checkCard checks that a task without a deadline has no red card, on its page or in a message.
func (s *silence) checkCard() {
	var page cases.TaskDetail
	s.c.W.Auditor.Get("/tasks/" + s.task).Into(&page)
	if page.Task.Due != nil {
		return
	}
	red := page.Task.Card == procedure.CardRed
	for _, a := range s.reminded {
		red = red ||
			slices.ContainsFunc(s.remindersOf(a), func(m notifyapi.MessageView) bool { return m.Kind == notify.Red })
	}
	if red {
		s.failf("red-card", "it has a red card and no deadline")
	}
}

// checkAnotherTold checks that somebody who does not hold the task has a message about it, and can do
// something about it.
func (s *silence) checkAnotherTold() {
	w := s.c.W
	seen := map[string]bool{}
	for _, a := range s.holders() {
		seen[a.User] = true
	}

	var powerless []string
	for _, a := range Shuffled(w, w.Actors) {
		if seen[a.User] {
			continue
		}
		seen[a.User] = true
		if len(s.remindersOf(a)) == 0 && !s.isToldOfVacancy(a) {
			continue
		}
		if len(s.remediesOf(a)) > 0 {
			s.told = a
			return
		}
		powerless = append(powerless, a.name)
	}

	if len(powerless) > 0 {
		s.failf("powerless", "%v are told, and can neither urge nor reassign it", powerless)
		return
	}
	s.failf("untold", "nobody else has heard of it by %s", w.Today())
}

// isToldOfVacancy reports whether the task has no holder, and a person has the message of that
// incident. It names no task.
func (s *silence) isToldOfVacancy(a *Actor) bool {
	return s.c.TaskByID(s.task).Unmanned &&
		slices.ContainsFunc(s.c.W.readMessages(a), func(m notifyapi.MessageView) bool {
			return m.Kind == notify.Incident && strings.Contains(m.Text, cmp.Or(s.holder.UserName, s.holder.RoleName))
		})
}

// remediesOf returns the actions with which a person who opens the case can move the task: 催办 and 改派.
func (s *silence) remediesOf(a *Actor) []cases.ActionView {
	r := a.Get("/cases/" + s.c.Number)
	if !r.OK() {
		return nil
	}
	var page cases.CaseDetail
	r.Into(&page)
	return slices.DeleteFunc(page.Actions, func(o cases.ActionView) bool {
		return o.Task != s.task || !o.Allowed || (o.Action != procedure.ActUrge && o.Action != procedure.ActTransfer)
	})
}

// checkForgotten checks, on the working day after the task has closed, that it is not listed and that
// nobody is reminded of it.
func (s *silence) checkForgotten() {
	w := s.c.W
	if s.c.TaskByID(s.task).ClosedAt == nil { // its answer was taken back
		return
	}
	if s.isListed() {
		s.failf("still-listed", "it is closed, and 运行监控 lists it")
	}
	for _, a := range s.holders() {
		w.readMessages(a)
	}
	if slices.Contains(w.Actors, s.told) {
		w.readMessages(s.told)
	}
}

// ListedItems are the items of the district's list; there are none before its first version.
func (w *World) ListedItems() []procedure.ListItem {
	var list struct{ Items []procedure.ListItem }
	if r := w.Auditor.Get("/lists/" + DistrictCode + "/versions/current"); r.OK() {
		r.Into(&list)
	}
	return list.Items
}
