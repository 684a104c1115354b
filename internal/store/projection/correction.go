package projection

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
func (f *Fold) foldTransfer(e procedure.Event, transfer procedure.Transfer) error {
	t, err := f.Tasks.edit(transfer.Task) // editTask would move it behind later tasks
	if err != nil {
		return err
	}
	if t == nil {
		return UnknownReference(e, "待办", transfer.Task)
	}

	returnedAt := t.ReturnedAt
	f.clearReturn(t)
	switch {
	case transfer.LeavesUnpaid():
		t.ReturnedAt = new(db.Clean(e.At))
		f.Doc.Unpaid = append(f.Doc.Unpaid, t.ID)
	case transfer.Waiver == procedure.NotOwed:
		t.ReturnedAt = returnedAt
		f.Doc.Waived = append(f.Doc.Waived, t.ID)
	}
	return nil
}

func (f *Fold) clearReturn(t *TaskDoc) {
	isOwn := func(id string) bool { return id == t.ID }
	t.ReturnedAt = nil
	f.Doc.Unpaid = slices.DeleteFunc(slices.Clone(f.Doc.Unpaid), isOwn)
	f.Doc.Waived = slices.DeleteFunc(slices.Clone(f.Doc.Waived), isOwn)
}

func foldCorrectionProposed(f *Fold, e procedure.Event, p procedure.Proposal) error {
	f.Doc.Correction = &procedure.PendingCorrection{
		Seq:      e.Seq,
		By:       e.Actor,
		Titles:   p.Titles,
		Holds:    p.Holds,
		Monetary: p.Monetary,
		Task:     p.Task,
	}
	if p.Happened != nil {
		f.Doc.Correction.HappenedOn = p.Happened.Day
	}
	return nil
}

func foldCorrectionDropped(f *Fold, _ procedure.Event, _ procedure.Abandoned) error {
	f.Doc.Correction = nil
	return nil
}

func foldCaseCorrected(f *Fold, e procedure.Event, p procedure.Corrected) error {
	if len(e.Fields) == 0 {
		return db.Invalid(CodeEvent, "记录第 %d 项（%s）缺少更正后的内容", e.Seq, e.Type)
	}

	by := e.Actor
	if pending := f.Doc.Correction; p.Proposal != 0 && pending != nil { // any other has overtaken the pending one
		by, f.Doc.Correction = pending.By, nil
	}

	for _, user := range []string{by.User, by.For} {
		if user != "" && len(p.Fields) > 0 && f.Doc.State.Open() {
			f.Doc.Correctors = append(slices.Clip(f.Doc.Correctors), procedure.Corrector{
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
	} else if !f.Doc.State.Open() {
		isFirstNote := f.Doc.ResultNote == ""
		f.Doc.ResultIsWrong = p.Erratum != ""
		f.Doc.ResultNote = "办结后曾作更正：" + cmp.Or(p.Erratum, "办理结果为办结时的记录，相关内容以更正后的为准") + "。"
		if len(f.Doc.Unpaid) > 0 && isFirstNote && !f.Doc.ResultIsWrong {
			f.Doc.ResultNote = "退票后更正了" + procedure.QuoteTitles(p.Titles) + "。"
		}
	}
	return f.applyNewForm(e, p.Amends)
}

func foldOpinionCorrected(f *Fold, e procedure.Event, p procedure.CorrectedOpinion) error {
	t, err := f.Tasks.edit(p.Task) // editTask would move it behind later tasks
	if err != nil {
		return err
	}
	if t == nil {
		return UnknownReference(e, "待办", p.Task)
	}
	t.Opinion = e.Note
	if p.Day == nil {
		return nil
	}
	return f.correctDay(t, *p.Day)
}

// correctDay sets the corrected day and lateness of an answered task. It also updates Reached in the later tasks that
// had the wrong day as the day of their previous step.
func (f *Fold) correctDay(t *TaskDoc, day procedure.CorrectedDay) error {
	t.HappenedOn, t.Late = day.Is, day.Late
	switch {
	case t.Late:
		t.Worst = Red
	case t.Worst == Red:
		t.Worst = ""
	}

	f.putTaskSpell(t)
	tasks, err := f.Tasks.AllItems()
	var later []*TaskDoc
	for _, next := range tasks {
		if next.Value.Seq > t.Seq {
			later = append(later, &next.Value)
		}
	}

	for _, next := range tasks {
		isCurrent := next.Value.Seq > t.Seq && !next.Value.Superseded
		isConcerned := isCurrent && next.Value.Reached == day.Was && day.Concerns(next.Value.Set)
		if isConcerned && (!day.Was.IsZero() || followsUndated(&next.Value, t, later)) {
			next.markDirty().Reached = day.Is
		}
	}

	return err
}

// followsUndated reports whether next is the step after t on its branch, where the answer to t had named no day. later
// are the tasks that have opened after t. The step must have opened at once, but may have been asked again since.
func followsUndated(next, t *TaskDoc, later []*TaskDoc) bool {
	sharesBranch := func(o *TaskDoc) bool {
		return strings.HasPrefix(o.Lane+".", next.Lane+".") || strings.HasPrefix(next.Lane+".", o.Lane+".")
	}
	isStepBetween := func(o *TaskDoc) bool {
		isStep := o.Stage != procedure.ConfirmationStage && o.Added == "" && o.State == record.TaskDone
		isSameRound := o.Stage == next.Stage && o.Round == next.Round
		return isStep && !isSameRound && o.Seq < next.Seq && sharesBranch(o)
	}
	hasOpenedAtOnce := func(o *TaskDoc) bool {
		return o.Stage == next.Stage && o.OpenedAt.Sub(*t.ClosedAt).Abs() < time.Hour
	}
	return sharesBranch(t) && !slices.ContainsFunc(later, isStepBetween) && slices.ContainsFunc(later, hasOpenedAtOnce)
}

// markCorrected adds a correction notice to CorrectedBy of the notice that it corrects. It does nothing for other
// notices.
func (f *Fold) markCorrected(e procedure.Event, notice procedure.Posted) error {
	if notice.Corrects == "" {
		return nil
	}
	wrong, err := f.notices.edit(notice.Corrects)
	if err != nil {
		return err
	}
	if wrong == nil {
		return UnknownReference(e, "公告", notice.Corrects)
	}
	wrong.CorrectedBy = append(slices.Clip(wrong.CorrectedBy), notice.Notice)
	return nil
}
