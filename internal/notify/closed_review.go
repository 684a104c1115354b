package notify

import (
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// An office closes the reviews of many cases at once, for one meeting (procedure.ActCloseReview). This file tells the
// silent reviewers, and keeps whoever decides next from getting a message for each case.

// reportCutOff tells the holder of the task that e closes that his review has ended.
func (s CaseState) reportCutOff(e procedure.Event, id string) []Message {
	t, found := s.findTask(id)
	if !found || t.Holder.IsMissing() {
		return nil
	}

	m := newMessage(e, s.Case)
	m.Kind, m.To = Update, t.Holder
	m.Subject = "此前交由您办理"
	m.Remark = "「" + t.Title + "」已由" + e.Actor.Title() + "结束，无需继续办理。您的意见记为未反馈，不视为同意"
	return []Message{m}
}

// IsToldWithResults reports whether e opens a task whose result is being entered. Its holder is told of all results of
// that meeting together.
func (s CaseState) IsToldWithResults(e procedure.Event) bool {
	var opened struct{ Task string }
	if e.Type != procedure.TaskOpened || json.Unmarshal(e.Data, &opened) != nil {
		return false
	}
	return s.followsDrop(opened.Task, procedure.DropOvertaken)
}

// shareAfterClosedReview lets m, which announces t, stand for all tasks that closed reviews open on its day. It then
// belongs to no case, because only such messages can be shared between cases.
func (s CaseState) shareAfterClosedReview(m Message, t record.Task) Message {
	if !s.followsDrop(t.ID, procedure.DropCutOff) {
		return m
	}

	return Message{
		Source:    m.Source,
		Shares:    "closed-review." + calendar.DateOf(m.At).String(),
		Kind:      Opened,
		To:        m.To,
		At:        m.At,
		Procedure: m.Procedure,
		Title:     "今日结束会审的申请",
		TaskTitle: t.Title,
		Remark:    "不再逐件通知，请在工作台查看",
		Page:      "/desk",
	}
}

// followsDrop reports whether a task of the round before that of the task id was closed for a cause.
func (s CaseState) followsDrop(id string, cause procedure.DropCause) bool {
	at := slices.IndexFunc(s.Tasks, func(t record.Task) bool { return t.ID == id })
	for at > 0 && inRound(s.Tasks[at-1], s.Tasks[at].Stage, s.Tasks[at].Round) {
		at--
	}
	if at < 1 {
		return false
	}

	before := s.Tasks[at-1]
	return slices.ContainsFunc(s.Tasks[:at], func(t record.Task) bool {
		return t.DropCause == cause && inRound(t, before.Stage, before.Round)
	})
}
