package interpreter

import (
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/workflows/caserun"
)

// This file reacts to the correction of a wrong value in the form. Unlike a procedure in Go, the interpreter does not
// rerun a section of code. The server names the steps (lines) that the correction affects. Each list of steps that has
// passed one of them goes back to it, and keeps the results that still hold (flow.Definition.Rewind). Other parallel
// branches keep their tasks.

// followCorrection updates all that the case has copied from the form, and sends back the lists whose path changes.
func (c flowCase) followCorrection(made procedure.Correction) {
	if len(c.frames.active) == 0 {
		return
	}

	root := c.frames.active[0]
	c.restateFrames(made)
	for _, e := range c.flow.Entries(slices.DeleteFunc(slices.Clone(made.Entries), func(row procedure.Registered) bool {
		return !row.Withdrawn
	})) {
		*c.entered = flow.WithoutEntry(*c.entered, e)
		c.EarlyEnd().SetCleanup(c.flow.Cleanup(*c.entered))
	}

	for _, letter := range made.Letters {
		c.noteLetter(letter)
	}
	if made.Rework != nil {
		c.keepObjectionsUndecided(made.Rework.Notices)
		c.rewindFrames(root, c.flow.NewRedo(made))
	}

	isCorrected := func(name string) bool { return slices.Contains(made.Fields, name) }
	rerouted := slices.ContainsFunc(c.flow.RoutingFields(), isCorrected)
	if rerouted || made.Rework != nil {
		c.LeaveLead("本办件已更正")
	}

	var before flow.Facts
	c.Fail(json.Unmarshal(made.FactsBefore, &before))
	c.recomputeClocks(before.Values.With(root.Walk.Known...), c.facts.Values.With(root.Walk.Known...))
	for _, f := range slices.Clone(c.frames.active) {
		c.redateStage(f, before.Values.With(f.Walk.Known...))
	}

	if rerouted {
		c.NotifyFollowers(procedure.JoinReleased)
	}
}

// restateFrames gives the running lists and the totals the corrected values.
func (c flowCase) restateFrames(made procedure.Correction) {
	r := flow.Restatement{Form: c.formValues(), Fields: made.Fields, Sets: c.sets}
	for _, lane := range made.Lanes {
		corrected := flow.CorrectedLane{Stage: lane.Stage, Set: lane.Set}
		c.Fail(json.Unmarshal(lane.Facts, &corrected.Values))
		r.Lanes = append(r.Lanes, corrected)
	}
	c.sets.Correct(c.flow, r.Lanes, r.Form)
	root := c.frames.active[0]
	c.flow.Restate(root.Track, root.list, r, nil)
	for _, f := range c.frames.active {
		f.form, f.last = r.Form, f.last.restate(f.Walk, f.list)
		f.learnt = c.flow.CorrectKnown(f.learnt, r.Lanes)
		f.repetition.Known = c.flow.CorrectKnown(f.repetition.Known, r.Lanes)
	}
}

// restate returns s updated for a correction. It takes the corrected path and values from w, the walk through list that
// has continued after s.
func (s answeredStep) restate(w flow.Walk, list []flow.Line) answeredStep {
	s = s.migrate(w, list)
	if s.round != nil {
		isAnswer := func(v flow.Value) bool { return v.Name == s.round.Stage().Name }
		s.from.Known = s.from.Known.With(slices.DeleteFunc(slices.Clone(w.Known), isAnswer)...)
	}
	return s
}

// rewindFrames finds the outermost lists within f that redo sends back, sets where each resumes, and ends its current
// line.
func (c flowCase) rewindFrames(f *frame, redo flow.Redo) {
	track := redo.TrackToRewind(f.Track, f.list)
	if !redo.Concerns(track, f.list) {
		for _, inner := range c.framesWithin(f) {
			c.rewindFrames(inner, redo.Within(inner.Track))
		}
		return
	}

	for _, o := range c.frames.active {
		if o.round != nil {
			o.Asking = &flow.Asking{Signed: o.round.AnsweredTasks()}
		}
	}

	f.rewound = c.flow.Rewind(track, f.list, redo)
	for _, clock := range c.flow.Clocks {
		if c.RunningClock(clock.Name) == nil {
			f.rewound.Stopped = append(f.rewound.Stopped, clock.Name)
		}
	}

	for _, o := range c.frames.active {
		o.Asking = nil
		if o.round != nil && o.isRewinding() {
			o.round.Explain(caserun.WhyReplaced)
		}
		c.WakeIfDue(o.lane) // the command's reply waits for the new tasks
	}
}

// isRewinding reports whether f or a list around it is about to go back. f may be nil.
func (f *frame) isRewinding() bool {
	return f != nil && (f.rewound != nil || f.outer.isRewinding())
}

// walk runs a frame's lines until its list ends or a line jumps out, removes the frame, and returns the final position.
// After a correction it may go back.
func (c flowCase) walk(f *frame) flow.Walk {
	defer c.popFrame(f)
	c.frame = f
	for {
		w := c.walkLines(f)
		if f.rewound == nil || c.IsOver() {
			return w
		}
		*f.Track = *f.rewound
		f.rewound = nil
		f.last = answeredStep{}
		f.learnt = nil
	}
}

// takeOverLine moves the walk past its current line, reusing a result that is still valid after a correction. It
// repeats none of the line's effects, except stopping a clock that the new walk has started again.
func (c flowCase) takeOverLine(f *frame, result flow.Result) {
	line := f.line()
	next, acts := c.flow.Advance(f.Walk, f.list, result, f.form, flow.Change{Form: f.form})
	if line.Clock != nil {
		acts = append(acts, *line.Clock)
	}
	for _, a := range acts {
		if a.Do == flow.Stop && slices.Contains(f.Stopped, a.Clock) {
			c.applyClockAct(a, nil)
		}
	}
	f.Move(f.list, next, result)
	f.last = answeredStep{}
}

// lapseStanding discards the reusable results that a new answer to the current line makes outdated, in the line's list
// and in the enclosing lists.
func (c flowCase) lapseStanding(filled bool) {
	for f := c.frame; f != nil; f = f.outer {
		c.flow.LapseStanding(f.Track, c.frame.line(), filled)
	}
}

// redateStage gives the open stage of a frame the period or the last day of the corrected form. before are the
// uncorrected values.
func (c flowCase) redateStage(f *frame, before flow.Values) {
	if f.round == nil || f.isRewinding() {
		return
	}
	s, values := f.line().Ask, f.values()
	switch due := values.Get(s.Due); {
	case len(s.Within) > 0 && values.Period(s.Within).Length() != before.Period(s.Within).Length():
		c.RedateRound(f.round, calendar.Within(values.Period(s.Within).Length()), calendar.Date{})
	case due.Is != "" && due.Is != f.round.LastDay().String():
		c.RedateRound(f.round, calendar.Rule{}, c.parseDate(due))
	}
}

// keepObjectionsUndecided checks whether the objections to a display that a correction repeats are being investigated.
// If so, the investigation is run again after the new display, even if every objection has its reply.
func (c flowCase) keepObjectionsUndecided(displays []string) {
	for _, name := range displays {
		stage := c.flow.Line(name).Show.Objections
		isInvestigating := func(f *frame) bool { return f.round != nil && f.round.Stage().Name == stage }
		if slices.ContainsFunc(c.frames.active, isInvestigating) {
			c.KeepObjectionsUndecided()
		}
	}
}
