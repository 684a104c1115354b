package store

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// foldTransfer notes in a task and in its case whether its payment is owed again.
func (f *fold) foldTransfer(e procedure.Event, transfer procedure.Transfer) error {
	t, err := f.tasks.edit(transfer.Task) // editTask would move it behind later tasks
	if err != nil {
		return err
	}
	if t == nil {
		return errUnknownReference(e, "待办", transfer.Task)
	}

	returnedAt := t.ReturnedAt
	f.clearReturn(t)
	switch {
	case transfer.LeavesUnpaid():
		t.ReturnedAt = new(db.Clean(e.At))
		f.c.Unpaid = append(f.c.Unpaid, t.ID)
	case transfer.Waiver == procedure.NotOwed:
		t.ReturnedAt = returnedAt
		f.c.Waived = append(f.c.Waived, t.ID)
	}
	return nil
}

func (f *fold) clearReturn(t *taskDoc) {
	isOwn := func(id string) bool { return id == t.ID }
	t.ReturnedAt = nil
	f.c.Unpaid = slices.DeleteFunc(slices.Clone(f.c.Unpaid), isOwn)
	f.c.Waived = slices.DeleteFunc(slices.Clone(f.c.Waived), isOwn)
}

func foldCorrectionProposed(f *fold, e procedure.Event, p procedure.Proposal) error {
	f.c.Correction = &procedure.PendingCorrection{
		Seq:      e.Seq,
		By:       e.Actor,
		Titles:   p.Titles,
		Holds:    p.Holds,
		Monetary: p.Monetary,
		Task:     p.Task,
	}
	if p.Happened != nil {
		f.c.Correction.HappenedOn = p.Happened.Day
	}
	return nil
}

func foldCorrectionDropped(f *fold, _ procedure.Event, _ procedure.Abandoned) error {
	f.c.Correction = nil
	return nil
}

func foldCaseCorrected(f *fold, e procedure.Event, p procedure.Corrected) error {
	if len(e.Fields) == 0 {
		return db.Invalid(CodeEvent, "记录第 %d 项（%s）缺少更正后的内容", e.Seq, e.Type)
	}

	by := e.Actor
	if pending := f.c.Correction; p.Proposal != 0 && pending != nil { // any other has overtaken the pending one
		by, f.c.Correction = pending.By, nil
	}

	for _, user := range []string{by.User, by.For} {
		if user != "" && len(p.Fields) > 0 && f.c.State.Open() {
			f.c.Correctors = append(slices.Clip(f.c.Correctors), procedure.Corrector{
				User:   user,
				Role:   by.Role,
				Fields: p.Fields,
			})
		}
	}

	if p.Transfer != nil {
		if err := f.foldTransfer(e, *p.Transfer); err != nil {
			return err
		}
	} else if !f.c.State.Open() {
		isFirstNote := f.c.ResultNote == ""
		f.c.ResultIsWrong = p.Erratum != ""
		f.c.ResultNote = "办结后曾作更正：" + cmp.Or(p.Erratum, "办理结果为办结时的记录，相关内容以更正后的为准") + "。"
		if len(f.c.Unpaid) > 0 && isFirstNote && !f.c.ResultIsWrong {
			f.c.ResultNote = "退票后更正了" + procedure.QuoteTitles(p.Titles) + "。"
		}
	}
	return f.applyNewForm(e, p.Amends)
}

func foldOpinionCorrected(f *fold, e procedure.Event, p procedure.CorrectedOpinion) error {
	t, err := f.tasks.edit(p.Task) // editTask would move it behind later tasks
	if err != nil {
		return err
	}
	if t == nil {
		return errUnknownReference(e, "待办", p.Task)
	}
	t.Opinion = e.Note
	if p.Day == nil {
		return nil
	}
	return f.correctDay(t, *p.Day)
}

// correctDay sets the corrected day and lateness of an answered task. It also updates Reached in the later tasks that
// had the wrong day as the day of their previous step.
func (f *fold) correctDay(t *taskDoc, day procedure.CorrectedDay) error {
	t.HappenedOn, t.Late = day.Is, day.Late
	switch {
	case t.Late:
		t.Worst = red
	case t.Worst == red:
		t.Worst = ""
	}

	f.putTaskSpell(t)
	tasks, err := f.tasks.allItems()
	var later []*taskDoc
	for _, next := range tasks {
		if next.value.Seq > t.Seq {
			later = append(later, &next.value)
		}
	}

	for _, next := range tasks {
		isCurrent := next.value.Seq > t.Seq && !next.value.Superseded
		isConcerned := isCurrent && next.value.Reached == day.Was && day.Concerns(next.value.Set)
		if isConcerned && (!day.Was.IsZero() || followsUndated(&next.value, t, later)) {
			next.markDirty().Reached = day.Is
		}
	}

	return err
}

// followsUndated reports whether next is the step after t on its branch, where the answer to t had named no day. later
// are the tasks that have opened after t. The step must have opened at once, but may have been asked again since.
func followsUndated(next, t *taskDoc, later []*taskDoc) bool {
	sharesBranch := func(o *taskDoc) bool {
		return strings.HasPrefix(o.Lane+".", next.Lane+".") || strings.HasPrefix(next.Lane+".", o.Lane+".")
	}
	isStepBetween := func(o *taskDoc) bool {
		isStep := o.Stage != procedure.ConfirmationStage && o.Added == "" && o.State == record.TaskDone
		isSameRound := o.Stage == next.Stage && o.Round == next.Round
		return isStep && !isSameRound && o.Seq < next.Seq && sharesBranch(o)
	}
	hasOpenedAtOnce := func(o *taskDoc) bool {
		return o.Stage == next.Stage && o.OpenedAt.Sub(*t.ClosedAt).Abs() < time.Hour
	}
	return sharesBranch(t) && !slices.ContainsFunc(later, isStepBetween) && slices.ContainsFunc(later, hasOpenedAtOnce)
}

// markCorrected adds a correction notice to CorrectedBy of the notice that it corrects. It does nothing for other
// notices.
func (f *fold) markCorrected(e procedure.Event, notice procedure.Posted) error {
	if notice.Corrects == "" {
		return nil
	}
	wrong, err := f.notices.edit(notice.Corrects)
	if err != nil {
		return err
	}
	if wrong == nil {
		return errUnknownReference(e, "公告", notice.Corrects)
	}
	wrong.CorrectedBy = append(slices.Clip(wrong.CorrectedBy), notice.Notice)
	return nil
}
