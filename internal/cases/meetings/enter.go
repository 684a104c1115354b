package meetings

import (
	"context"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/preparations"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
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

// deferred is the result of a meeting that puts a case off (暂缓). It answers no task: the secretariat pauses the period
// of the decision, and the answer of a later meeting ends that period.
const deferred procedure.Answer = "deferred"

// enteredAfterMeeting is the reason why the answer of a meeting is typed after its day.
const enteredAfterMeeting = "会后统一登记"

var errNotSecretary = procedure.Errorf(procedure.Forbidden, "meeting.not_office", "您的岗位不负责登记本件的会议结果。")

// EnterResult stores the result of a meeting for its convenor to confirm, in place of an earlier entry. It checks the
// result as if the convenor gave it, and closes the review if that is still open.
func (s Service) EnterResult(ctx context.Context, call idempotency.Call, number string, in EntryInput) error {
	loaded, err := s.Cases.LoadWithoutDeadlines(ctx, number)
	if err != nil {
		return err
	}
	by, isSecretary := loaded.SecretaryActor()
	if !isSecretary {
		return errNotSecretary
	}
	if no := loaded.CheckEntering(by); no != nil {
		return no
	}

	day, err := parseMeetingDay(loaded, in.Day)
	if err != nil {
		return err
	}
	if in.Answer == deferred {
		return s.Cases.DeferCase(ctx, call, loaded, by, day, in.Opinion)
	}
	if err := s.checkMinutes(ctx, in.Files); err != nil {
		return err
	}

	result := record.PreparedContent{Answer: in.Answer, Opinion: in.Opinion, Form: in.Form}
	if in.Form, err = s.Cases.CheckResultAhead(ctx, loaded, day, result); err != nil {
		return err
	}

	if loaded, err = s.Cases.CloseReviewForResult(ctx, call, loaded, by); err != nil {
		return err
	}
	task, _ := loaded.FindMeetingTask()
	p := newEntry(loaded, task, by, day, in)
	if _, err := s.Cases.CheckEntry(ctx, loaded, task, p.Content); err != nil {
		return err
	}

	if p, err = s.replaceEntry(ctx, task, p); err != nil {
		return err
	}
	if p.Content.Files, err = s.Cases.CopyAttachments(ctx, in.Files); err != nil {
		return err
	}
	_, err = s.Preparations.SaveForSigner(ctx, p)
	return err
}

// parseMeetingDay refuses a day on which the meeting cannot have decided the case.
func parseMeetingDay(loaded cases.Loaded, text string) (calendar.Date, error) {
	day, err := calendar.ParseDate(text)
	earliest := loaded.EarliestMeetingDay()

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
func (s Service) checkMinutes(ctx context.Context, ids []string) error {
	files, err := s.Cases.LoadAttachments(ctx, ids)
	if err != nil {
		return err
	}

	uploads := slices.Clone(ids)
	for _, file := range files {
		if file.Case == "" {
			continue
		}
		if _, err := s.Cases.UsableFilesInCase(ctx, []string{file.ID}, file.Case); err != nil {
			return err
		}
		uploads = slices.DeleteFunc(uploads, func(id string) bool { return id == file.ID })
	}

	_, err = s.Cases.UsableFiles(ctx, uploads)
	return err
}

// newEntry returns the preparation for a result, without its files.
func newEntry(
	loaded cases.Loaded, task record.Task, by procedure.Actor, day calendar.Date, in EntryInput,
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
			Title:  procedure.WithoutWeekdays(day.Long()) + loaded.Secretariat.Meeting + "的审定结果",
			Page:   loaded.Secretariat.Page,
			Office: procedure.Holder{Unit: by.Unit, Role: loaded.Secretariat.Role},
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

// replaceEntry returns p as the successor of the task's earlier preparation. It refuses if that is an assistant's, and
// still waits. It marks p as entered again if its signer has sent the earlier one back.
func (s Service) replaceEntry(
	ctx context.Context,
	task record.Task,
	p record.Preparation,
) (record.Preparation, error) {
	units := append(s.Preparations.ListUnitsOfAgendas(access.From(ctx)), p.Unit)
	all, err := s.Preparations.Reader.Preparations(ctx, units, task.OpenedAt)
	if err != nil {
		return p, err
	}

	i := slices.IndexFunc(all, func(old record.Preparation) bool { return old.ID == p.ID })
	if i < 0 {
		return p, nil
	}
	old := all[i]
	if old.Unit != p.Unit { // the task has moved, and a stored preparation keeps its unit
		return p, s.Preparations.Drafts.DeletePreparation(ctx, old.ID)
	}
	if old.Sheet == nil && old.State == record.PreparationWaiting {
		return p, preparations.TakenError(old)
	}

	p.Version = old.Version
	p.IsReentered = old.State == record.PreparationReturned
	return p, nil
}
