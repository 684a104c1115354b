package cases

import (
	"context"
	"errors"
	"strings"

	"gongzhi/calendar"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// deferred is the result of a meeting that puts a case off (暂缓). It answers no task: the secretariat pauses the period
// of the decision, and the answer of a later meeting ends that period.
const deferred procedure.Answer = "deferred"

// deferCase records that the meeting of a day has put a case off. It closes the review, and deletes a result that was
// entered before.
func (s *Service) deferCase(
	ctx context.Context, call idempotency.Call, loaded Loaded, by procedure.Actor, day calendar.Date, reason string,
) error {
	if strings.TrimSpace(reason) == "" {
		return procedure.Invalidf("opinion.required", "请填写暂缓的理由。")
	}
	loaded, err := s.closeReviewForResult(ctx, call, loaded, by)
	if err != nil {
		return err
	}

	task, _ := loaded.findMeetingTask()
	pause := procedure.Command{
		Case:     loaded.Case.Number,
		Action:   procedure.ActPause,
		Actor:    by,
		Ground:   procedure.GroundDeferred,
		Happened: &procedure.Happened{Day: day, Backfilled: meetsPassedDeadline(task, day, loaded.Now)},
	}
	if no := loaded.WithSnapshot().Snapshot.May(pause); no != nil {
		return no
	}

	// For the system, the copy goes to the superior of the task's holder, whose deadline the meeting's day has met.
	if err := s.addBackfillCopy(ctx, loaded, task, procedure.SystemEngine, &pause); err != nil {
		return err
	}

	stored, err := s.storeWithInput(ctx, call.Part("pause"), loaded.Case, nil, pause, Input{Opinion: reason})
	if err != nil {
		return err
	}

	// A stored command is delivered even if this request fails, so the entry must not wait for the engine's reply.
	if err := s.deleteEntry(ctx, task); err != nil {
		return err
	}
	err = RequireDone(s.deliver(ctx, *stored, nil))
	if errors.Is(err, ErrUnconfirmed) {
		return procedure.Conflictf("meeting.deferring", "本件的暂缓已提交，正在处理，请稍后刷新查看。")
	}
	return err
}

// deleteEntry deletes the result that is entered for a task, if there is one. An assistant's preparation stays.
func (s *Service) deleteEntry(ctx context.Context, task record.Task) error {
	entry, err := s.Preparations().FindReadable(ctx, preparations.IDOfTask(task.ID))
	switch {
	case procedure.IsNotFound(err):
		return nil
	case err != nil || entry.Sheet == nil:
		return err
	}
	return s.Drafts.DeletePreparation(ctx, entry.ID)
}
