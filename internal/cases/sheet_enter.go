package cases

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file lets a secretariat enter the result of a meeting for one case. The entry is a preparation (代拟稿) of the
// meeting's task. It keeps only the values that the meeting has set, so that it undoes no later correction.

// EntryInput is the result of a meeting for one case.
type EntryInput struct {
	Day     string           `json:"day" maxLength:"10" doc:"the civil day of the meeting, from earliest_day to today"`
	Answer  procedure.Answer `json:"answer" enum:"agree,agree_if,object,deferred" doc:"the result: admitted, admitted on conditions, rejected, or put off. A deferral takes effect at once, pauses the period of the decision, and keeps neither form nor files"`
	Opinion string           `json:"opinion,omitempty" maxLength:"20000" text:"lines" doc:"the conditions, or the reason for a rejection or a deferral"`
	Form    json.RawMessage  `json:"form,omitempty" doc:"the fields of the application that the meeting has set; null removes a value, and a field that the stage asks for defaults to its proposed value"`
	Files   []string         `json:"files,omitempty" maxItems:"50" doc:"the ids of the minutes; the same ids may be sent for every case, because each gets a copy"`
}

// enteredAfterMeeting is the reason why the answer of a meeting is typed after its day.
const enteredAfterMeeting = "会后统一登记"

var errNotSecretary = procedure.Errorf(procedure.Forbidden, "meeting.not_office", "您的岗位不负责登记本件的会议结果。")

var errNotAtMeeting = procedure.Conflictf("meeting.not_waiting", "本件当前不在会审或审定环节。听取意见期满后方可审定。")

// EnterResult stores the result of a meeting for its convenor to confirm, in place of an earlier entry. It checks the
// result as if the convenor gave it, and closes the review if that is still open.
func (s *Service) EnterResult(ctx context.Context, call idempotency.Call, number string, in EntryInput) error {
	loaded, err := s.LoadWithoutDeadlines(ctx, number)
	if err != nil {
		return err
	}
	by, isSecretary := loaded.secretaryActor()
	if !isSecretary {
		return errNotSecretary
	}
	if no := loaded.checkEntering(by); no != nil {
		return no
	}

	day, err := loaded.parseMeetingDay(in.Day)
	if err != nil {
		return err
	}
	if in.Answer == deferred {
		return s.deferCase(ctx, call, loaded, by, day, in.Opinion)
	}
	if err := s.checkMinutes(ctx, in.Files); err != nil {
		return err
	}
	if in.Form, err = s.checkResultAhead(ctx, loaded, day, in); err != nil {
		return err
	}

	if loaded, err = s.closeReviewForResult(ctx, call, loaded, by); err != nil {
		return err
	}
	task, _ := loaded.findMeetingTask()
	p := loaded.newEntry(task, by, day, in)
	if _, err := s.checkEntry(ctx, loaded, task, p.Content); err != nil {
		return err
	}

	if p, err = s.replaceEntry(ctx, task, p); err != nil {
		return err
	}
	if p.Content.Files, err = s.copyAttachments(ctx, in.Files); err != nil {
		return err
	}
	_, err = s.Preparations().SaveForSigner(ctx, p)
	return err
}

// findMeetingTask returns the open task of the meeting. A unit that once had the convenor's post is asked too, so it
// prefers a task that somebody can answer.
func (loaded Loaded) findMeetingTask() (record.Task, bool) {
	open := slicex.Filter(loaded.Tasks, func(t record.Task) bool { return t.Unfinished() && loaded.isMeetingTask(t) })
	if manned, found := slicex.Find(open, func(t record.Task) bool { return !t.Unmanned }); found {
		return manned, true
	}
	if len(open) == 0 {
		return record.Task{}, false
	}
	return open[0], true
}

// checkEntering returns why by, who works in the secretariat, cannot enter a result now, whatever it is, or nil.
func (loaded Loaded) checkEntering(by procedure.Actor) *procedure.Error {
	task, isAtMeeting := loaded.findMeetingTask()
	if !isAtMeeting {
		return loaded.checkClosingForResult(by)
	}

	switch pending := loaded.Case.Correction; {
	case loaded.Case.Suspended != nil:
		return procedure.CaseIsSuspended(loaded.Case.Suspended.By)
	case pending != nil && pending.Task == task.ID:
		return procedure.Conflictf("meeting.day_pending", "会议结果已确认，会议日期待上级核实。")
	case task.Holder.IsMissing():
		return procedure.Conflictf("meeting.no_convenor", "本区未设%s，请系统管理员任命。", task.Holder.Role.Title())
	case task.Holder.User != "" || !IsDecidingTask(task):
		return procedure.Conflictf("meeting.handed_on", "本件已交由%s办理，须由其本人在办件中答复。", task.Holder.Title())
	}
	return loaded.checkStageRecusal(by, task.Stage, assignedPost(loaded.Tasks, task).Unit)
}

// checkClosingForResult returns why by cannot bring the case to the meeting by closing its review, or nil.
func (loaded Loaded) checkClosingForResult(by procedure.Actor) *procedure.Error {
	loaded = loaded.WithSnapshot()
	review, _ := loaded.Proc.ClosableReview()
	if !slices.Contains(loaded.Snapshot.Open, review.Name) {
		return errNotAtMeeting
	}
	if no := loaded.checkStageRecusal(by, loaded.secretariat.Stage, ""); no != nil {
		return no
	}
	return loaded.closeReviewAction(review.Name).refusal
}

// earliestMeetingDay returns the first day that the result of the awaited meeting may name.
func (loaded Loaded) earliestMeetingDay() calendar.Date {
	if task, found := loaded.findMeetingTask(); found {
		return loaded.FirstDayOfStep(task)
	}
	return loaded.firstDayOfMeeting()
}

// parseMeetingDay refuses a day on which the meeting cannot have decided the case.
func (loaded Loaded) parseMeetingDay(text string) (calendar.Date, error) {
	day, err := calendar.ParseDate(text)
	earliest := loaded.earliestMeetingDay()

	switch {
	case err != nil:
		return day, procedure.Invalidf("meeting.day", "请填写会议日期，格式如 2026-10-26。")
	case day.After(calendar.DateOf(loaded.Now)):
		return day, procedure.Invalidf("meeting.day", "会议日期不能晚于今天。")
	case day.Before(earliest):
		return day, procedure.Invalidf("meeting.before_hearing",
			"本件自%s起方可审定，此前尚在听取意见或审查。请核对会议日期，或提交下次会议。",
			procedure.WithoutWeekdays(earliest.Long()))
	}
	return day, nil
}

// checkMinutes refuses a file that may not be copied as minutes. Allowed are the user's uploads, the files of other
// entries, and those of decided cases that the user may read.
func (s *Service) checkMinutes(ctx context.Context, ids []string) error {
	files, err := s.LoadAttachments(ctx, ids)
	if err != nil {
		return err
	}

	uploads := slices.Clone(ids)
	for _, file := range files {
		if file.Case == "" {
			continue
		}
		if _, err := s.usableFilesInCase(ctx, []string{file.ID}, file.Case); err != nil {
			return err
		}
		uploads = slices.DeleteFunc(uploads, func(id string) bool { return id == file.ID })
	}

	_, err = s.UsableFiles(ctx, uploads)
	return err
}

// closeReviewForResult closes the review unless the meeting's task is open already, and returns the case with that
// task.
func (s *Service) closeReviewForResult(
	ctx context.Context, call idempotency.Call, loaded Loaded, by procedure.Actor,
) (Loaded, error) {
	if _, isAtMeeting := loaded.findMeetingTask(); isAtMeeting {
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
	if _, isAtMeeting := loaded.findMeetingTask(); !isAtMeeting {
		return loaded, errNotAtMeeting
	}
	if no := loaded.checkEntering(by); no != nil {
		return loaded, no
	}
	return loaded, nil
}

// newEntry returns the preparation for a result, without its files.
func (loaded Loaded) newEntry(
	task record.Task, by procedure.Actor, day calendar.Date, in EntryInput,
) record.Preparation {
	return record.Preparation{
		ID:    preparations.IDOfTask(task.ID),
		Unit:  task.Holder.Unit,
		Role:  task.Holder.Role,
		Kind:  task.Kind,
		Case:  task.Case,
		Task:  task.ID,
		Title: task.CaseTitle + "：" + task.Title,
		Sheet: &record.PreparationSheet{
			Title:  procedure.WithoutWeekdays(day.Long()) + loaded.secretariat.Meeting + "的审定结果",
			Page:   loaded.secretariat.Page,
			Office: procedure.Holder{Unit: by.Unit, Role: loaded.secretariat.Role},
		},
		Content: record.PreparedContent{
			Answer:     in.Answer,
			Opinion:    in.Opinion,
			Form:       in.Form,
			HappenedOn: day.String(),
			LateReason: enteredAfterMeeting,
		},
	}
}

// checkWithdrawingEntry refuses a user who is recused from the meeting whose result p is.
func (s *Service) checkWithdrawingEntry(ctx context.Context, p record.Preparation) error {
	loaded, err := s.LoadWithoutDeadlines(ctx, p.Case)
	if err != nil {
		return err
	}

	by, _ := loaded.secretaryActor()
	if no := loaded.checkStageRecusal(by, loaded.secretariat.Stage, ""); no != nil {
		return no
	}
	return nil
}

// replaceEntry returns p as the successor of the task's earlier preparation. It refuses if that is an assistant's, and
// still waits. It marks p as entered again if its signer has sent the earlier one back.
func (s *Service) replaceEntry(
	ctx context.Context,
	task record.Task,
	p record.Preparation,
) (record.Preparation, error) {
	units := append(s.Preparations().ListUnitsOfAgendas(access.From(ctx)), p.Unit)
	all, err := s.Reader.Preparations(ctx, units, task.OpenedAt)
	if err != nil {
		return p, err
	}

	i := slices.IndexFunc(all, func(old record.Preparation) bool { return old.ID == p.ID })
	if i < 0 {
		return p, nil
	}
	old := all[i]
	if old.Unit != p.Unit { // the task has moved, and a stored preparation keeps its unit
		return p, s.Drafts.DeletePreparation(ctx, old.ID)
	}
	if old.Sheet == nil && old.State == record.PreparationWaiting {
		return p, preparations.TakenError(old)
	}

	p.Version = old.Version
	p.IsReentered = old.State == record.PreparationReturned
	return p, nil
}
