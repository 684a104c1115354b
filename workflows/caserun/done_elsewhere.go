package caserun

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// RecordDone records that a stage ended with an answer on a day, without opening a task. It is for a step that another
// body has taken, and whose day an earlier answer has entered. source names where that day comes from. The lane's
// next stages start from that day.
func (c Deadlines) RecordDone(stage procedure.Stage, answer procedure.Answer, day calendar.Date, source string) {
	c.once("done "+stage.Name, func() {
		c.Corrections().StopCatchingUp()
		c.rounds[stage.Name]++
		round := c.rounds[stage.Name]
		c.emit(c.ctx, procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{
			Stage:   stage.Name,
			Title:   stage.Title,
			Segment: stage.Segment,
			Round:   round,
		})

		left := procedure.Left{
			Stage:  stage.Name,
			Title:  stage.Title,
			Round:  round,
			Answer: answer,
			Text:   procedure.WithoutWeekdays(day.Long()) + "办理，" + source,
		}
		if day.Before(c.Today()) {
			left.Happened = &procedure.Happened{Day: day}
		}
		c.emit(c.ctx, procedure.StageLeft, procedure.SystemEngine, "", left)
	})
	c.ReachedOn(day)
}
