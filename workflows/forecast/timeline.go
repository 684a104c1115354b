package forecast

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/slicex"
)

// timeline computes from a case's events which tasks are open and how long each step has taken.
type timeline struct {
	seq         int64
	events      []procedure.Event
	spans       []*span // in the order in which they began
	tasks       map[string]*task
	waits       map[string]*span
	rounds      map[string]int // how often a unit was asked in a stage, and how often something was waited for
	counts      int            // the number of BallotCounted events so far
	provisional bool
	outcome     *procedure.Outcome
	ended       calendar.Date
	err         error
}

// span is a task or a wait.
type span struct {
	step, title string
	what        string // the code of a wait
	from, to    time.Time
	endless     bool
	of          *task
}

type task struct {
	span
	procedure.Opened
	seat                    procedure.Holder // who was asked at first
	blocked, helper, unused bool
	late, silent            bool
}

// key identifies a task in both the event log and a simulation. Their task ids differ, because a simulation
// has no reminders.
func (t *task) key() string { return t.step + " " + t.seat.Unit }

func newTimeline() *timeline {
	return &timeline{tasks: map[string]*task{}, waits: map[string]*span{}, rounds: map[string]int{}}
}

// decodePayload decodes an event's payload, and stores the first decoding error in d.err.
func decodePayload[P any](d *timeline, e procedure.Event) (p P) {
	d.err = cmp.Or(d.err, json.Unmarshal(e.Data, &p))
	return p
}

// nextStepID counts one more round for unit in the stage or wait named what, and returns that round's id,
// such as review#2.
func (d *timeline) nextStepID(what, unit string) string {
	d.rounds[what+" "+unit]++
	return fmt.Sprintf("%s#%d", what, d.rounds[what+" "+unit])
}

// addEvents folds events into the timeline, and skips those that it already has.
func (d *timeline) addEvents(events ...procedure.Event) {
	for _, e := range events {
		if e.Seq <= d.seq {
			continue
		}

		d.events = append(d.events, e)
		d.seq = e.Seq
		switch e.Type {
		case procedure.TaskOpened:
			o := decodePayload[procedure.Opened](d, e)
			t := &task{Opened: o, seat: o.Holder}
			t.span = span{step: d.nextStepID(o.Stage+o.Added, o.Holder.Unit), title: o.Title, from: e.At, of: t}
			d.tasks[o.Task], d.spans = t, append(d.spans, &t.span)
		case procedure.WaitOpened:
			w := decodePayload[procedure.Waiting](d, e)
			d.waits[w.Wait] = &span{
				step:    d.nextStepID("wait:"+w.What, ""),
				title:   w.For,
				what:    w.What,
				from:    e.At,
				endless: w.Until == nil,
			}
			d.spans = append(d.spans, d.waits[w.Wait])
		case procedure.WaitClosed:
			if s := d.waits[decodePayload[procedure.Waiting](d, e).Wait]; s != nil {
				s.to = e.At
			}
		case procedure.ClockStarted:
			d.provisional = d.provisional || decodePayload[procedure.Clocked](d, e).Deadline.Provisional
		case procedure.BallotCounted:
			d.counts++
		case procedure.CaseClosed:
			d.outcome, d.ended = new(decodePayload[procedure.Closed](d, e).Outcome), calendar.DateOf(e.At)
		default:
			if t := d.tasks[decodePayload[struct{ Task string }](d, e).Task]; t != nil {
				d.updateTask(t, e)
			}
		}
	}
}

// updateTask applies a task's event to t: it was moved, blocked, unblocked, redated, answered, closed or reopened.
func (d *timeline) updateTask(t *task, e procedure.Event) {
	switch e.Type {
	case procedure.TaskMoved:
		m := decodePayload[procedure.Moved](d, e)
		t.Holder, t.to = m.Holder, time.Time{}
		t.helper = m.How == procedure.ActDelegate || (t.helper && m.How == procedure.ActTransfer)
	case procedure.TaskBlocked, procedure.TaskUnblocked:
		t.blocked = e.Type == procedure.TaskBlocked
	case procedure.TaskRedated:
		r := decodePayload[procedure.Redated](d, e)
		t.Due, t.Day = r.Due, r.Day
	case procedure.TaskAnswered:
		t.to, t.late = e.At, decodePayload[procedure.Answered](d, e).Late
	case procedure.TaskClosed:
		t.to, t.silent = e.At, decodePayload[procedure.Dropped](d, e).Reason() == procedure.DropSilent
		t.unused = !t.silent
	case procedure.TaskReopened:
		t.to = time.Time{}
	}
}

func (d *timeline) openTasks() []*task {
	return slicex.FilterMap(d.spans, func(s *span) (*task, bool) { return s.of, s.of != nil && s.to.IsZero() })
}

// isWaiting reports whether a wait with the name what is open.
func (d *timeline) isWaiting(what string) bool {
	return what != "" && slices.ContainsFunc(d.spans, func(s *span) bool { return s.what == what && s.to.IsZero() })
}

// openDueDays returns the due day of each open task, by task.key.
func (d *timeline) openDueDays() map[string]string {
	return slicex.Index(d.openTasks(), func(t *task) (string, string) { return t.key(), t.Day })
}

// matchTaskID returns this timeline's id for the task that has id in other, or "" if there is no such task.
func (d *timeline) matchTaskID(other *timeline, id string) string {
	if there := other.tasks[id]; there != nil {
		for _, s := range d.spans {
			if s.of != nil && s.step == there.step && s.of.seat.Unit == there.seat.Unit {
				return s.of.Task
			}
		}
	}
	return ""
}

// forgetEnded removes the tasks and waits that have ended, so that the forecast shows only what lies ahead.
func (d *timeline) forgetEnded() {
	d.spans = slices.DeleteFunc(d.spans, func(s *span) bool { return !s.to.IsZero() })
}

// steps returns the forecast's steps, one for each wait and each round of a stage, whichever units it asks. It
// omits unused tasks.
func (d *timeline) steps() []schedule.ForecastStep {
	var steps []schedule.ForecastStep
	for _, s := range d.spans {
		to := s.to
		if s.of == nil || s.of.silent {
			to = to.Add(-time.Second) // what ends at midnight has not taken the next day
		}
		if (s.of != nil && s.of.unused) || (!s.to.IsZero() && to.Before(s.from)) {
			continue
		}

		i := slices.IndexFunc(steps, func(o schedule.ForecastStep) bool { return o.Step == s.step })
		if i < 0 {
			i, steps = len(steps), append(steps, schedule.ForecastStep{
				Step:  s.step,
				Title: s.title,
				From:  calendar.DateOf(s.from).String(),
			})
		}

		step := &steps[i]
		if !s.to.IsZero() {
			step.To = max(step.To, calendar.DateOf(to).String())
		}

		if t := s.of; t != nil {
			step.Bodies = append(step.Bodies, schedule.ForecastBody{
				Unit: t.seat.Unit,
				Name: cmp.Or(t.Holder.Title(), t.seat.Unit),
			})
			step.Late, step.Silent = step.Late || t.late, step.Silent || t.silent
			if t.Due != nil {
				step.Due = calendar.DateOf(voting.LastMoment(*t.Due)).String()
			}
		}
	}
	return steps
}
