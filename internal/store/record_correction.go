package store

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file records corrections (更正), which fix a value that was entered by mistake, and applies them to the tables
// that pages read.

// commandOf returns the stored command that caused an event, with its private fields encrypted.
func commandOf(tx *gorm.DB, e procedure.Event) (record.Command, error) {
	row, err := findCommand(tx, e.Command)
	if err != nil {
		return record.Command{}, fmt.Errorf("read the command of event %d of %s: %w", e.Seq, e.Case, err)
	}
	return row.command()
}

// completeCorrection copies the corrected form and title from the command that made the correction take
// effect into its event.
func completeCorrection(tx *gorm.DB, e *procedure.Event) error {
	if _, isReadable := e.AsCorrected(); !isReadable { // the fold refuses it
		return nil
	}
	c, err := commandOf(tx, *e)
	if err != nil {
		return err
	}
	e.Fields, e.Files = c.Fields, record.AppendAttachmentIDs(e.Files, c.Papers)
	return e.AddToPayload("amends.title", c.Amended.Title)
}

// completeCorrectedOpinion copies the right text of an opinion from its command into its event.
func completeCorrectedOpinion(tx *gorm.DB, e *procedure.Event) error {
	opinion, _ := e.AsCorrectedOpinion() // the fold refuses an unreadable one
	c, err := commandOf(tx, *e)
	e.Note = c.Opinions[opinion.Answer]
	return err
}

// completeCorrectionNotice copies the text of the correction notice, which may name people, from its
// command into its event.
func completeCorrectionNotice(tx *gorm.DB, e *procedure.Event, notice procedure.Posted) error {
	c, err := commandOf(tx, *e)
	if err != nil {
		return err
	}
	text := c.NoticeTexts[notice.Corrects]
	e.Note = text.Body.String()
	text.Body = blocks.Join(notice.Blocks(), text.Body)
	e.Fields, err = json.Marshal(text)
	return err
}

// formOfEntry returns the decrypted form from which a register entry takes its values: the current one or, if
// it replaces an earlier entry, the restated form of that time. before holds the events that precede the entry
// in the same append.
func (s *Store) formOfEntry(
	tx *gorm.DB, number string, p procedure.Registered, before []procedure.Event,
) ([]byte, error) {
	if p.Replaces == 0 {
		return s.formBefore(tx, number, before)
	}

	filing, found, err := findFiling(tx, number)
	if !found {
		return nil, err
	}
	events, err := readEarlierEvents(tx, number, before, procedure.CaseStarted, procedure.TaskAnswered,
		procedure.CaseCorrected, procedure.CaseMigrated)
	if err != nil {
		return nil, err
	}

	events = procedure.WithFiledForm(events, json.RawMessage(filing.Form))
	if err := s.decryptEvents(tx, events); err != nil {
		return nil, err
	}
	return procedure.FormBefore(procedure.Restate(events), p.Replaces), nil
}

// keepErasedKey copies the digest of the key field into values from the entry that p replaces, if that field has been
// erased since. Without it the entry would leave its row.
func (s *Store) keepErasedKey(
	tx *gorm.DB, number string, p procedure.Registered, values map[string]json.RawMessage,
) error {
	if p.Replaces == 0 || p.KeyField == "" {
		return nil
	}

	key, err := s.loadPrivateKey(tx, number)
	if err != nil || key == nil || key.lock != nil || !slices.Contains(key.fields, p.KeyField) {
		return err
	}

	entries, err := readEarlierEvents(tx, number, nil, procedure.RegisterEntered)
	for _, e := range entries {
		var earlier procedure.Registered
		var written map[string]json.RawMessage
		readable := json.Unmarshal(e.Data, &earlier) == nil && json.Unmarshal(e.Fields, &written) == nil
		if readable && cmp.Or(earlier.Replaces, e.Seq) == p.Replaces && written[keyMember] != nil {
			values[keyMember] = written[keyMember]
		}
	}

	return err
}

// authorOfForm returns who has written the form that e carries. For a confirmed correction that is its proposer.
func authorOfForm(tx *gorm.DB, e procedure.Event) (procedure.Actor, error) {
	p, _ := e.AsCorrected()
	if p.Proposal == 0 {
		return e.Actor, nil
	}
	proposals, err := db.List(tx.Where("case_number = ? AND seq = ?", e.Case, p.Proposal), "the proposal",
		eventRow.event)
	if len(proposals) == 0 {
		return e.Actor, err
	}
	return proposals[0].Actor, nil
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
