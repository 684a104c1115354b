package workflows

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"go.temporal.io/sdk/workflow"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// Flow is the workflow of every procedure defined as data. It interprets the definition that came with the filing, using the same verbs as all
// other procedures. A change here affects the running cases of every office: what a line records must not change without workflow.GetVersion.
func Flow(ctx workflow.Context, filing procedure.Filing) (procedure.Outcome, error) {
	var def flow.Definition
	if err := json.Unmarshal(filing.Text, &def); err != nil || !flow.Readable(def.Format) {
		panic(fmt.Sprintf("the definition of %s is for a later program: %v", filing.Case, err)) // an error would end the case for good
	}
	kind := def.Procedure()
	kind.Kind = filing.Kind
	text := filing.Text
	filing.Text = nil
	figures := map[string]int64{}
	var saved *flowCheckpoint
	if filing.Resume != nil {
		if err := decompress(filing.Resume.Flow, &saved); err != nil {
			return procedure.Outcome{}, fmt.Errorf("checkpoint of %s: %w", filing.Case, err)
		}
		filing.Resume = &saved.Resume
		maps.Copy(figures, filing.Figures)
	}
	filing.Figures = figures
	var matter flow.Facts
	describe := func() Facts {
		return Facts{Title: matter.Title, Communities: matter.Communities, Urgent: matter.Urgent}
	}
	k, err := openWithFacts(ctx, kind, filing, &matter, describe)
	if err != nil {
		return procedure.Outcome{}, err
	}
	c := flowCase{Case: k, flow: &def, text: &text, matter: &matter, entered: new([]flow.Entry),
		sets: &flow.Sets{}, changes: map[string]int{}, frames: &frames{}}
	c.main = c.Case
	c.receiveMigrations()
	if def.Joins() {
		c.receiveJoins()
	}
	workflow.Go(ctx, c.checkpointWhenLong)
	if saved == nil {
		c.walk(c.push(def.Order, nil))
	} else {
		c.walk(c.restore(saved))
	}
	if c.continued != nil {
		return procedure.Outcome{}, c.err
	}
	outcome, err := c.Close(procedure.Completed, "") // a line has said how it ends
	c.closeJoins(outcome.State)
	return outcome, err
}

type flowCase struct {
	Case
	flow   *flow.Definition
	text   *json.RawMessage // of the definition
	matter *flow.Facts
	sets   *flow.Sets
	beside *beside // the group of parallel lanes that this lane is in; nil: none
	period string  // the label of the current period of a repetition

	entered *[]flow.Entry  // the register entries that the case has written
	changes map[string]int // how often each version gate was passed; -1 once it takes the new path

	main   Case // on the workflow's own coroutine
	frames *frames
	at     *frame // this lane's current frame
}

// usesNewPathFromNow is usesNewPath with a new gate for each call, so that a case that passed earlier calls on older code
// switches at the next.
func (c flowCase) fromNow(change string) bool {
	if c.changes[change] < 0 {
		return !c.over()
	}
	c.changes[change]++
	if !c.since(fmt.Sprint(change, "-", c.changes[change])) {
		return false
	}
	c.changes[change] = -1 // the rest of the history is of this code
	return true
}

func (c flowCase) form() flow.Values {
	return c.matter.Values.With(append(c.flow.Unfilled(), flow.Communities(c.matter.Communities))...)
}

// answeredStep is an answered round that can be taken back (撤回), with the walk's position before it.
type step struct {
	from  flow.Walk
	round *round
}

// walk runs the lines of a frame until its list ends or is left. A restored frame resumes its current line.
func (c flowCase) walk(f *frame) flow.Walk {
	defer c.pop(f)
	c.at = f
	var again []Option
	for f.restored || !f.Walk.Over(f.list) && !c.over() && !c.moot() {
		carried := f.restored || c.reach(f)
		line, values := f.line(), f.values()
		var result flow.Result
		var asked *round
		switch {
		case !carried:
		case line.Ask == nil:
			if why := c.flow.FailedCount(line, values); why != "" && c.fromNow("flow-failed-count") {
				again = append(again, because(why))
			}
			result = c.carryOut(line, values, f.Walk.Known)
		default:
			if f.takeRestored() {
				asked = c.resumeStage()
			} else {
				asked = c.stage(line, values, f.last.round, again)
			}
			f.round = nil
			again = nil
			if asked == nil || c.moot() {
				return f.Walk
			}
			result = asked.result()
			result.Learnt = c.filled(asked)
		}
		line, values = f.line(), f.values() // the case may have been migrated meanwhile
		var answered step
		switch r := asked; {
		case r == nil:
		case r.undone != nil:
			f.last.round.undone = r.undone
			c.abandon(line)
			f.Walk, again, f.last = f.last.from, []Option{keeping(f.last.round)}, step{}
			continue
		case r.replaced:
			c.abandon(line)
			again = []Option{keeping(r)}
			continue
		case r.answer == procedure.Silent && c.silenceConsents(line, values): // it was asked by older code
			f.last = step{}
			continue
		case r.stage.CanTakeBack && r.answer != procedure.Silent:
			answered = step{f.Walk, r}
		}
		next, acts := c.flow.Advance(f.Walk, f.list, result, f.form, flow.Change{Form: c.form(), Filled: asked != nil && asked.facts != nil,
			Allowed: func() bool { return c.fromNow("flow-reevaluate") }})
		for _, a := range acts {
			c.applyAct(a, c.form().With(next.Known...))
		}
		if asked != nil {
			c.followUp(line.Ask.Answer(asked.answer), asked, values)
		}
		f.Walk, f.last = next, answered
	}
	return f.Walk
}

// reach begins the current line of a frame, and reports whether its condition holds.
func (c flowCase) reach(f *frame) bool {
	f.form = c.form()
	carried := f.values().Hold(f.line().When)
	f.Reach(f.line().Name, carried)
	return carried
}

// silenceConsents reports whether a stage must wait for its answer although its line says to go on. The checker refuses such a line, but
// versions that were published under an earlier checker stay in force.
func (c flowCase) silenceConsents(line flow.Line, values flow.Values) bool {
	return line.Ask.Lapses(values) && c.flow.SilenceConsents(line.Name, values) != nil && c.fromNow("flow-silence")
}

// stopLineClock stops the clock of a stage that is cancelled by a take-back or a migration.
func (c flowCase) abandon(line flow.Line) { c.Stop(c.running(line.Name)) }

func (c flowCase) offering(line flow.Line, values flow.Values) procedure.Stage {
	stage, _ := c.def.Stage(line.Name)
	offered := line.Ask.Offered(values)
	stage.Options = slices.DeleteFunc(slices.Clone(stage.Options), func(o procedure.Option) bool {
		return o.Effect != procedure.Back && !slices.ContainsFunc(offered, func(a flow.Answer) bool { return a.Answer == o.Answer })
	})
	return stage
}

// runStageLine runs a round of a line's stage. led is the round whose answer can be taken back meanwhile.
func (c flowCase) stage(line flow.Line, values flow.Values, led *round, again []Option) *round {
	s, stage := line.Ask, c.offering(line, values)
	unit, subject := values.Get(flow.Unit), c.period
	if s.Who.At != flow.Unit {
		subject = unit.Text + subject
	}
	opts := append([]Option{Until(c.moot), About(subject), counted(unit.Is), forSet(c.flow.SetAt(line.Name, values))}, again...)
	named := values.Get(s.Who.At).Holders
	if c.flow.ChoosesPeople(s.Who) {
		opts = append(opts, toEach(named))
	} else if stage.Seat.Where == procedure.AtTarget {
		opts = append(opts, To(&named[0]))
		if named[0].Role != "" {
			stage.Seat.Role = named[0].Role
		}
	}
	if s.Lapses(values) {
		stage.Silence = procedure.Noted
	}
	if c.silenceConsents(line, values) {
		stage.Silence = procedure.Duty
	}
	switch {
	case s.On != "": // a correction may have led back here after the clock was stopped
		c.applyAct(flow.Act{Do: flow.Start, Clock: s.On}, values)
	case len(s.Within) > 0:
		stage.Within = new(c.span(values.Period(s.Within)))
	case s.Due != "":
		opts = append(opts, DueOn(c.date(values.Get(s.Due))))
	}
	c.lane.chain = append(slices.Clone(s.Back), line.Name)
	return c.after(led, stage, append(opts, func(a *asking) { a.round = &c.at.round })...)
}

func (c flowCase) resumeStage() *round {
	r := c.at.round
	r.moot = c.moot
	c.lane.led = c.at.last.round
	r = c.finishRound(r, asking{})
	c.lane.led = nil
	return r
}

func (r *round) result() flow.Result {
	result := flow.Result{Answer: r.answer}
	if named := r.named(); named != nil {
		result.Named = named[0]
		result.Also = named[1:]
	}
	if r.back != nil {
		result.ReturnTo = r.back.returnTo
		result.Mode = r.back.mode
	}
	return result
}
