package caserun

import (
	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// RecordOwnConsent records that the filer, who holds the post of a stage herself, has agreed to it with her filing. It
// opens no task. The stage's end names her in that post. day is the earlier day on which she agreed, or zero.
func (c Case) RecordOwnConsent(stage procedure.Stage, day calendar.Date) {
	c.once("own "+stage.Name, func() {
		c.rounds[stage.Name]++
		round := c.rounds[stage.Name]
		c.emit(c.ctx, procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{
			Stage:   stage.Name,
			Title:   stage.Title,
			Segment: stage.Segment,
			Round:   round,
		})

		filer := c.filing.Initiator
		by := procedure.Actor{User: filer.User, Name: filer.Name, Unit: filer.Unit, Role: stage.Seat.Role}
		left := procedure.Left{
			Stage:  stage.Name,
			Title:  stage.Title,
			Round:  round,
			Answer: procedure.Agree,
			Own:    true,
			Text:   "同意（发起人兼任" + stage.Seat.Role.Title() + "，发起时一并登记）",
		}
		if !day.IsZero() && day.Before(c.Today()) {
			left.Happened = &procedure.Happened{Day: day}
		}
		c.emit(c.ctx, procedure.StageLeft, by, "", left)
	})
}
