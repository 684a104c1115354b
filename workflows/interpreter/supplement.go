package interpreter

import (
	"gongzhi/procedure/flow"
	"gongzhi/workflows/caserun"
)

// supplementGround is why the clocks of a case stand still while its applicant corrects the application
// (flow.Supplement).
const supplementGround = "等申请人补正"

// followSupplement pauses the periods of the case at a line that waits for the applicant's correction, and resumes them
// at any other. It depends on the line alone, so it also holds if a 更正 or a migration leads away. A clock that ends
// the case, or that ends on a filed day, keeps running.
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
				c.Deadlines().RedateFrom(clock, "补正以后重新起算", c.Now(), clock.Deadline().Rule)
			}
		}
	}
}

func isHeldForSupplement(clock *caserun.Clock) bool {
	ground, _ := clock.HeldFor()
	return ground == supplementGround
}
