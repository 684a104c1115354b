package interpreter

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
)

// This file handles changes that officials enter after a case has been approved, such as a new income of a household
// that receives a benefit.

// runChange runs the steps of a stage that is started on demand (flow.Stage.Anytime). They get a frame of their own
// outside the recorded position of the case (its track), so the case is neither saved nor migrated meanwhile.
func (c flowCase) runChange(stage procedure.Stage) {
	if len(c.frames.active) == 0 {
		return
	}
	known := c.frames.active[0].Walk.Known
	c.change = stage
	f := c.pushFrame(c.flow.Order, known)
	f.Walk = c.flow.BeginChange(stage.Name, known)
	c.walk(f)
}

// followUpdate moves the running clocks, waits and deadlines whose day a stage has updated. before is the form as
// that stage saw it.
func (c flowCase) followUpdate(before flow.Values) {
	c.recomputeClocks(before, before.With(c.facts.Values...))
	for _, f := range slices.Clone(c.frames.active) {
		if f.Walk.IsOver(f.list) {
			continue
		}
		line := f.line()
		was := f.values()
		is := c.formValues().With(f.Walk.Known...)
		switch {
		case line.Wait != nil && f.lane.IsWaiting() && is.Get(line.Wait.Until).Is != was.Get(line.Wait.Until).Is:
			f.form, f.waitMoved = c.formValues(), true
			c.WakeIfDue(f.lane) // the command's reply waits for the new wait
		case f.round != nil && is.Get(line.Ask.Due).Is != was.Get(line.Ask.Due).Is:
			f.form = c.formValues()
			c.redateStage(f, was)
		}
	}
}
