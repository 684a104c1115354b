package sim

import (
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/notifyapi"
)

// sentReminder is a recorded reminder, or the lapse of a task, with the post or person that must hear of it.
type sentReminder struct {
	task string // empty for a lapse
	kind notify.Kind
	at   time.Time
	to   procedure.Holder
	due  time.Time // zero: the task has no deadline
	// shownDue is the deadline that the message names: the holder's own if he has one, or else due.
	shownDue time.Time
}

func (a *reminderAudit) noteSent(t *auditedTask, p procedure.Reminded, e procedure.Event) {
	recipients := []procedure.Holder{t.holder()}
	if p.To != nil {
		recipients = p.Told(e)
	}
	if p.To != nil && p.Late == nil && slices.ContainsFunc(recipients, t.holder().IsSame) {
		return // nobody gets a report about himself
	}

	sent := sentReminder{task: t.id, kind: reminderMessageKinds[p.Rung], at: e.At}
	if t.clock != nil {
		sent.due = t.clock.deadline.Due
	}

	sent.shownDue = sent.due
	if t.own != nil {
		sent.shownDue = t.own.due
	}
	for _, sent.to = range recipients {
		a.fresh = append(a.fresh, sent)
	}
}

// reminderMessageKinds are the kinds under which people see the reminders.
var reminderMessageKinds = map[procedure.Rung]notify.Kind{
	procedure.RungEarly:    notify.Early,
	procedure.RungYellow:   notify.Yellow,
	procedure.RungDue:      notify.Due,
	procedure.RungRed:      notify.Red,
	procedure.RungEscalate: notify.Escalated,
}

// datedDelegation is a delegation whose days are known.
type datedDelegation struct {
	Delegation
	last calendar.Date
}

// datedDelegationsKey is where the world keeps them.
const datedDelegationsKey = "reminder.delegations"

// messageAudit checks who finds the reminders of a case among his messages: the people who hold the post on
// that day, their deputies, and nobody else. Delivery does not depend on the procedure and costs time, so only
// some models use it.
type messageAudit struct {
	c        *Case
	required map[string]bool      // by reminderMessageKey; false: the message is allowed
	warnings map[string]warnedOf  // by reminderMessageKey
	warnedAt map[string]time.Time // the last warning, by task
}

// warnedOf is a person with the deadline of a task. He gets one message ahead of it: the early reminder, or else the
// yellow card. A request at short notice may replace both.
type warnedOf struct {
	user, task string
	due        int64
}

// isShortNotice reports whether d has handed the person the task at most seven working days before its last day.
func (of warnedOf) isShortNotice(d notifyapi.DeliveryView) bool {
	isRequest := d.Kind == notify.Opened || d.Kind == notify.Moved || d.Kind == notify.Reopened
	if !isRequest || d.User != of.user || d.Task != of.task {
		return false
	}
	return of.due <= AddWorkingDays(calendar.DateOf(d.At), 7).End().Unix()
}

func newMessageAudit(c *Case) *messageAudit {
	return &messageAudit{
		c:        c,
		required: map[string]bool{},
		warnings: map[string]warnedOf{},
		warnedAt: map[string]time.Time{},
	}
}

func reminderMessageKey(kind notify.Kind, task string, at time.Time, user string) string {
	if kind == notify.Escalated { // one message reports all holders of a stage
		task = ""
	}
	return fmt.Sprintf("%q about %s at %s for %s", kind, task, FormatMoment(at), user)
}

// check delivers the reminders that are new, as the program does every few seconds, and compares the messages when
// the case has ended.
func (m *messageAudit) check() {
	if len(m.c.reminders.fresh) > 0 || !m.c.Open() {
		m.c.W.deliverMessages()
	}
	for _, r := range m.c.reminders.fresh {
		m.expect(r)
	}
	if !m.c.Open() {
		m.compare()
	}
}

func (m *messageAudit) expect(r sentReminder) {
	w := m.c.W
	// A warning that is delivered after its day, or after the deadline, may be untrue by then.
	overdue := r.kind == notify.Red || r.kind == notify.Escalated || r.kind == notify.Lapsed

	must := overdue || (calendar.DateOf(r.at) == w.Today() && w.Now().Before(r.due))
	must = must && !m.hasTwin(r)
	if r.task != "" { // nothing is sent once a task has closed, and a task that lapses closes with its red card
		t := m.c.reminders.task(r.task)
		if t.lapsed && r.kind == notify.Red {
			return
		}
		must = must && t.live
	}

	add := func(user string, must bool) {
		key := reminderMessageKey(r.kind, r.task, r.at, user)
		isRecused := r.task != "" &&
			user == m.c.Case.Initiator &&
			m.c.Driver.Judges != nil &&
			m.c.Driver.Judges(m.c.reminders.task(r.task).stage.Name)
		m.required[key] = m.required[key] || (must && !isRecused)
		if r.kind == notify.Early || r.kind == notify.Yellow {
			m.warnings[key] = warnedOf{user, r.task, r.shownDue.Unix()}
		}
	}

	dated, _ := w.Memory[datedDelegationsKey].([]datedDelegation)
	for _, a := range w.Actors {
		holds := r.to.User == "" && a.Unit == w.Successor(r.to.Unit) && a.Role == r.to.Role
		if !holds && a.User != r.to.User {
			continue
		}
		add(a.User, must)
		for _, d := range w.Deputies {
			if d.Of.User == a.User {
				add(d.Deputy.User, false)
			}
		}
		for _, d := range dated {
			if d.Of.User == a.User && !w.Today().After(d.last) {
				add(d.Deputy.User, must)
				w.Coverage.Reach(DeputyReminded)
			}
		}
	}
}

// hasTwin reports whether r is a warning that comes together with the reminder of its last day, or such a reminder
// within a minute of a warning. Only one of the two is delivered.
func (m *messageAudit) hasTwin(r sentReminder) bool {
	if r.kind == notify.Due {
		return r.at.Sub(m.warnedAt[r.task]) <= time.Minute
	}
	if r.kind != notify.Early && r.kind != notify.Yellow {
		return false
	}

	m.warnedAt[r.task] = r.at
	return slices.ContainsFunc(m.c.reminders.fresh, func(o sentReminder) bool {
		return o.kind == notify.Due && o.task == r.task
	})
}

func (m *messageAudit) compare() {
	delivered := map[string]bool{}
	warned := map[warnedOf]bool{}
	knowsResult := map[string]bool{} // by user
	kinds := append(slices.Collect(maps.Values(reminderMessageKinds)), notify.Lapsed)
	deliveries := m.c.listDeliveries()
	for _, d := range deliveries {
		if d.Kind == notify.Decided || d.Kind == notify.Closed || d.Kind == notify.Ended {
			knowsResult[d.User] = true
		}
		isOfDuty := d.Task == "" && d.Kind != notify.Lapsed
		if d.Channel != notify.InApp || !slices.Contains(kinds, d.Kind) || isOfDuty {
			continue
		}
		key := reminderMessageKey(d.Kind, d.Task, d.At, d.User)
		delivered[key] = true
		if of, isWarning := m.warnings[key]; isWarning {
			if warned[of] {
				m.c.Failf("message.repeated", "the message %s is the second before its deadline", key)
			}
			warned[of] = true
		}
		if _, allowed := m.required[key]; !allowed {
			m.c.Failf("message.extra", "the message %s is delivered", key)
		}
	}

	for _, key := range slices.Sorted(maps.Keys(m.required)) {
		of, isWarning := m.warnings[key]
		isReplaced := isWarning && (warned[of] || slices.ContainsFunc(deliveries, of.isShortNotice))
		if m.required[key] && !delivered[key] && !isReplaced {
			m.c.Failf("message.missing", "the message %s is not delivered", key)
		}
	}

	m.checkObjectors(knowsResult)
}

// checkObjectors checks that whoever objected in a hearing, or agreed on conditions, has heard the result if he
// still holds that post.
func (m *messageAudit) checkObjectors(knowsResult map[string]bool) {
	tasks := m.c.reminders.tasks
	for i, t := range tasks {
		objects := t.stage.Sign == procedure.Collect && (t.answer == procedure.Object || t.answer == procedure.AgreeIf)
		if !objects || knowsResult[t.actor.User] {
			continue
		}
		// He or his post may have changed that opinion since, or have decided the case.
		actedAgain := func(o *auditedTask) bool {
			return o.answer != procedure.NoAnswer &&
				(o.actor.User == t.actor.User || (o.stage.Name == t.stage.Name && o.seat.IsSame(t.seat)))
		}
		if slices.ContainsFunc(tasks[i+1:], actedAgain) {
			continue
		}
		for _, a := range m.c.W.Actors {
			if a.User == t.actor.User && a.Unit == t.holder().Unit && a.Role == t.holder().Role {
				m.c.Failf("message.result", "%s has objected in %s, and is not told the result", a.User, t.title)
			}
		}
	}
}

// deliverMessages turns the new events of all cases into messages.
func (w *World) deliverMessages() {
	for more := true; more; {
		fanned, err := w.Program.Store.FanOut(context.Background(), notify.Tick{Engine: w.EngineNow, Case: w.Now()})
		if err != nil {
			w.Fatalf("message.failed", "", "%v", err)
		}
		more = fanned.More
	}
}

// listDeliveries returns the messages about a case that have been delivered.
func (c *Case) listDeliveries() (all []notifyapi.DeliveryView) {
	for after, more := "", true; more; {
		var page record.Page[notifyapi.DeliveryView]
		c.W.Auditor.Get("/cases/" + c.Number + "/deliveries?limit=200&after=" + url.QueryEscape(after)).Into(&page)
		all = append(all, page.Items...)
		after = page.Next
		more = after != ""
	}
	return all
}
