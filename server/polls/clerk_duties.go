package polls

import (
	"context"
	"net/url"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file tells the clerks of a poll (see clerks.go) what is next.

// listClerkDuties returns a duty of the clerks for each of the organiser's tasks that they may answer, and for each
// decision that they have yet to draft. Without either, it returns an optional duty that shows them what is next.
func (h *Handlers) listClerkDuties(ctx context.Context, kase record.Case, p ballot.Poll) ([]awaited.Duty, error) {
	clerks, err := h.loadClerks(ctx, kase, p)
	if err != nil || len(clerks) == 0 {
		return nil, err
	}
	tasks, err := h.Cases.TasksOpenToClerks(ctx, p.Number)
	if err != nil {
		return nil, err
	}

	// listEntryDuties asks for second entries, and only those who may make them.
	tasks = slices.DeleteFunc(tasks, func(t record.Task) bool { return t.Stage == voting.SecondEntryStage })
	holders := holdersOf(p, clerks)
	duties := slicex.Map(tasks, func(t record.Task) awaited.Duty { return newTaskDuty(kase, p, t, holders) })

	undrafted, err := h.Cases.TasksAwaitingDraft(ctx, p.Number)
	if err != nil {
		return nil, err
	}
	for _, t := range undrafted {
		if t.Stage == polls.SchemeStage || t.Stage == polls.SettleStage {
			duties = append(duties, newDraftDuty(kase, t, holders))
		}
	}

	if len(duties) == 0 {
		return []awaited.Duty{newStandingDuty(kase, p, holders)}, nil
	}
	return duties, nil
}

// newDraftDuty returns the duty of the clerks to draft a decision of the organiser. The deadline remains the
// organiser's, so the duty has none.
func newDraftDuty(kase record.Case, t record.Task, clerks []procedure.Holder) awaited.Duty {
	d := awaited.Duty{
		Key:        "poll/" + kase.Number + "/draft/" + t.ID,
		Title:      "代拟意见",
		Note:       "请代拟「" + t.Title + "」的意见，交" + t.Holder.Role.Title() + "签发",
		Case:       kase,
		Page:       draftPage(kase.Number, t.ID),
		Holders:    clerks,
		Since:      t.OpenedAt,
		Unreported: true, // the delay is reported once, as that of the task
	}

	if day, err := calendar.ParseDate(t.Day); err == nil {
		d.Day = day
	}
	return d
}

// newTaskDuty returns the duty of the clerks to answer a task of the organiser, by the task's deadline.
func newTaskDuty(kase record.Case, p ballot.Poll, t record.Task, clerks []procedure.Holder) awaited.Duty {
	d := awaited.Duty{
		Key:         "poll/" + p.Number + "/task/" + t.ID,
		Title:       t.Title,
		Case:        kase,
		Page:        casePage(p.Number) + "?act=" + url.QueryEscape(t.ID),
		Holders:     clerks,
		Since:       t.OpenedAt,
		HasGraceDay: true,
		Unreported:  true, // the delay is reported once, as that of the task
	}

	if day, err := calendar.ParseDate(t.Day); err == nil {
		d.Day, d.HasDeadline = day, true
	}

	switch {
	case p.Entering:
		d.Page, d.Note = entryPage(p.Number), "请先录入截止前收到的表决票"
		d.Announced = hasLateEntry(p) // by notifyLateEntry
	case p.Roll == 0:
		d.Page, d.Note = rollPage(p.Number), "请先导入清册"
	}
	return d
}

// newStandingDuty returns the optional duty that leads the clerks to the poll.
func newStandingDuty(kase record.Case, p ballot.Poll, clerks []procedure.Holder) awaited.Duty {
	d := awaited.Duty{
		Key:      "poll/" + p.Number + "/clerk",
		Title:    "经办表决",
		Case:     kase,
		Page:     boardPage(p.Number),
		Holders:  clerks,
		Since:    kase.StartedAt,
		Optional: true,
	}

	switch {
	case p.Entering:
		d.Title, d.Page = "录入截止前收到的表决票", entryPage(p.Number)
	case p.State == ballot.Open:
		d.Title, d.Note = "走访和录票", formatLastDay(*p.Closes)+" 24:00 截止"
	case p.Roll == 0:
		d.Title, d.Page = "导入清册", rollPage(p.Number)
	case kase.NextTitle != "":
		d.Note = "当前环节：" + kase.NextTitle
	}
	return d
}

// findClerkStep returns the next step of a clerk who has no task to answer, or nil.
func findClerkStep(p ballot.Poll, tasks []cases.OpenTask, may PollRights) *NextStep {
	if p.Roll == 0 && may.Import {
		return &NextStep{Label: "导入清册", Link: rollPage(p.Number)}
	}

	i := slices.IndexFunc(tasks, func(t cases.OpenTask) bool { return t.Preparable })
	if i < 0 {
		return nil
	}
	return &NextStep{
		Label: "代拟意见",
		Link:  draftPage(p.Number, tasks[i].ID),
		Why:   "等待" + tasks[i].Holder.Post() + "办理「" + tasks[i].Title + "」。您可代拟意见，交其签发。",
	}
}
