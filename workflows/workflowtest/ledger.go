package workflowtest

import (
	"fmt"
	"slices"

	"gongzhi/internal/procedure"
)

// Ledger checks a case's event log for consistency. It tracks the tasks and deadlines, and notes in Faults each event
// that should be impossible, such as one after the end of the case.
type Ledger struct {
	Order    []*LedgerTask
	Tasks    map[string]*LedgerTask
	commands map[string]int // events by command
	clocks   map[string]string
	Faults   []string
	closed   bool
	next     int // the index of the first event that is not read yet
}

// LedgerTask is the state of a task according to the event log.
type LedgerTask struct {
	ID, Parent string
	Stage      string
	round      int
	sign       procedure.Sign
	Holder     procedure.Holder
	Options    []procedure.Option
	lent       bool            // a helper has it
	by         procedure.Actor // who answered it
	state      string          // open, blocked, answered, closed
}

func (t *LedgerTask) Live() bool { return t.state == "open" || t.state == "blocked" }

func (l *Ledger) fault(e procedure.Event, format string, args ...any) {
	l.Faults = append(l.Faults,
		fmt.Sprintf("%d %s by %s: ", e.Seq, e.Type, e.Actor.Title())+fmt.Sprintf(format, args...))
}

// In lists the tasks in some states.
func (l *Ledger) In(states ...string) []*LedgerTask {
	var out []*LedgerTask
	for _, t := range l.Order {
		if slices.Contains(states, t.state) {
			out = append(out, t)
		}
	}
	return out
}

// Ledger reads the events that are new since its last call, and returns the harness's one ledger.
func (c *Harness) Ledger() *Ledger {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	if c.read == nil {
		c.read = &Ledger{Tasks: map[string]*LedgerTask{}, commands: map[string]int{}, clocks: map[string]string{}}
	}

	l := c.read
	for ; l.next < len(c.Events); l.next++ {
		e := c.Events[l.next]
		if l.next > 0 && e.At.Before(c.Events[l.next-1].At) {
			l.fault(e, "earlier than the line before")
		}
		if l.closed {
			l.fault(e, "after the end")
		}
		if e.Command != "" {
			l.commands[e.Command]++
		}
		l.read(e)
	}

	return l
}

func (l *Ledger) read(event procedure.Event) {
	switch event.Type {
	case procedure.CaseClosed:
		l.closed = true
		for name, state := range l.clocks {
			if state != "stopped" {
				l.fault(event, "the clock %s is %s", name, state)
			}
		}
	case procedure.TaskOpened:
		p := Payload[procedure.Opened](event)
		t := &LedgerTask{
			ID:      p.Task,
			Parent:  p.Parent,
			Stage:   p.Stage,
			round:   p.Round,
			sign:    p.Sign,
			Holder:  p.Holder,
			Options: p.Options,
			state:   "open",
		}
		if l.Tasks[p.Task] != nil {
			l.fault(event, "opened twice")
		}
		l.Tasks[p.Task], l.Order = t, append(l.Order, t)
	case procedure.TaskBlocked:
		l.turn(event, Payload[procedure.Tasked](event).Task, "open", "blocked")
	case procedure.TaskUnblocked:
		l.turn(event, Payload[procedure.Tasked](event).Task, "blocked", "open")
	case procedure.TaskReopened:
		l.turn(event, Payload[procedure.Tasked](event).Task, "answered", "open")
	case procedure.TaskMoved:
		p := Payload[procedure.Moved](event)
		isReseated := p.How == procedure.ActReseat && event.Actor.IsSystem()
		if t := l.Tasks[p.Task]; t == nil || !t.Live() || (!t.Holder.IsHeldBy(event.Actor) && !isReseated) {
			l.fault(event, "moved by somebody incompetent, or when it was over")
		} else {
			t.Holder, t.lent = p.Holder, p.How == procedure.ActDelegate
		}
	case procedure.TaskAnswered:
		l.answered(event, Payload[procedure.Answered](event))
	case procedure.TaskClosed:
		p := Payload[procedure.Dropped](event)
		if t := l.Tasks[p.Task]; t == nil || !t.Live() {
			l.fault(event, "%s ends twice", p.Task)
		} else {
			t.state = "closed"
		}
	case procedure.TaskReminded:
		p := Payload[procedure.Reminded](event)
		if t := l.Tasks[p.Task]; t == nil || !t.Live() {
			l.fault(event, "reminded of what is over")
		} else if !event.Actor.IsSystem() &&
			(event.Actor.Role != procedure.Operator || p.Rung != procedure.RungEscalate || p.To == nil) {
			l.fault(event, "a person reminded of something but an operator who reports it")
		}
	case procedure.ClockStarted:
		l.run(event, "", "running")
	case procedure.ClockPaused:
		l.run(event, "running", "paused")
	case procedure.ClockResumed:
		l.run(event, "paused", "running")
	case procedure.ClockStopped:
		l.clocks[Payload[procedure.Clocked](event).Clock] = "stopped"
	}
}

func (l *Ledger) turn(e procedure.Event, id, from, to string) {
	if t := l.Tasks[id]; t == nil || t.state != from {
		l.fault(e, "%s is not %s", id, from)
	} else {
		t.state = to
	}
}

func (l *Ledger) run(e procedure.Event, from, to string) {
	name := Payload[procedure.Clocked](e).Clock
	if s := l.clocks[name]; s != from && (from != "" || s != "stopped") {
		l.fault(e, "the clock %s was %q", name, s)
	}
	l.clocks[name] = to
}

func (l *Ledger) answered(e procedure.Event, p procedure.Answered) {
	t := l.Tasks[p.Task]
	sentBack := e.Actor.Role == procedure.Operator && p.Answer == procedure.Return
	switch {
	case t == nil || (t.state != "open" && !(sentBack && t.Live())):
		l.fault(e, "%s was not open", p.Task)
		return
	case sentBack:
	case e.Actor.Role == procedure.Resident &&
		slices.ContainsFunc(t.Options, func(o procedure.Option) bool {
			return o.Answer == p.Answer && o.Resident != ""
		}):
	case e.Actor == procedure.SystemEngine && p.Answer == t.Options[0].Answer && t.Options[0].Requires != "":
		// see Stage.EndsWhenReady
	case e.Actor.IsSystem():
		l.fault(e, "a machine decided")
	case !t.Holder.IsHeldBy(e.Actor):
		l.fault(e, "not competent for %s", t.Holder.Title())
	}

	if t.sign == procedure.All && t.Parent == "" {
		for _, o := range l.Order {
			if o != t && o.Parent == "" && o.Stage == t.Stage && o.round == t.round && o.state == "answered" &&
				o.by.User == e.Actor.User {
				l.fault(e, "signed twice in one round")
			}
		}
	}

	t.state, t.by = "answered", e.Actor
}
