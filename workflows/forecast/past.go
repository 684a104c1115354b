package forecast

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
)

// A forecast of a running case starts by replaying its recorded commands, to bring the simulated workflow to the
// present.

// ErrDiffers is returned if replaying the case does not reproduce its record, so that any date would be a guess.
var ErrDiffers = procedure.Errorf(procedure.Conflict, "forecast.differs",
	"本办件无法推算日程：按现有岗位和工作日历推算的结果与办理记录不符。各项期限见「全部期限」。")

// dateNeutralActions change no date, so the replay skips them, except a placement with Command.Placed. The simulation
// uses the calendar in force anyway.
var dateNeutralActions = []procedure.Action{
	procedure.ActStart, procedure.ActRead, procedure.ActUrge, procedure.ActCopy, procedure.ActEscalate,
	procedure.ActRepublish, procedure.ActRedate, procedure.ActPlace,
}

// replayPast replays the recorded commands and signals up to p.now. It returns ErrDiffers if one is refused or
// open tasks differ.
func (p *simulation) replayPast(ctx workflow.Context) error {
	if len(p.Events) == 0 {
		return nil
	}

	record := newTimeline()
	record.addEvents(p.Events...)
	sent := map[string]bool{"": true, p.Filing.Command: true}
	for _, e := range p.Events {
		if e.Type == procedure.TaskReminded || e.Type == procedure.TaskRead {
			continue
		}

		p.advanceTo(ctx, e.At)
		if sent[e.Command] {
			p.replaySignal(ctx, e)
			continue
		}

		sent[e.Command] = true
		c, err := p.Command(p.request, e.Command)
		if err != nil {
			return err
		}
		if slices.Contains(dateNeutralActions, c.Action) && c.Placed == nil {
			continue
		}

		c.Task, c.Removed = p.timeline.matchTaskID(record, c.Task), p.timeline.matchTaskID(record, c.Removed)
		if p.sendCommand(ctx, c) != nil {
			return cmp.Or[error](p.request.Err(), ErrDiffers)
		}
	}

	p.sleep(ctx, 0)
	if !maps.Equal(p.timeline.openDueDays(), record.openDueDays()) {
		return ErrDiffers
	}
	p.advanceTo(ctx, p.now)
	return record.err
}

// advanceTo moves case time forward to at. If at is on a later day, the clock jumps, so the timers in between
// all fire only then.
func (p *simulation) advanceTo(ctx workflow.Context, at time.Time) {
	now := p.caseTime(ctx)
	switch {
	case !at.After(now):
	case calendar.DateOf(at) == calendar.DateOf(now):
		p.sleep(ctx, at.Sub(now)+time.Microsecond)
	default:
		p.clock = procedure.Clock{Since: workflow.Now(ctx), At: at, Speed: 1}
		p.sendSignal(ctx, procedure.ClockSignal, p.clock)
	}
}

// replaySignal sends the simulated workflow the signal, or the result of an external call, that caused the
// recorded event e, if any.
func (p *simulation) replaySignal(ctx workflow.Context, e procedure.Event) {
	switch e.Type {
	case procedure.ChildOpened:
		// A child whose key is its own number was filed by a user about this case, and has announced itself by a
		// signal.
		if child := decodePayload[procedure.Child](p.timeline, e); child.Key == child.Case {
			p.sendSignal(ctx, procedure.FamilySignal, procedure.FamilyNews{
				Case:  child.Case,
				Joins: &procedure.Joining{Child: child},
			})
		}
	case procedure.CallEnded:
		called := decodePayload[procedure.Called](p.timeline, e)
		p.endCalls(ctx, called.Line, called.Failure)
	case procedure.ChildEnded:
		if child := decodePayload[procedure.Child](p.timeline, e); child.Outcome != nil {
			p.sendSignal(ctx, procedure.FamilySignal, procedure.FamilyNews{Case: child.Case, Outcome: *child.Outcome})
		}
	case procedure.WaitClosed:
		w, parent := decodePayload[procedure.Waiting](p.timeline, e), p.Filing.Parent
		if w.What == procedure.WaitChild && parent != nil && parent.After != "" {
			p.sendSignal(ctx, procedure.FamilySignal, procedure.FamilyNews{Case: parent.After})
		}
	case procedure.TaskOpened:
		// If the preceding case had ended in time, the event log shows that only by having no wait for it.
		o, parent := decodePayload[procedure.Opened](p.timeline, e), p.Filing.Parent
		if parent != nil && parent.After != "" && p.timeline.rounds[o.Stage+" "+o.Holder.Unit] == 0 {
			p.sendSignal(ctx, procedure.FamilySignal, procedure.FamilyNews{Case: parent.After})
		}
		if o.Stage == voting.SecondEntryStage {
			p.sendSignal(ctx, procedure.SheetSignal, o.Holder)
		}
	case procedure.StageLeft:
		if decodePayload[procedure.Left](p.timeline, e).Stage == voting.SecondEntryStage {
			p.sendSignal(ctx, procedure.SheetSignal, procedure.Holder{})
		}
	case procedure.ClockStopped:
		if k := decodePayload[procedure.Clocked](p.timeline, e); k.Clock == "roll" && e.At.Before(k.Deadline.Due) {
			p.sendSignal(ctx, procedure.RollSignal, nil)
		}
	}
}

// sendSignal sends a signal to the simulated workflow and waits until it is blocked again.
func (p *simulation) sendSignal(ctx workflow.Context, name string, payload any) {
	p.signalChannel(ctx, name).SendAsync(payload)
	p.sleep(ctx, 0)
}
