// Package interpreter runs the procedures that districts define as data (package flow), all with one workflow.
package interpreter

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/workflows/caserun"
	"gongzhi/workflows/gate"
)

// Flow is the workflow of every procedure defined as data. It interprets the definition that came with the filing, and
// calls the same methods of caserun.Case as the procedures written in Go. A change here affects the running cases of
// every office, so the events that a step records must not change without a version gate (package gate).
func Flow(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var def flow.Definition
	if err := json.Unmarshal(filing.Text, &def); err != nil || !flow.IsReadableFormat(def.Format) {
		// an error would end the case for good
		panic(fmt.Sprintf("the definition of %s is for a later program: %v", filing.Case, err))
	}

	def = *def.Expand()
	kind := def.Procedure()
	kind.Kind = filing.Kind
	text := filing.Text
	filing.Text = nil
	figures := map[string]int64{}

	var saved *flowCheckpoint
	if filing.Resume != nil {
		if err := caserun.ReadCheckpoint(filing, &saved); err != nil {
			return procedure.Outcome{}, err
		}
		filing.Resume = &saved.Resume
		maps.Copy(figures, filing.Figures)
	}

	filing.Figures = figures
	var facts flow.Facts
	describe := func() caserun.Facts {
		return caserun.Facts{Title: facts.Title, Communities: facts.Communities, Urgent: facts.Urgent}
	}
	base, err := caserun.Open(ctx, kind, filing, &facts, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}

	c := flowCase{
		Control: caserun.Control{Case: base},
		flow:    &def,
		text:    &text,
		facts:   &facts,
		entered: new([]flow.Entry),
		grants:  new([]procedure.IssuedLetter),
		sets:    &flow.Sets{},
		changes: map[gate.Series]int{},
		frames:  &frames{},
	}

	c.main = c.Case
	c.Interpret(caserun.Interpreter{
		Amend:    func(lane caserun.Case, stage procedure.Stage) { c.onLane(lane).runChange(stage) },
		Migrate:  func(lane caserun.Case, cmd procedure.Command) error { return c.onLane(lane).migrateTo(cmd) },
		Position: c.position,
	})

	c.OnCorrection(func(lane caserun.Case, made procedure.Correction) { c.onLane(lane).followCorrection(made) })
	if def.Joins() {
		c.ReceiveJoins()
	}
	c.CheckpointWhenLong(c.hasTooManyLanesToRecover, c.canSave, c.saveCheckpoint)

	if saved == nil {
		c.walk(c.pushFrame(def.Order, nil))
	} else {
		c.walk(c.restoreCheckpoint(saved))
	}

	if err := c.Continuation(); err != nil {
		return procedure.Outcome{}, err
	}
	outcome, err := c.Close(procedure.Completed, "") // a line has said how it ends
	c.CloseJoins(outcome.State)
	return outcome, err
}

type flowCase struct {
	caserun.Control
	flow   *flow.Definition
	text   *json.RawMessage // the definition's JSON, for checkpoints
	facts  *flow.Facts
	sets   *flow.Sets
	group  *laneGroup      // the group of parallel lanes that this lane is in; nil: none
	period string          // the label of the current period of a repetition
	change procedure.Stage // the stage with which this lane's change began, with the seat of the post that started it

	entered *[]flow.Entry // the register entries that the case has written
	// grants are the letters of grant that a refusal would void. The list is emptied when the execution or the periods
	// begin.
	grants  *[]procedure.IssuedLetter
	changes map[gate.Series]int // how often each version gate was passed; -1 once it takes the new path

	main   caserun.Case // on the workflow's own coroutine
	frames *frames
	frame  *frame // this lane's current frame
}

// onLane returns the same case for use on the lane.
func (c flowCase) onLane(lane caserun.Case) flowCase {
	c.Case = lane
	return c
}

// usesNewPathFromNow reports whether the case takes the new code path of a change. Unlike UsesNewPath it decides anew
// at each call, so a running case switches at its first call after an upgrade, and then stays on the new path.
func (c flowCase) usesNewPathFromNow(change gate.Series) bool {
	if c.changes[change] < 0 {
		return !c.IsOver()
	}
	c.changes[change]++
	if !c.UsesNewPath(change.At(c.changes[change])) {
		return false
	}
	c.changes[change] = -1 // the rest of the history is of this code
	return true
}

// formValues returns the form's current values and the case's communities. Fields filled in per lane are empty:
// see flow.Walk.Known.
func (c flowCase) formValues() flow.Values {
	return c.facts.Values.With(append(c.flow.EmptyLaneValues(), flow.Communities(c.facts.Communities))...).
		With(c.flow.ExecutionMark(c.State())...)
}

// answeredStep is an answered round that can be taken back (撤回), with the walk's position before it.
type answeredStep struct {
	from  flow.Walk
	round *caserun.Round
}

// walkLines runs a frame's lines (the steps of a definition) until its list ends, a line jumps out or the lane is
// cancelled, and returns the position. A frame that was restored from a checkpoint resumes its current line.
func (c flowCase) walkLines(frame *frame) flow.Walk {
	var again []caserun.Option
	for frame.restored || (!frame.Walk.IsOver(frame.list) && !c.IsOver() && !c.isLaneCancelled()) {
		carried := frame.restored || c.beginLine(frame)
		line, values := frame.line(), frame.values()
		if !frame.restored {
			c.followSupplement(line, values)
		}

		var result flow.Result
		var asked *caserun.Round
		var stands, filled bool
		frame.standing, stands = frame.TakeStanding(line.Name)
		switch {
		case !carried:
		case stands && len(frame.standing.Inner)+len(frame.standing.Signed) == 0 && line.Each == nil:
			c.takeOverLine(frame, frame.standing.Result)
			continue
		case line.Ask == nil:
			if why := c.flow.ExplainFailedCount(line, values); why != "" && c.usesNewPathFromNow(gate.FlowFailedCount) {
				again = append(again, caserun.WithFailedCount(why))
			}
			result = c.runLineWithTotals(line, values, frame.Walk.Known)
		default:
			if frame.takeRestored() {
				asked = c.ResumeRound(frame.round, frame.last.round, c.isLaneCancelled)
			} else {
				asked = c.runStageLine(line, values, frame.last.round,
					slices.Concat(c.KeepingTasks(frame.standing.Signed), again))
			}
			frame.round = nil
			again = nil
			if asked == nil || c.isLaneCancelled() {
				return frame.Walk
			}
			result = asked.Result()
			result.Learnt = slices.Concat(c.takeFilledFields(asked),
				c.flow.AnsweringUnit(line.Name, asked.AnsweringUnits()))
			form, _ := asked.Form()
			filled = form != nil
			c.lapseStanding(filled)
		}

		line, values = frame.line(), frame.values() // the case may have been migrated meanwhile
		var answered answeredStep
		switch r := asked; {
		case r == nil:
		case r.IsTakenBack():
			c.stopLineClock(line)
			frame.Walk = frame.last.from
			again = []caserun.Option{
				caserun.AfterTakeBack(frame.last.round, r),
			}
			frame.last = answeredStep{}
			continue
		case r.IsReplaced():
			c.stopLineClock(line)
			again = []caserun.Option{caserun.KeepingAnswers(r)}
			continue
		case r.Answer() == procedure.Silent && c.wouldSilenceConsent(line, values): // it was asked by older code
			frame.last = answeredStep{}
			continue
		case r.Stage().CanTakeBack && r.Answer() != procedure.Silent:
			answered = answeredStep{frame.Walk, r}
		}

		next, acts := c.flow.Advance(frame.Walk, frame.list, result, frame.form, flow.Change{
			Form:    c.formValues(),
			Filled:  filled,
			Allowed: func() bool { return c.usesNewPathFromNow(gate.FlowReevaluates) },
		})

		for _, a := range acts {
			c.applyClockAct(a, c.formValues().With(next.Known...))
		}
		if asked != nil {
			c.applyAnswerEffects(line.Ask, asked, filled, values)
		}

		frame.Move(frame.list, next, result)
		frame.last = answered
	}
	return frame.Walk
}

// beginLine copies the current form into f, marks f's current line as reached, and reports whether that
// line's condition holds.
func (c flowCase) beginLine(f *frame) bool {
	f.form = c.formValues()
	carried := f.values().Hold(f.line().When)
	f.Reach(f.line().Name, carried)
	return carried
}

// wouldSilenceConsent reports whether letting a stage end unanswered would amount to consent, so that it must wait for
// its answer. The checker refuses such a line, but versions that were published under an earlier checker stay in force.
// The call passes a version guard, so it must not be moved or repeated.
func (c flowCase) wouldSilenceConsent(line flow.Line, values flow.Values) bool {
	return line.Ask.Lapses(values) && c.flow.SilenceConsents(line.Name, values) != nil &&
		c.usesNewPathFromNow(gate.FlowSilenceIsNoConsent)
}

// stopLineClock stops the running clock that has the line's name, if any. It is used when a take-back or a migration
// cancels the stage.
func (c flowCase) stopLineClock(line flow.Line) { c.StopClock(c.RunningClock(line.Name)) }

func (c flowCase) stageWithOfferedAnswers(line flow.Line, values flow.Values) procedure.Stage {
	stage := c.Declared(line.Name)
	isTooEarly := func(a flow.Answer) bool { return c.flow.IsTooEarly(line, a, values) }
	offered := slices.DeleteFunc(line.Ask.OfferedAnswers(values), isTooEarly)
	stage.Options = slices.DeleteFunc(slices.Clone(stage.Options), func(o procedure.Option) bool {
		return line.Ask.Answer(o.Answer) != nil &&
			!slices.ContainsFunc(offered, func(a flow.Answer) bool { return a.Answer == o.Answer })
	})
	return stage
}

// runStageLine runs one round of a line's stage and returns it, or nil if the case is over. led is the preceding round,
// whose answer can be taken back meanwhile; again holds extra options for a stage that is asked again.
func (c flowCase) runStageLine(
	line flow.Line, values flow.Values, led *caserun.Round, again []caserun.Option,
) *caserun.Round {
	s, stage := line.Ask, c.stageWithOfferedAnswers(line, values)
	unit, subject := values.Get(flow.Unit), c.period
	if s.Who.At != flow.Unit {
		subject = unit.Text + subject
	}

	opts := append([]caserun.Option{
		caserun.Until(c.isLaneCancelled),
		caserun.About(subject),
		caserun.InSeries(unit.Is),
		caserun.ForSet(c.flow.SetAt(line.Name, values)),
	}, again...)

	named := values.Get(s.Who.At).Holders
	if s.Anytime {
		stage.Seat, stage.Segment = c.change.Seat, c.change.Segment
	}
	if leader := s.Who.LeaderOf(values); leader != "" {
		stage.Seat.User = leader
	}

	people := c.flow.PeopleOf(s.Who, values)
	if len(people) > 0 && (!s.Anytime || stage.Seat.Where == procedure.AtFiler) {
		opts = append(opts, caserun.ToPeople(people))
	} else if stage.Seat.Where == procedure.AtTarget {
		opts = append(opts, caserun.To(&named[0]))
		stage.Seat.Role = cmp.Or(named[0].Role, stage.Seat.Role)
	}

	if s.Lapses(values) {
		stage.Silence = procedure.Noted
	}
	if c.wouldSilenceConsent(line, values) {
		stage.Silence = procedure.Duty
	}
	stage.MustReach = stage.FallsToHead() && (s.Coauthor || c.flow.EffectOfSilence(line.Name, values).Ends)

	switch {
	case s.On != "": // a correction may have led back here after the clock was stopped
		c.applyClockAct(flow.Act{Do: flow.Start, Clock: s.On}, values)
	case len(s.Within) > 0:
		stage.Within = new(c.RegisterSpan(values.Period(s.Within)))
	case s.Due != "":
		opts = append(opts, caserun.DueOn(c.parseDate(values.Get(s.Due))))
	}

	return c.RunRound(stage, s.Back, led, append(opts, caserun.Tracking(&c.frame.round))...)
}
