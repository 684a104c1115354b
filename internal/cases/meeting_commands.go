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

// This file has the commands that a secretariat gives: it closes a review, and puts a case off.

// CloseReviewForResult closes the review unless the meeting's task is open already, and returns the case with that
// task.
func (s *Service) CloseReviewForResult(
	ctx context.Context, call idempotency.Call, loaded Loaded, by procedure.Actor,
) (Loaded, error) {
	if _, isAtMeeting := loaded.FindMeetingTask(); isAtMeeting {
		return loaded, nil
	}

	action := CaseAction{Action: procedure.ActCloseReview, isAfterMeeting: true}
	err := RequireDone(s.ActOnCase(ctx, call.Part("review"), loaded.Case.Number, action))
	if errors.Is(err, ErrUnconfirmed) {
		return loaded, procedure.Conflictf("meeting.closing", "正在结束本件的会审，请稍后重新提交。")
	}
	if err != nil {
		return loaded, err
	}

	if loaded, err = s.LoadWithoutDeadlines(ctx, loaded.Case.Number); err != nil {
		return loaded, err
	}
	if _, isAtMeeting := loaded.FindMeetingTask(); !isAtMeeting {
		return loaded, errNotAtMeeting
	}
	if no := loaded.CheckEntering(by); no != nil {
		return loaded, no
	}
	return loaded, nil
}

// DeferCase records that the meeting of a day has put a case off. It closes the review, and deletes a result that was
// entered before.
func (s *Service) DeferCase(
	ctx context.Context, call idempotency.Call, loaded Loaded, by procedure.Actor, day calendar.Date, reason string,
) error {
	if strings.TrimSpace(reason) == "" {
		return procedure.Invalidf("opinion.required", "请填写暂缓的理由。")
	}
	loaded, err := s.CloseReviewForResult(ctx, call, loaded, by)
	if err != nil {
		return err
	}

	task, _ := loaded.FindMeetingTask()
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
