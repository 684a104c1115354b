package sim

import (
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// DelayPlan says how late the people of one case are, also in a calm world. The zero value delays nothing.
type DelayPlan struct {
	percent        int  // this share of its tasks stays unanswered until the superior has been told
	interventions  int  // how often somebody changes who has a task, or by when
	ChecksMessages bool // its reminders are delivered, and compared with people's messages
}

// DrawDelayPlan draws how often the tasks of a case stay unanswered.
func DrawDelayPlan(w *World) DelayPlan {
	return DelayPlan{percent: Pick(w, []int{0, 25, 40}), interventions: Pick(w, []int{2, 5, 8}), ChecksMessages: true}
}

// Delayer leaves tasks of a case unanswered, and extends, suspends and reassigns them meanwhile.
type Delayer struct {
	DelayPlan
	c        *Case
	messages *messageAudit
	delayed  map[string]bool // by task
	last     *Turn           // that was not delayed
}

// NewDelayer returns the Delayer of a case that follows a plan.
func NewDelayer(c *Case, plan DelayPlan) *Delayer {
	c.W.Coverage.expectReminders()
	return &Delayer{DelayPlan: plan, c: c, messages: newMessageAudit(c), delayed: map[string]bool{}}
}

// Check audits the messages of the case, if its plan asks for that.
func (d *Delayer) Check() {
	if d.ChecksMessages {
		d.messages.check()
	}
}

// Delay skips the turn of a delayed task until the report to the superior is past, and reports whether it did.
func (d *Delayer) Delay(t *Turn) bool {
	w := d.c.W
	if _, drawn := d.delayed[t.Task.ID]; !drawn && d.percent > 0 {
		d.delayed[t.Task.ID] = w.Chance(d.percent) || (t.Task.Overdue != nil && w.Chance(70))
	}
	if d.delayed[t.Task.ID] && t.Task.Due != nil {
		lastDay := calendar.DateOf(t.Task.Due.Add(-time.Second))
		t.Skip = t.Task.Escalated == "" && w.Now().Before(AtHour(AddWorkingDays(lastDay, 1), 10))
	}
	if !t.Skip {
		d.last = t
	}
	return t.Skip
}

// Step sometimes lets one of the planned interventions happen.
func (d *Delayer) Step() {
	c, w := d.c, d.c.W
	tasks := slices.DeleteFunc(c.OpenTasks(), func(t cases.TaskView) bool { return t.Due == nil })
	if d.interventions == 0 || len(tasks) == 0 || c.Case.Suspended != nil || !w.Chance(25) {
		return
	}

	d.interventions--
	task := Pick(w, tasks)
	if i := slices.IndexFunc(tasks, func(t cases.TaskView) bool { return d.delayed[t.ID] }); i >= 0 {
		task = tasks[i]
	}

	holders := w.WhoMayAnswer(task.Holder)
	switch n := w.Between(1, 10); {
	case n == 1:
		d.extend(task)
	case n == 2:
		d.interrupt(w.Operator, Object{"action": procedure.ActSuspend}, procedure.ActContinue)
	case n == 3:
		office := w.Actor(DepartmentsWith(procedure.AdmissionOffice)[0], procedure.AdmissionOffice)
		d.interrupt(office, Object{"action": procedure.ActPause, "ground": "review"}, procedure.ActResume)
	case n == 4:
		d.use(w.Operator, task.ID, Pick(w, []procedure.Action{
			procedure.ActEscalate, procedure.ActSendBack, procedure.ActTransfer,
		}))
	case n <= 6 && d.last != nil && c.TaskByID(d.last.Task.ID).State == record.TaskDone &&
		slices.Contains(w.Actors, d.last.By):
		d.use(d.last.By, d.last.Task.ID, procedure.ActTakeBack)
	case len(holders) == 0:
	case n <= 8:
		d.nameDeputy(Pick(w, holders))
	default:
		actions := []procedure.Action{
			procedure.ActTransfer, procedure.ActDelegate, procedure.ActAddBefore, procedure.ActAddAfter,
		}
		d.use(Pick(w, holders), task.ID, Pick(w, actions))
	}
}

// offer returns an action on a task if somebody may use it now.
func (d *Delayer) offer(by *Actor, task string, action procedure.Action) (cases.ActionView, bool) {
	var page cases.CaseDetail
	r := by.Get("/cases/" + d.c.Number)
	if r.OK() {
		r.Into(&page)
	}
	i := slices.IndexFunc(page.Actions, func(o cases.ActionView) bool {
		return o.Task == task && o.Action == action && o.Allowed
	})
	if i < 0 {
		return cases.ActionView{}, false
	}
	return page.Actions[i], true
}

func (d *Delayer) use(by *Actor, task string, action procedure.Action) {
	if o, offered := d.offer(by, task, action); offered {
		d.c.useOffer(by, o)
	}
}

// extend has the operator extend a task, and checks that its period grows by as many days as he has asked for.
func (d *Delayer) extend(task cases.TaskView) {
	c, w := d.c, d.c.W
	o, offered := d.offer(w.Operator, task.ID, procedure.ActExtend)
	if !offered {
		return
	}

	clock := c.reminders.task(task.ID).clock
	body, _ := c.request(w.Operator, o)
	want := clock.deadline.Rule.Period.N + body["days"].(int)
	c.submit(w.Operator, o, body).Must()
	w.Observe()
	if clock.deadline.Rule.Period.N != want {
		c.Failf("deadline.extended", "%s has %+v after an extension to %d",
			task.Title, clock.deadline.Rule.Period, want)
	}
}

// interrupt suspends the case or pauses its clocks for some hours or days.
func (d *Delayer) interrupt(by *Actor, begin Object, end procedure.Action) {
	c, w := d.c, d.c.W
	begin["opinion"] = "等待核实。"
	if !c.Act(by, begin).OK() {
		return
	}
	w.Advance(w.Now().Add(time.Duration(w.Between(1, 150)) * time.Hour))
	c.Act(by, Object{"action": end, "opinion": "已经核实。"})
}

// nameDeputy has somebody delegate to a new colleague for some days (委托授权).
func (d *Delayer) nameDeputy(of *Actor) {
	w := d.c.W
	deputy := w.Appoint(DistrictCode+"-CY", procedure.Hotline)
	last := w.Today().AddDays(w.Between(2, 30))
	if of.Post("/delegations", Object{"to": deputy.User, "begin": w.Today().String(), "end": last.String()}).OK() {
		known, _ := w.Memory[datedDelegationsKey].([]datedDelegation)
		w.Memory[datedDelegationsKey] = append(known, datedDelegation{Delegation{of, deputy}, last})
	}
}
