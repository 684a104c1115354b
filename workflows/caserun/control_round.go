package caserun

import (
	"encoding/json"
	"slices"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/workflows/gate"
)

// This file lets the interpreter of definitions run and inspect a Round, which is one entry of a case into a stage,
// with its tasks and answers.

// Answer returns the answer with which the round has ended.
func (r *Round) Answer() procedure.Answer { return r.answer }

// Stage returns the stage as the round asks it.
func (r *Round) Stage() procedure.Stage { return r.stage }

// Form returns the facts of the form that came with the round's answer, or nil, and the unit and period
// that they are for.
func (r *Round) Form() (json.RawMessage, procedure.Set) { return r.facts, r.set }

// IsTakenBack reports whether the round has ended because the answer before it was taken back (撤回).
func (r *Round) IsTakenBack() bool { return r.undone != nil }

// IsReplaced reports whether the round has ended by AskAgain.
func (r *Round) IsReplaced() bool { return r.replaced }

// Explain sets the reason with which the round's tasks are closed when its condition of Until ends it.
func (r *Round) Explain(why string) { r.overtaken = why }

// JoinedCase returns the number of the case to which an answer of the round joins this one (并案), or "".
func (r *Round) JoinedCase() string {
	for _, t := range r.tasks {
		if t.state == taskDone && t.joins != "" {
			return t.joins
		}
	}
	return ""
}

// AnsweringUnits returns the names of the units whose answer the round has ended with, joined by 、. Added
// signers are left out.
func (r *Round) AnsweringUnits() string {
	var names []string
	for _, t := range r.tasks {
		if t.state == taskDone && t.added == "" && t.answer == r.answer && !slices.Contains(names, t.holder.UnitName) {
			names = append(names, t.holder.UnitName)
		}
	}
	return strings.Join(names, "、")
}

// Result converts the round's answer, assignees and return into the input of flow.Definition.Advance.
func (r *Round) Result() flow.Result {
	result := flow.Result{Answer: r.answer}
	if named := r.namedAssignees(); named != nil {
		result.Named = named[0]
		result.Also = named[1:]
	}
	if r.back != nil {
		result.ReturnTo = r.back.returnTo
		result.Mode = r.back.mode
	}
	return result
}

// AnsweredTasks returns the ids of the round's tasks that have been answered.
func (r *Round) AnsweredTasks() (ids []string) {
	for _, t := range r.tasks {
		if t.state == taskDone {
			ids = append(ids, t.id)
		}
	}
	return ids
}

// Asking describes an open round for a migration: its clock, the answers so far, and whether it has signers or helpers.
func (r *Round) Asking() *flow.Asking {
	asking := &flow.Asking{}
	if r.clock != nil {
		asking.Clock = r.clock.name
	}
	for _, t := range r.tasks {
		if t.state == taskDone && t.added == "" {
			asking.Given = append(asking.Given, t.answer)
		}
		asking.Signers = asking.Signers || (t.isLive() && (t.added != "" || t.owner != nil))
	}
	return asking
}

// RunRound asks a stage as Decide does, and returns its round, or nil if the case is over. The stage can return the
// case to those in back. led is the preceding round, whose answer can be taken back meanwhile, or nil.
func (c Control) RunRound(stage procedure.Stage, back []string, led *Round, opts ...Option) *Round {
	c.lane.chain = append(slices.Clone(back), stage.Name)
	return c.runRoundAfter(led, stage, opts...)
}

// ResumeRound is RunRound for the round r that was open at a checkpoint. moot is its condition of Until.
func (c Control) ResumeRound(r, led *Round, moot func() bool) *Round {
	r.moot = moot
	c.lane.previous = led
	r = c.finishRound(r, askOptions{})
	c.lane.previous = nil
	return r
}

// AfterTakeBack returns the option with which the stage of led is asked again, after its answer was taken
// back in the round r.
func AfterTakeBack(led, r *Round) Option {
	led.undone = r.undone
	return KeepingAnswers(led)
}

// KeepingTasks returns the option that keeps the answers of the tasks with these ids, or nil. A checkpoint has only the
// tasks of open rounds, so after one the holders of the others are asked again.
func (c Control) KeepingTasks(ids []string) []Option {
	var kept []*task
	for _, id := range ids {
		if t := c.tasks[id]; t != nil {
			kept = append(kept, t)
		}
	}
	if len(kept) == 0 {
		return nil
	}
	return []Option{func(a *askOptions) { a.keptAnswers = kept }}
}

// ForSet returns the option that tells a round for which unit and period its fields are filled in.
func ForSet(set procedure.Set) Option { return func(a *askOptions) { a.set = set } }

// FilingCommand returns the command with which the round's answer has brought the form of a child case, or "".
func (c Control) FilingCommand(r *Round) string {
	i := slices.IndexFunc(r.tasks, func(t *task) bool { return t.state == taskDone && t.answer == r.answer })
	if i < 0 {
		return ""
	}
	return c.filings[r.tasks[i].id]
}

// LastDay returns the last day of the round's period, or zero if it has none.
func (r *Round) LastDay() calendar.Date {
	if r.clock == nil {
		return calendar.Date{}
	}
	return r.clock.deadline.Day
}

// RedateRound recomputes the deadline of an open round, from the period rule or with on as its last day. It never
// shortens a period in which others may speak (see Stage.HearsOthers).
func (c Control) RedateRound(r *Round, rule calendar.Rule, on calendar.Date) {
	clock := r.clock
	if clock == nil {
		return
	}
	in := clock.countedFrom(clock.started, rule)
	in.On = on
	mayShorten := func() bool {
		return !r.stage.HearsOthers() &&
			(r.stage.Silence == procedure.Duty || c.UsesNewPath(gate.PeriodOfWorkIsShortened))
	}
	if p, ok := c.planDeadline(clock, "更正", in); ok && (p.Deadline.Due.After(clock.deadline.Due) || mayShorten()) {
		c.applyDeadline(clock, p, procedure.SystemEngine, "")
	}
}
