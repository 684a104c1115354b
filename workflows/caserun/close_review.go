package caserun

import (
	"slices"

	"gongzhi/internal/procedure"
)

// closeReview applies ActCloseReview: each unanswered task of the review ends as silence, in the name of the command's
// actor. It needs no gate, because no earlier release has accepted this command.
func (c Case) closeReview(cmd procedure.Command) {
	review, _ := c.def.ClosableReview()
	cause, act := procedure.DropCutOff, "结束会审"
	if cmd.Ground == procedure.GroundMeetingHeld {
		cause, act = procedure.DropOvertaken, "登记会议结果时结束会审"
	}

	for _, t := range c.liveTasks() {
		if t.round.stage.Name != review.Name {
			continue
		}

		c.noteMissedDeadline(c.ctx, t)
		dropped := t.close(cause, act+"，"+t.holder.Title()+procedure.Unanswered)
		t.state, t.answer = taskSilent, procedure.Silent
		c.emit(c.ctx, procedure.TaskClosed, cmd.Actor, cmd.ID, dropped)
		c.wakeRound(t.round)
	}
}

// wasCutOff reports whether ActCloseReview has ended the round.
func (r *Round) wasCutOff() bool {
	return slices.ContainsFunc(r.tasks, func(t *task) bool { return t.cause.IsCutOff() })
}
