package workflows

import (
	"slices"

	"gongzhi/procedure"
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

// isChanging reports whether the lines of a change are under way.
func (c flowCase) isChanging() bool {
	return slices.ContainsFunc(c.def.Stages, func(s procedure.Stage) bool { return c.opening[s.Name] })
}
