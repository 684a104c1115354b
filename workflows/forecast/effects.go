package forecast

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
)

// EffectsOf previews a correction of a wrong value. It replays the case's past in a simulation, applies the commands of
// the correction, and returns what they do to its open tasks and passed deadlines. It returns ErrDiffers if the replay
// does not match the event log.
func EffectsOf(
	ctx context.Context, c Case, now time.Time, commands []procedure.Command,
) (effects schedule.Effects, err error) {
	p := newSimulation(ctx, c, now)
	broken := p.runWorkflow(func(ctx workflow.Context) { effects, err = p.findEffects(ctx, commands) })
	if broken != nil {
		return effects, fmt.Errorf("effects of a correction of %s: %w", c.Filing.Case, broken)
	}
	return effects, cmp.Or(err, p.timeline.err)
}

// findEffects compares the case before the commands with the case after them.
func (p *simulation) findEffects(
	ctx workflow.Context, commands []procedure.Command,
) (effects schedule.Effects, err error) {
	if err := p.replayPast(ctx); err != nil {
		return effects, err
	}

	open := p.timeline.openTasks()
	clocks := p.timeline.runningClocks()
	since := len(p.timeline.spans)

	for _, c := range commands {
		if err := p.sendCommand(ctx, c); err != nil {
			return effects, err
		}
		p.sleep(ctx, 0)
	}

	effects.Moved = movedDeadlines(clocks, p.timeline.runningClocks(), p.now)
	closed := slices.DeleteFunc(open, func(t *task) bool {
		return t.to.IsZero() || t.Stage == procedure.ConfirmationStage
	})
	if len(closed) == 0 {
		return effects, nil
	}
	if err := p.simulateFuture(ctx); err != nil { // a task may only wait for a step that is made up for
		return effects, err
	}

	record := newTimeline()
	record.addEvents(p.Events...)
	for _, t := range closed {
		asksAgain := func(s *span) bool {
			return s.of != nil && s.of.Stage == t.Stage && (t.Recused != nil || s.of.seat.Unit == t.seat.Unit)
		}
		if !slices.ContainsFunc(p.timeline.spans[since:], asksAgain) {
			effects.Removed = append(effects.Removed, record.matchTaskID(p.timeline, t.Task))
		}
	}

	return effects, nil
}

// runningClocks returns the clocks that have not stopped, except those that were paused before their deadline and those
// of the confirmation stage.
func (d *timeline) runningClocks() (clocks []procedure.Clocked) {
	for _, e := range d.events {
		switch e.Type {
		case procedure.ClockStarted, procedure.ClockResumed, procedure.ClockRedated, procedure.ClockPaused,
			procedure.ClockStopped:
		default:
			continue
		}
		k := decodePayload[procedure.Clocked](d, e)
		clocks = slices.DeleteFunc(clocks, func(o procedure.Clocked) bool { return o.Clock == k.Clock })
		isPausedInTime := e.Type == procedure.ClockPaused && e.At.Before(k.Deadline.Due)
		if e.Type != procedure.ClockStopped && !isPausedInTime &&
			!strings.HasPrefix(k.Clock, procedure.ConfirmationStage) {
			clocks = append(clocks, k)
		}
	}
	return clocks
}

// movedDeadlines returns the titles of the clocks in before that have run out by now, and in after are
// missing or end later.
func movedDeadlines(before, after []procedure.Clocked, now time.Time) (titles []string) {
	for _, k := range before {
		stands := func(o procedure.Clocked) bool { return o.Clock == k.Clock && !o.Deadline.Due.After(k.Deadline.Due) }
		if !k.Deadline.Open && !k.Deadline.Due.After(now) && !slices.ContainsFunc(after, stands) {
			titles = append(titles, k.Title)
		}
	}
	return titles
}
