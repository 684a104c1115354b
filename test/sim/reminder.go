package sim

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/purchase"
)

// reminderAudit follows the record of a case of any procedure, and checks that each task gets exactly the reminders
// that the handbook promises, each at its time. A missing reminder is noticed at the first event after it was due.
type reminderAudit struct {
	c           *Case
	clocks      map[string]*auditedClock // the latest of each name
	tasks       []*auditedTask
	entering    bool      // a stage was entered, and its first task has not opened yet
	suspendedAt time.Time // zero: the case is not suspended
	liftedSince time.Time // the start of the suspension that is being lifted; zero: none is
	held        bool      // a correction has held the tasks, which postpones their reminders
	// fresh are the reminders of the events that were checked last.
	fresh []sentReminder
}

// auditedTask is a task as the record has shown it so far.
type auditedTask struct {
	id, title string
	stage     procedure.Stage
	seat      procedure.Holder // to whom the stage gave it
	street    string           // the street of the community whose task it is, when it opened
	holders   []procedure.Holder
	added     bool
	live      bool
	blockedAt time.Time     // since when it waits for another signer; zero: it does not
	clock     *auditedClock // nil: it has no deadline
	pending   []expectedReminder
	redAt     time.Time
	lapsed    bool // it has ended by silence
	answer    procedure.Answer
	actor     procedure.Actor // who gave the answer
	own       *ownDeadline    // nil: the deadline of the stage applies
	arrivals  []time.Time     // when it reached somebody who could act on it
	spared    time.Time       // a deadline that ended on the day on which a new holder got the task
}

// ownDeadline is the deadline of a task that reached its holder after that of its stage (超期算谁的 in
// docs/handbook/cases.md).
type ownDeadline struct {
	due     time.Time
	wasLate bool // the holder had missed it before
	blames  bool // somebody else had the task when the stage ran out
	pending []expectedReminder
}

func (t *auditedTask) holder() procedure.Holder { return t.holders[len(t.holders)-1] }

// join gives a task the reminders of a clock that have not passed.
func (t *auditedTask) join(k *auditedClock, now time.Time) {
	t.clock = k
	t.pending = nil
	for _, r := range k.schedule {
		if r.until.After(now.Add(-SameMoment)) {
			r.optional = r.optional || r.from.Before(now.Add(-SameMoment))
			t.pending = append(t.pending, r)
		}
	}
	t.releaseOwn(now)
}

// releaseOwn lets the reminders of an own deadline come that were held back while the holder could not act.
func (t *auditedTask) releaseOwn(now time.Time) {
	if t.own == nil {
		return
	}
	for i, r := range t.own.pending {
		t.own.pending[i].from = LaterTime(r.from, now)
		t.own.pending[i].until = LaterTime(r.until, now)
		t.own.pending[i].optional = r.optional || r.from.Before(now)
	}
}

// CheckReminders checks the events of a case that are new.
func (c *Case) CheckReminders(events []cases.EventView) {
	if c.reminders == nil {
		c.reminders = &reminderAudit{c: c, clocks: map[string]*auditedClock{}}
	}

	a := c.reminders
	a.fresh = nil
	for _, e := range events {
		a.checkMissing(e.At)
		a.held = a.held || holdsTasks(e)
		if a.beginsLifting(e) {
			a.liftSuspension(e.At)
		}

		switch e.Type {
		case procedure.ClockStarted, procedure.ClockPaused, procedure.ClockResumed, procedure.ClockRedated:
			a.followClock(e)
		case procedure.StageEntered:
			a.entering = true
		case procedure.CaseSuspended:
			a.suspendedAt = e.At
		case procedure.CaseContinued:
			a.liftedSince = time.Time{}
		case procedure.TaskOpened:
			a.openTask(e)
		case procedure.TaskReminded:
			a.checkReminder(e)
		case procedure.TaskAnswered, procedure.TaskClosed, procedure.TaskReopened, procedure.TaskBlocked,
			procedure.TaskUnblocked, procedure.TaskMoved, procedure.TaskRedated:
			a.followTask(e)
		}
	}
}

// What the coverage counts beside the levels of reminders.
const (
	OwnDeadlineMissed = "reminder/own-deadline"
	DeputyReminded    = "reminder/deputy"
)

// expectReminders lists the reminders as not reached. A model does so if it delays tasks on purpose.
func (cov Coverage) expectReminders() {
	for rung := range reminderMessageKinds {
		cov[reminderKey(rung)] += 0
	}
	cov[OwnDeadlineMissed] += 0
	cov[DeputyReminded] += 0
}

func reminderKey(rung procedure.Rung) string { return "reminder/" + string(rung) }

func (a *reminderAudit) task(id string) *auditedTask {
	i := slices.IndexFunc(a.tasks, func(t *auditedTask) bool { return t.id == id })
	if i < 0 {
		a.c.W.Fatalf("task.unknown", a.c.Number, "the record names the task %s before it opens", id)
	}
	return a.tasks[i]
}

// silence reports what an unanswered task of a stage leads to. In a definition that may depend on the form:
// known is false then.
func (a *reminderAudit) silence(t *auditedTask) (noted, known bool) {
	return t.stage.Silence == procedure.Noted, !a.c.Procedure.Defined
}

// assignedSeat returns the post to which a stage has given a task, also if its holders are recused.
func assignedSeat(p procedure.Opened) procedure.Holder {
	switch {
	case p.Recused != nil:
		return p.Recused.From
	case p.Seat != nil:
		return *p.Seat
	}
	return p.Holder
}

func (a *reminderAudit) openTask(e cases.EventView) {
	var p procedure.Opened
	a.c.Decode(e.Data, &p)
	t := &auditedTask{
		id:    p.Task,
		title: p.Title + " " + p.Task,
		stage: a.c.Stage(p.Stage),
		seat:  assignedSeat(p),
		added: p.Added != "",
		live:  true,
	}
	// nobody calls the vote in the street's place
	if a.c.Case.Kind == "recall" && p.Stage == "call" && t.seat.Role == procedure.StreetOffice {
		t.stage.Silence = procedure.Duty
		t.stage.EscalateTo = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
	}

	isReview := p.Title == "复核合同" || p.Title == "复核预付款" || p.Title == "等待负责人复核"
	if p.Stage == "performance" && isReview { // the street's head is asked himself
		t.stage.EscalateTo = procedure.Seat{Role: procedure.GovernmentOffice, Where: procedure.AtDistrict}
	}
	staysOpen := a.c.isOrderedReport(p.Stage) && !a.c.isDueAfterWork(p.Due)
	if staysOpen || p.Overdue != nil { // a task that arrives overdue waits for its answer
		t.stage.Silence = procedure.Duty
	}

	for _, u := range a.c.W.Communities {
		// A person who is asked by name may come from another street, and is reported to that of the case.
		if u.Code == t.seat.Unit && !t.added && t.seat.User == "" {
			t.street = u.Parent
		}
	}

	k, first := a.clocks[p.Clock], a.entering
	a.entering = false
	if k != nil && first {
		k.shared = slices.ContainsFunc(a.tasks, func(o *auditedTask) bool { return o.live && o.clock == k })
		k.stage = t.stage
		k.unreminded = p.Stage == purchase.Change.Name &&
			(a.c.Case.Kind == purchase.Kind || a.c.Case.Kind == grant.Kind)
		above := t.stage.EscalateTo
		k.hasSuperior = above.Role != "" &&
			(above.Where != procedure.AtDistrict || len(a.c.W.Holders("", above.Role)) > 0)
		k.plan(e.At)
	}

	if k != nil {
		t.join(k, e.At)
	}
	a.assign(t, p.Holder, &procedure.Redated{Due: p.Due, Overdue: p.Overdue}, e.At)
	a.tasks = append(a.tasks, t)
}

// assign gives a task to a holder. If that happens after the deadline, and he is new to the stage, he gets a
// deadline of his own.
func (a *reminderAudit) assign(t *auditedTask, to procedure.Holder, due *procedure.Redated, now time.Time) {
	k := t.clock
	// Somebody who is named may have had a task of the stage in his post.
	involved := func(o *auditedTask) bool {
		// in a new round
		keepsDeadline := k != nil &&
			o.clock != nil &&
			o.stage.Name == t.stage.Name &&
			o.clock.deadline.Due.Equal(k.deadline.Due)
		return (o.clock == k || keepsDeadline) && (to.User != "" || o.heldBy(to))
	}

	newcomer := !slices.ContainsFunc(a.tasks, involved)
	t.holders = append(t.holders, to)
	if k == nil {
		return
	}

	a.noteArrival(t, newcomer, now)

	if due != nil {
		a.redate(t, *due, now)
	}
	noted, known := a.silence(t)
	late := !k.paused() && now.After(k.deadline.Due)

	if late && newcomer && !a.held && known && !noted && (t.own == nil || t.own.wasLate) {
		a.c.Failf("deadline.own", "%s reaches %s after its deadline, and has no deadline of its own",
			t.title, to.Post())
	}
}

func (t *auditedTask) heldBy(h procedure.Holder) bool {
	return slices.ContainsFunc(t.holders, h.IsSame)
}

// redate follows the deadline that a task shows: that of its clock, or an own one.
func (a *reminderAudit) redate(t *auditedTask, p procedure.Redated, now time.Time) {
	k := t.clock
	switch {
	case (p.Due == nil) != k.paused():
		a.c.Failf("deadline.task", "%s shows the deadline %v; its clock is paused: %t", t.title, p.Due, k.paused())
	case p.Due == nil:
	case p.Overdue == nil:
		t.own = nil
		if !Simultaneous(*p.Due, k.deadline.Due) {
			a.c.Failf("deadline.task", "%s is due at %s, its clock at %s",
				t.title, FormatMoment(*p.Due), FormatMoment(k.deadline.Due))
		}
	case p.Due.After(now):
		last := calendar.DateOf(p.Due.Add(-time.Second))
		t.own = &ownDeadline{due: *p.Due, blames: p.Overdue.By != nil, pending: k.overdueReminders(*p.Due, last)}
		if now.Before(k.deadline.Due) || !a.isOwnDayRight(t, last, now) {
			a.c.Failf("deadline.own", "%s gets the deadline %s at %s", t.title, FormatMoment(*p.Due), FormatMoment(now))
		}
	default:
		own := &ownDeadline{due: *p.Due, wasLate: true}
		if t.own != nil { // the product drops a report that is still to come, unless the cause is a pause
			own.pending = t.own.pending
		}
		for i := range own.pending {
			own.pending[i].optional = true
		}
		t.own = own
	}
}

func (a *reminderAudit) followTask(e cases.EventView) {
	var p struct {
		procedure.Redated
		Holder   procedure.Holder
		Deadline *procedure.Redated
		Cause    procedure.DropCause
		Answer   procedure.Answer
	}

	a.c.Decode(e.Data, &p)
	t := a.task(p.Task)
	for i, r := range t.pending { // it may have been due before this change or after it
		t.pending[i].optional = r.optional || r.from.Before(e.At.Add(-SameMoment))
	}

	switch e.Type {
	case procedure.TaskAnswered:
		t.live = false
		t.answer, t.actor = p.Answer, e.Actor
	case procedure.TaskClosed:
		t.live = false
		t.lapsed = p.Cause == procedure.DropSilent
		if t.lapsed {
			a.fresh = append(a.fresh, sentReminder{kind: notify.Lapsed, at: e.At, to: t.holder()})
		}
		noted, known := a.silence(t)
		if p.Cause == procedure.DropSilent && ((known && !noted) || !Simultaneous(t.redAt, e.At)) {
			a.c.Failf("reminder.silence", "%s is closed as unanswered at %s", t.title, FormatMoment(e.At))
		}
	case procedure.TaskReopened:
		t.answer = procedure.NoAnswer
		a.noteArrival(t, false, e.At)
		a.reopenTask(t, e.At)
	case procedure.TaskBlocked:
		t.blockedAt = e.At
	case procedure.TaskUnblocked:
		t.blockedAt = time.Time{}
		a.noteArrival(t, false, e.At)
		t.releaseOwn(e.At)
	case procedure.TaskMoved:
		a.assign(t, p.Holder, p.Deadline, e.At)
	case procedure.TaskRedated:
		if a.keepsDelay(p.Redated, e.At) {
			t.keepDelay(*p.Due)
			return
		}
		a.redate(t, p.Redated, e.At)
		a.followLastDay(t, p.Redated, e)
		// who has had the red card of his own deadline need not get the stage's after a pause
		if t.own != nil && t.own.wasLate {
			for i := range t.pending {
				t.pending[i].optional = true
			}
		}
	}
}

// reopenTask follows an answer that is taken back. An answer that stood in a later round of its stage runs on the
// clock of that round.
func (a *reminderAudit) reopenTask(t *auditedTask, now time.Time) {
	k := t.clock
	running := slices.ContainsFunc(a.tasks, func(o *auditedTask) bool { return o.live && o.clock == k })
	for _, o := range a.tasks {
		if !running && o.live && o.stage.Name == t.stage.Name && o.clock != nil {
			k = o.clock
		}
	}
	t.live = true
	if k != nil {
		t.join(k, now)
	}
}

// liftSuspension postpones the reminders of each clock by as long as the case was suspended while it ran.
// Those of a stage that ends by itself or has a default period may keep their times instead, until an event gives it a
// new deadline.
func (a *reminderAudit) liftSuspension(now time.Time) {
	postpone := func(list []expectedReminder, k *auditedClock) (postponed []expectedReminder) {
		delay := now.Sub(LaterTime(a.suspendedAt, k.deadline.Anchor))
		mayKeepTime := k.stage.Silence == procedure.Noted || a.c.Procedure.Defined || k.isDefault
		for _, r := range list {
			if r.until.Before(a.suspendedAt) {
				continue
			}
			r.optional = r.optional || r.from.Before(a.suspendedAt)
			r.until = r.until.Add(delay)
			if !mayKeepTime {
				r.from = r.from.Add(delay)
			}
			postponed = append(postponed, r)
		}
		return postponed
	}

	for _, k := range a.clocks {
		k.schedule = postpone(k.schedule, k)
	}

	for _, t := range a.tasks {
		if t.clock != nil {
			t.pending = postpone(t.pending, t.clock)
			t.releaseOwn(now)
			t.spareAfterSuspension(a.suspendedAt, now)
		}
	}

	a.liftedSince, a.suspendedAt = a.suspendedAt, time.Time{}
}

// beginsLifting reports whether e is the first event of the end of a suspension. The new deadlines come first.
func (a *reminderAudit) beginsLifting(e cases.EventView) bool {
	if a.suspendedAt.IsZero() {
		return false
	}

	switch e.Type {
	case procedure.ClockRedated:
		var p procedure.Clocked
		a.c.Decode(e.Data, &p)
		return p.Ground == procedure.GroundSuspension
	case procedure.TaskRedated:
		var p procedure.Redated
		a.c.Decode(e.Data, &p)
		return (p.Overdue != nil && p.Overdue.Suspended) || a.keepsDelay(p, e.At)
	}
	return e.Type == procedure.CaseContinued
}

// keepsDelay reports whether p moves a deadline that had passed before a suspension, and leaves it in the past.
func (a *reminderAudit) keepsDelay(p procedure.Redated, now time.Time) bool {
	due := a.task(p.Task).clock.deadline.Due
	wasLate := !due.After(LaterTime(a.suspendedAt, a.liftedSince))
	return wasLate && p.Overdue == nil && p.Due != nil && p.Due.After(due) && !p.Due.After(now)
}

// isOrderedReport reports whether a stage asks for a report that the joint meeting has chosen.
func (c *Case) isOrderedReport(stage string) bool {
	if c.Case.Kind != "admission" || stage != "progress" {
		return false
	}
	reports, _ := c.Form()["reports"].(string)
	return reports != ""
}

// isDueAfterWork reports whether a deadline is after the last day of admitted work. A report with such a deadline ends
// by itself, so that the case can close.
func (c *Case) isDueAfterWork(due *time.Time) bool {
	end, _ := c.Form()["end"].(string)
	return end != "" && due != nil && calendar.DateOf(due.Add(-time.Second)).String() > end
}
