package sim

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// Case is a case as an auditor reads it, kept up to date by World.Observe.
type Case struct {
	W      *World
	Number string
	cases.CaseDetail
	Events []cases.EventView

	Model     Model  // the model of its procedure
	Driver    Driver // gives its input and holds its invariants
	checked   int    // events that the common invariants have seen
	steps     uint64
	calmSteps int
	Idle      int // waits in a row with nothing that could be answered

	reminders *reminderAudit
	effects   *effectsAudit // nil unless the seed is mixed
	slips     []openSlip
	schemes   map[string]int // the attempts of the self-interested person, by stage; "" is after the end
	hasGain   bool           // he has written an amount or a payee, and so tries to answer the later tasks too
	filedForm Object         // as it was when the case was first seen
	isCounted bool           // its payments have been compared with the lists

	signedTwice string          // the task whose holder has signed in another seat already
	reassigned  map[string]bool // tasks that the operator has given away

	drawnForSilence map[string]bool // tasks that have had their chance to stay unanswered
	silentStages    map[string]bool // in which one did
}

// File files an application, which a clerk has sometimes prepared. It returns nil, and the response,
// when it is refused.
func (w *World) File(by *Actor, kind procedure.Kind, form any) (*Case, *Response) {
	if c, r := w.fileAltered(by, kind, form); c != nil {
		return c, r
	}

	var prepared *preparation
	body := Object{"kind": kind, "form": form, "files": []string{}}
	if w.Disturbs(15) {
		prepared = w.prepareFiling(by, body)
	}

	r := w.fileWithRival(by, kind, form, prepared.signed(body))
	if !r.OK() {
		return nil, r
	}
	c := w.observeFiled(r)
	c.checkSigned(prepared, filingSigned)
	return c, r
}

// observeFiled returns the case of an accepted filing.
func (w *World) observeFiled(r *Response) *Case {
	var filed struct{ Number string }
	r.Into(&filed)
	w.Observe()
	return w.Case(filed.Number)
}

// FileDriven is File for a case with a plan of its own: drive takes the place of its model's Drive.
func (w *World) FileDriven(by *Actor, kind procedure.Kind, form any, drive func(*Case) Driver) (*Case, *Response) {
	w.planned = Model{Kinds: []procedure.Kind{kind}, Drive: drive}
	defer func() { w.planned = Model{} }()
	return w.File(by, kind, form)
}

// Case finds a case that has been observed; nil: there is none.
func (w *World) Case(number string) *Case {
	i := slices.IndexFunc(w.Cases, func(c *Case) bool { return c.Number == number })
	if i < 0 {
		return nil
	}
	return w.Cases[i]
}

// Observe reads the cases that have moved, and checks their invariants. The simulator calls it after every step; a
// driver calls it when it needs to see what its own requests have done.
func (w *World) Observe() {
	if w.observing { // an invariant has made a request
		return
	}

	w.observing = true
	defer func() { w.observing = false }()

	for _, f := range w.Engine.Faults() {
		number := strings.TrimPrefix(f.Workflow, "case:")
		if f.Activity == "" {
			w.Fatalf("workflow.failed", number, "%v", f.Err)
		}
		if f.Activity != "CallSystem" || !strings.HasPrefix(f.Err.Error(), "未送达") { // a receiver may be down
			w.Failf("activity.failed", number, "%s: %v", f.Activity, f.Err)
		}
	}

	var moved []*Case
	changed := append(w.Engine.Changed(), w.stale...)
	w.stale = nil
	for _, id := range changed {
		number := strings.TrimPrefix(id, "case:")
		c := w.Case(number)
		if c == nil {
			c = &Case{
				W:               w,
				Number:          number,
				reassigned:      map[string]bool{},
				drawnForSilence: map[string]bool{},
				silentStages:    map[string]bool{},
				schemes:         map[string]int{},
			}
			w.Cases = append(w.Cases, c)
		}
		if c.Refresh() {
			moved = append(moved, c)
		}
	}

	for _, c := range moved {
		if c.checked == 0 {
			c.filedForm = c.Form()
			w.runModel(c.attachDriver)
		}
		w.Coverage.note(c)
		c.checkCommon()
		if w.Model.Mixed {
			c.checkEffects()
		}
		c.runAudit()
	}
}

// reread is Observe after a request to a case that may have closed, and so has no workflow that reports a change.
func (c *Case) reread() {
	c.W.stale = append(c.W.stale, c.Number)
	c.W.Observe()
}

const eventsPerPage = 500

// Refresh reads the case again, and tells whether its record has grown.
func (c *Case) Refresh() (grown bool) {
	known := len(c.Events)
	for more := true; more; {
		var events []cases.EventView
		c.W.Auditor.Get(fmt.Sprintf("/cases/%s/events?limit=%d&after_seq=%d", c.Number, eventsPerPage, len(c.Events))).
			Into(&events)
		c.Events = append(c.Events, events...)
		grown, more = grown || len(events) > 0, len(events) == eventsPerPage
	}

	c.W.HasCorrections = c.W.HasCorrections || slices.ContainsFunc(c.Events[known:], isCorrection)
	// Reminders are most of the events, and change nothing that a driver reads.
	if slices.ContainsFunc(c.Events[known:], func(e cases.EventView) bool { return e.Type != procedure.TaskReminded }) {
		c.CaseDetail = cases.CaseDetail{}
		c.Decode(c.W.Auditor.Get("/cases/"+c.Number).Must().Body, &c.CaseDetail)
	}

	return grown
}

func (c *Case) attachDriver() {
	for _, m := range c.W.models {
		if slices.Contains(m.Kinds, c.Case.Kind) || (m.Kinds == nil && c.Model.Name == "") {
			c.Model = m
		}
	}
	if slices.Contains(c.W.planned.Kinds, c.Case.Kind) {
		c.Driver = c.W.planned.Drive(c)
	} else if c.Model.Drive != nil {
		c.Driver = c.Model.Drive(c)
	}
}

// Open tells whether the case still moves.
func (c *Case) Open() bool { return c.Case.State.Open() }

// Form is a copy of the form in force.
func (c *Case) Form() (form Object) {
	c.Decode(c.Filing.Form, &form)
	return form
}

// Decode reads JSON of the case: its page, its form, or the data or fields of an event.
func (c *Case) Decode(raw json.RawMessage, into any) {
	if err := json.Unmarshal(raw, into); err != nil {
		c.W.Fatalf("sim.response", c.Number, "%v in %s", err, raw)
	}
}

// OpenTasks are the tasks that can be answered now.
func (c *Case) OpenTasks() []cases.TaskView {
	return slices.DeleteFunc(slices.Clone(c.Tasks), func(t cases.TaskView) bool { return t.State != record.TaskOpen })
}

// At tells whether a stage has an open task.
func (c *Case) At(stage string) bool {
	return slices.ContainsFunc(c.OpenTasks(), func(t cases.TaskView) bool { return t.Stage == stage })
}

// Waiting is the open wait with a code; nil: there is none.
func (c *Case) Waiting(what string) *cases.WaitView {
	i := slices.IndexFunc(c.Waits, func(w cases.WaitView) bool { return w.Closed == nil && w.What == what })
	if i < 0 {
		return nil
	}
	return &c.Waits[i]
}

// Payload is an event with its data.
type Payload[T any] struct {
	cases.EventView
	Value T
}

// EventsOf are the events of one type with their data: EventsOf[procedure.Left](c, procedure.StageLeft).
func EventsOf[T any](c *Case, kind procedure.EventType) (out []Payload[T]) {
	for _, e := range c.Events {
		if e.Type == kind {
			p := Payload[T]{EventView: e}
			c.Decode(e.Data, &p.Value)
			out = append(out, p)
		}
	}
	return out
}

// Act does something to the case as a whole.
func (c *Case) Act(by *Actor, body Object) *Response {
	return by.Post("/cases/"+c.Number+"/actions", body)
}

// Failf reports a broken invariant of the case.
func (c *Case) Failf(rule, format string, args ...any) { c.W.Failf(rule, c.Number, format, args...) }

// Stage returns a stage of the case's procedure, or the zero value.
func (c *Case) Stage(name string) procedure.Stage {
	s, _ := procedure.Procedure{Stages: c.Procedure.Stages}.Stage(name)
	return s
}

// TaskByID returns a task of the case. An unknown one ends the seed.
func (c *Case) TaskByID(id string) cases.TaskView {
	i := slices.IndexFunc(c.Tasks, func(t cases.TaskView) bool { return t.ID == id })
	if i < 0 {
		c.W.Fatalf("task.unknown", c.Number, "the record names the task %s, which the case does not show", id)
	}
	return c.Tasks[i]
}

// Seat is to whom a task was given when it was opened.
func (c *Case) Seat(task string) procedure.Holder {
	for _, e := range EventsOf[procedure.Opened](c, procedure.TaskOpened) {
		if e.Value.Task == task {
			return e.Value.Holder
		}
	}
	return procedure.Holder{}
}

// lastSeat is Seat, or the post to which the server has last moved the task after a change of staff or of recusals.
func (c *Case) lastSeat(task string) procedure.Holder {
	seat := c.Seat(task)
	for _, e := range EventsOf[procedure.Moved](c, procedure.TaskMoved) {
		if e.Value.Task == task && e.Value.How == procedure.ActReseat {
			seat = e.Value.Holder
		}
	}
	return seat
}
