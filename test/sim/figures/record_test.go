package figures_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// This file reads from a case's events what happened to its tasks, copies and waits. It knows no stage by name.

type holder struct{ Unit, Role, User string }

type caseRecord struct {
	number, kind, segment string
	filer                 holder
	units                 []string // that have filed it, or got a task, a copy or a report of a delay
	stages                []string // in the order in which they were first entered
	started, closed       time.Time
	isSuspended           bool
	suspensions           []wait // until is zero while one lasts
	isReviewed            bool
	tasks                 map[string]*task
	unread                map[string]holder // copies
	waits                 map[string]*wait
	ended                 []wait          // the waits for somebody outside that are over
	altered               map[string]bool // by the value of the filter
}

type task struct {
	stage, day     string
	holder         holder
	options        []option
	due            time.Time // zero: none
	opened, closed time.Time
	answeredBy     string
	card, worst    string
	isDated        bool
	isLate         bool
	isReturned     bool
}

type option struct {
	Answer string
	Then   []string
}

type wait struct {
	what, court  string
	isOutside    bool
	since, until time.Time
}

// payload has the members of all events that the recount reads.
type payload struct {
	Task, Copy, Stage, Clock, Day    string
	Answer, Rung, Cause, Wait, Court string
	Ground, What                     string
	Holder, To                       holder
	Options                          []option
	Due, Until                       time.Time
	Outside                          bool
	Happened, Overdue                json.RawMessage
}

func (t *task) isOpen() bool { return t.closed.IsZero() }

func (t *task) isOverdue(at time.Time) bool { return !t.due.IsZero() && !at.Before(t.due) }

func readRecord(from *sim.Case) (*caseRecord, error) {
	filer := from.Events[0].Actor
	c := &caseRecord{
		number:  from.Number,
		kind:    string(from.Case.Kind),
		filer:   holder{Unit: filer.Unit, Role: string(filer.Role)},
		started: from.Events[0].At,
		units:   []string{filer.Unit},
		tasks:   map[string]*task{},
		unread:  map[string]holder{},
		waits:   map[string]*wait{},
		altered: map[string]bool{},
		segment: readSegment(from),
	}

	for _, e := range from.Events {
		var p payload
		read := c.readCaseEvent
		if strings.HasPrefix(string(e.Type), "task.") {
			read = c.readTaskEvent
		}
		_ = json.Unmarshal(e.Data, &p) // other events use some of these names for values of another type
		if p.Happened != nil || p.Overdue != nil || !read(e, p) {
			return nil, fmt.Errorf("teach the recount the event %s %s of %s", e.Type, e.Data, c.number)
		}
	}
	return c, nil
}

// readSegment returns the last segment that the stage bar on the case's own page shows as current.
func readSegment(c *sim.Case) (segment string) {
	var g procedure.Graph
	c.W.Auditor.Get("/cases/" + c.Number + "/graph").Must().Into(&g)
	for _, phase := range g.Phases {
		if phase.State == procedure.MarkCurrent {
			segment = phase.Name
		}
	}
	return segment
}

// readCaseEvent reports whether it knows the event.
func (c *caseRecord) readCaseEvent(e cases.EventView, p payload) bool {
	switch e.Type {
	case "case.started", "case.phased", "stage.left", "clock.started", "clock.redated", "notice.posted",
		"list.published", "letter.issued":
	case "case.withdrawn", "case.stopped": // the case stays open, and the tasks that it ends have events of their own
	case "case.closed":
		c.closed = e.At
	case "case.suspended":
		c.isSuspended = true
		c.suspensions = append(c.suspensions, wait{since: e.At})
	case "case.continued":
		c.isSuspended = false
		c.suspensions[len(c.suspensions)-1].until = e.At
	case "case.copied":
		c.units = append(c.units, p.To.Unit)
		c.unread[p.Copy] = p.To
	case "stage.entered":
		c.stages = append(c.stages, p.Stage)
	case "wait.opened":
		c.waits[p.Wait] = &wait{what: p.What, court: p.Court, isOutside: p.Outside, since: e.At, until: p.Until}
	case "clock.paused":
		court := p.Wait + "（" + procedure.GroundTitle(p.Ground) + "）"
		c.waits["clock "+p.Clock] = &wait{court: court, since: e.At}
	case "wait.closed":
		c.endWait(p.Wait, e.At)
	case "clock.resumed", "clock.stopped":
		c.endWait("clock "+p.Clock, e.At)
	default:
		return false
	}
	return true
}

func (c *caseRecord) endWait(id string, at time.Time) {
	if w := c.waits[id]; w != nil && !w.isOutside {
		c.ended = append(c.ended, wait{court: w.court, since: w.since, until: at})
	}
	delete(c.waits, id)
}

// readTaskEvent reports whether it knows the event.
func (c *caseRecord) readTaskEvent(e cases.EventView, p payload) bool {
	t := c.tasks[p.Task]
	switch e.Type {
	case "task.opened":
		c.units = append(c.units, p.Holder.Unit)
		c.tasks[p.Task] = &task{
			stage:   p.Stage,
			day:     p.Day,
			holder:  p.Holder,
			options: p.Options,
			due:     p.Due,
			opened:  e.At,
			isDated: p.Clock != "" || !p.Due.IsZero(),
		}
	case "task.read":
		delete(c.unread, p.Task)
	case "task.reminded":
		t.remind(p.Rung)
		if p.To.Unit != "" {
			c.units = append(c.units, p.To.Unit)
		}
	case "task.redated":
		if t.isOverdue(e.At) && p.Due.After(t.due) {
			c.altered["deadline_moved"] = true
		}
		t.due = p.Due
		t.day = p.Day
		t.card = ""
		return !p.Due.IsZero() // the days of a pause would have to be left out
	case "task.answered":
		t.closed, t.answeredBy = e.At, e.Actor.User
		t.isLate = t.isOverdue(e.At)
		t.isReturned = p.Answer == "supplement" || (p.Answer != "submit" && c.leadsBack(t, p.Answer))
		c.isReviewed = c.isReviewed || t.stage == "joint-review"
		if t.stage == "funding" && !c.isReviewed { // an emergency that has ended before anybody approved its money
			c.altered["warned_payment"] = true
		}
	case "task.closed":
		t.closed = e.At
		endsWithItsDeadline := p.Cause == "moot" && e.At.Sub(t.due) < time.Hour
		t.isLate = p.Cause == "silent" || (t.isOverdue(e.At) && !endsWithItsDeadline)
	default:
		return false
	}
	return true
}

func (t *task) remind(rung string) {
	switch rung {
	case "yellow", "due":
		t.card = "yellow"
	case "red", "escalate":
		t.card = "red"
	}
	if t.worst != "red" {
		t.worst = cmp.Or(t.card, t.worst)
	}
}

// leadsBack reports whether an answer sends the case to a stage that it entered before that of the task.
func (c *caseRecord) leadsBack(t *task, answer string) bool {
	earlier := c.stages[:slices.Index(c.stages, t.stage)]
	isEarlier := func(stage string) bool { return slices.Contains(earlier, stage) }
	return answer == "return" || slices.ContainsFunc(t.options, func(o option) bool {
		return o.Answer == answer && slices.ContainsFunc(o.Then, isEarlier)
	})
}

// countWorkingDays counts the working days after the day of from, up to and including that of to.
func countWorkingDays(from, to time.Time) (n int) {
	for day := calendar.DateOf(from).AddDays(1); !day.After(calendar.DateOf(to)); day = day.AddDays(1) {
		if sim.IsWorkingDay(day) {
			n++
		}
	}
	return n
}
