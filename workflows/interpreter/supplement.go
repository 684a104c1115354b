package interpreter

import (
	"gongzhi/internal/procedure/flow"
	"gongzhi/workflows/caserun"
)

// supplementGround is the reason recorded for pausing the deadlines (clocks) of a case: "waiting for the applicant to
// complete the application" (flow.Supplement).
const supplementGround = "等申请人补正"

// followSupplement pauses the deadlines of the case at a step that waits for the applicant to complete the application,
// and resumes them at any other step. It looks only at the current step, so it also works if a correction (更正) or a
// migration moves the case elsewhere. A clock keeps running if it ends the case or ends on a day given in the form.
func (c flowCase) followSupplement(line flow.Line, values flow.Values) {
	for _, def := range c.flow.Clocks {
		clock := c.RunningClock(def.Name)
		switch {
		case clock == nil || def.Lapses != "" || values.Get(def.Until).Is != "" || line.End != nil:
		case c.flow.AwaitsApplicant(line):
			if clock.IsPausable() && clock.Deadline().Due.After(c.Now()) { // a missed deadline stays missed
				c.Deadlines().Pause(def.Name, supplementGround, "")
			}
		case isHeldForSupplement(clock):
			c.Deadlines().Resume(def.Name)
			if c.flow.WasIncomplete(values) {
				c.Deadlines().RedateFrom(clock, "补正后重新起算", c.Now(), clock.Deadline().Rule)
			}
		}
	}
}

func isHeldForSupplement(clock *caserun.Clock) bool {
	ground, _ := clock.HeldFor()
	return ground == supplementGround
}
