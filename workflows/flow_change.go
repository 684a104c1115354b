package workflows

import (
	"slices"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// receiveChanges makes the case run the lines of a stage that is started during its execution (flow.Stage.Anytime). They have a frame
// of their own, outside the case's track, so the case is neither saved nor migrated meanwhile.
func (c flowCase) receiveChanges() {
	c.interpretAmendment = func(k Case, stage procedure.Stage) {
		if len(c.frames.active) == 0 {
			return
		}
		known := c.frames.active[0].Walk.Known
		beside := c
		beside.Case, beside.change = k, stage
		f := beside.pushFrame(c.flow.Order, known)
		f.Walk = c.flow.BeginChange(stage.Name, known)
		beside.walk(f)
	}
}

// followUpdate moves the running clocks, waits and deadlines whose day a stage has updated. before is the form as that stage saw it.
func (c flowCase) followUpdate(before flow.Values) {
	c.recomputeClocks(before, before.With(c.matter.Values...))
	for _, f := range slices.Clone(c.frames.active) {
		if f.Walk.IsOver(f.list) {
			continue
		}
		line, was, is := f.line(), f.values(), c.formValues().With(f.Walk.Known...)
		switch {
		case line.Wait != nil && f.lane.wait != nil && is.Get(line.Wait.Until).Is != was.Get(line.Wait.Until).Is:
			f.form, f.waitMoved = c.formValues(), true
			if c.parked[f.lane] != nil { // the command's reply waits for the new wait
				c.markBusy(f.lane)
			}
		case f.round != nil && is.Get(line.Ask.Due).Is != was.Get(line.Ask.Due).Is:
			f.form = c.formValues()
			c.redateStage(f, was)
		}
	}
}

// isChanging reports whether the lines of a change are under way.
func (c flowCase) isChanging() bool {
	return slices.ContainsFunc(c.def.Stages, func(s procedure.Stage) bool { return c.opening[s.Name] })
}
