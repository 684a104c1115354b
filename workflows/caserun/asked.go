package caserun

import (
	"slices"

	"gongzhi/internal/procedure"
)

// This file tells a workflow whom a stage has asked, and what they have answered.

// NotAsked returns the holders of a stage's seat who have had no task of that stage in this run of the workflow.
func (c Seats) NotAsked(stage procedure.Stage) []procedure.Holder {
	return slices.DeleteFunc(slices.Clone(c.Holders(stage.Seat, "")), func(h procedure.Holder) bool {
		//workflowcheck:ignore the order of the tasks does not change the result
		for _, t := range c.tasks {
			if t.round.stage.Name == stage.Name && t.added == "" && t.seat.IsSame(h) {
				return true
			}
		}
		return false
	})
}

// HasAnswer reports whether a holder has given an answer in the round, whatever the others have said. r may be nil.
func (r *Round) HasAnswer(answer procedure.Answer) bool {
	return r != nil && slices.ContainsFunc(r.tasks, func(t *task) bool {
		return t.state == taskDone && t.added == "" && t.answer == answer
	})
}
