package caserun

import (
	"cmp"

	"gongzhi/internal/procedure"
)

// learnOfGone handles the news that what a case is about no longer exists. It terminates the case, unless gone.Stage
// names a stage. In that stage an official then decides, once, whether the case goes on.
func (c Case) learnOfGone(gone procedure.Gone, command string) {
	stage, asks := c.def.Stage(gone.Stage)
	if !asks {
		c.setOutcome(procedure.Outcome{
			State:  procedure.Terminated,
			Result: gone.Why + "，不再办理",
		}, procedure.SystemEngine, command)
		return
	}

	stage.Segment = cmp.Or(c.segment, stage.Segment) // the case stays where it is on the progress bar
	c.opening[stage.Name] = true
	c.runDetached(func(lane Case) {
		var by procedure.Actor
		onCommand := func(a *askOptions) { a.command = command }
		if lane.Decide(stage, exactly(stage), About(gone.Why), AnsweredBy(&by), onCommand) == procedure.Object {
			lane.setOutcome(procedure.Outcome{
				State:  procedure.Terminated,
				Result: gone.Why + "，经街道决定不再办理",
			}, by, "")
		}
		c.opening[stage.Name] = false // later news asks again
	})
}
