package forecast

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"

	"go.temporal.io/sdk/workflow"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
)

// After the past of a case has been replayed, this file simulates its future. It answers each open task on an assumed
// day and skips the time in between.

// How far a simulation goes: in answers, in years, and in days beside a wait that has no end.
const (
	maxAnswers        = 2000
	maxYears          = 12
	openEndedWaitDays = 62
)

// simulateFuture answers task after task, until the case ends or the rest cannot be known.
func (p *simulation) simulateFuture(ctx workflow.Context) error {
	p.pastReplayed = true
	if len(p.calls) > 0 {
		p.endCalls(ctx, "", "")
	}
	p.resumeIfSuspended(ctx)

	given := map[string][]procedure.Answer{}
	for n := 0; n < maxAnswers && !p.over && p.dependsOn == ""; {
		if err := p.request.Err(); err != nil {
			return err
		}

		at, waits := p.horizon()
		var next *task
		for _, t := range p.timeline.openTasks() {
			if t.Stage == procedure.ConfirmationStage { // only the server can assess what follows from it
				p.dependsOn = t.Title
				return nil
			}
			if when := p.answerTime(t); !t.blocked && !t.unused && when.Before(at) {
				at, next = when, t
			}
		}

		if left, seq := at.Sub(p.caseTime(ctx)), p.timeline.seq; left > 0 {
			// nobody cancels a simulation
			_, _ = workflow.AwaitWithTimeout(ctx, left, func() bool { return p.over || p.timeline.seq != seq })
			p.sleep(ctx, 0)
			continue
		}

		if next == nil {
			p.dependsOn, p.beyondHorizon = waits, waits == ""
			return nil
		}
		n++
		if err := p.answerTask(ctx, next, given); err != nil {
			return err
		}
	}

	return nil
}

// resumeIfSuspended lifts a suspension and resumes a paused clock. A case that has neither refuses the commands,
// which is ignored.
func (p *simulation) resumeIfSuspended(ctx workflow.Context) {
	if p.sendCommand(ctx, procedure.Command{
		ID:     "continue",
		Action: procedure.ActContinue,
		Actor:  procedure.Actor{User: "forecast", Role: procedure.Operator},
	}) == nil {
		p.noteAssumption("今天解除挂起")
	}
	if p.sendCommand(ctx, procedure.Command{
		ID:     "resume",
		Action: procedure.ActResume,
		Actor:  procedure.Actor{User: "forecast", Role: p.Procedure.Pauses},
	}) == nil {
		p.noteAssumption("今天恢复计时")
	}
}

// horizon returns when the simulation stops, and the title of the open-ended wait that stops it, if any.
func (p *simulation) horizon() (time.Time, string) {
	for _, s := range p.timeline.spans {
		if s.endless && s.to.IsZero() {
			return slices.MaxFunc([]time.Time{s.from, p.now}, time.Time.Compare).
				AddDate(0, 0, openEndedWaitDays), s.title
		}
	}
	return p.now.AddDate(maxYears, 0, 0), ""
}

// answerTime returns when the forecast answers t: at 10:00 on the assumed day, else an hour before it is due,
// else when it opened.
func (p *simulation) answerTime(t *task) time.Time {
	var day calendar.Date
	for _, a := range p.assumed {
		if a.Step == t.step && (a.Unit == t.seat.Unit || (a.Unit == "" && day.IsZero())) {
			day = a.Day
		}
	}
	switch {
	case !day.IsZero():
		return day.Start().Add(10 * time.Hour)
	case t.Due != nil:
		return t.Due.Add(-time.Hour)
	}
	return t.from
}

// answerTask answers task with the first option that moves the case on and is not yet in given for this question, and
// adds it to given. An optional task is marked unused instead. If no answer fits or the workflow refuses, it sets
// p.dependsOn to end the simulation.
func (p *simulation) answerTask(ctx workflow.Context, task *task, given map[string][]procedure.Answer) error {
	stage, _ := p.Procedure.Stage(task.Stage)
	options, advises := task.Options, task.helper || task.Parent != ""
	if task.helper {
		options = procedure.HelperOptions()
	}

	var supposed schedule.Supposed
	if p.Suppose != nil && !advises {
		var err error
		supposed, err = p.Suppose(schedule.Supposing{
			Stage:    task.Stage,
			Day:      calendar.DateOf(p.caseTime(ctx)),
			Form:     p.Form,
			Facts:    p.facts,
			District: p.Filing.District,
			Figures:  p.Filing.Figures,
			Calendar: p.Calendar,
		})
		if err != nil {
			return err
		}
	}

	isOfferedAgain := task.Round > 1 && p.timeline.isWaiting(stage.OptionalDuring)
	task.unused = stage.Optional || supposed.Unused || isOfferedAgain
	if task.unused {
		return nil
	}

	question := fmt.Sprint(task.Stage, task.Holder, task.Subject, task.Parent)
	i := slices.IndexFunc(options, func(o procedure.Option) bool {
		return o.Effect == procedure.Forward &&
			!o.Danger &&
			o.To == nil &&
			!slices.Contains(o.Then, task.Stage) &&
			!slices.Contains(given[question], o.Answer)
	})
	if i < 0 || supposed.Unknown {
		p.dependsOn = task.Title
		return nil
	}

	given[question] = append(given[question], options[i].Answer)
	c := procedure.Command{
		ID:     fmt.Sprint("forecast ", p.timeline.seq),
		Action: procedure.ActAnswer,
		Task:   task.Task,
		Answer: options[i].Answer,
		Actor: procedure.Actor{
			User: "forecast " + task.Task,
			For:  task.Holder.User,
			Unit: task.Holder.Unit,
			Role: task.Holder.Role,
		},
	}

	if supposed.Facts != nil {
		facts, err := mergeFacts(p.facts, supposed.Facts)
		if err != nil {
			return err
		}
		c.Amended = &procedure.Amended{Facts: facts}
	}

	p.noteAssumption(supposed.Text)
	if p.sendCommand(ctx, c) != nil {
		p.dependsOn = task.Title
	}
	return nil
}

// mergeFacts returns the JSON object facts with the members in changes replaced or added.
func mergeFacts(facts json.RawMessage, changes map[string]any) (json.RawMessage, error) {
	var old map[string]json.RawMessage
	if err := json.Unmarshal(facts, &old); err != nil {
		return nil, err
	}
	all := map[string]any{}
	for name, value := range old {
		all[name] = value
	}
	maps.Copy(all, changes)
	return json.Marshal(all)
}
