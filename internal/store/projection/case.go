package projection

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/worklist"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/visibility"
)

// This file applies ("folds") the events about a case as a whole to the tables that pages read. These events concern
// its state, stages, deadlines ("clocks"), waits and publications.

func foldCaseStarted(f *Fold, e procedure.Event, p procedure.Started) error {
	if f.Doc.Number != "" {
		return db.Invalid(CodeEvent, "办件 %s 已开始，不能再次开始", f.Number)
	}

	by := p.Filing.Initiator
	f.Doc.Case = record.Case{
		Number:        f.Number,
		Kind:          p.Filing.Kind,
		Version:       p.Filing.Version,
		Title:         p.Title,
		State:         procedure.Running,
		District:      p.Filing.District,
		Unit:          by.Unit,
		Initiator:     by.User,
		InitiatorName: by.Name,
		InitiatorRole: by.Role,
		StartedAt:     db.Clean(e.At),
		Reference:     p.Filing.Reference,
		Responsible:   by.Responsible,
		Issuer:        by.Issuer,
		Urgency:       p.Filing.Urgency,
		Confined:      p.Filing.Confined,
	}

	if p.Filing.Parent != nil {
		f.Doc.Parent = p.Filing.Parent.Case
	}

	if unit := p.Filing.KeptFrom; unit != "" {
		f.addHolder(procedure.Holder{Role: procedure.Role(visibility.HiddenFromRole(unit))})
		level := by.Role.Level()
		if level == procedure.Community || level == procedure.Street || by.Role == procedure.Service {
			by.Unit = p.Filing.District // the user who entered the complaint sees it, but not that user's unit
		}
	}

	if !f.Doc.IsPersonal() {
		f.addHolder(procedure.Holder{Unit: by.Unit, Role: by.Role})
	}
	for _, user := range []string{by.User, by.For} {
		if user != "" {
			f.addHolder(procedure.Holder{Unit: by.Unit, Role: by.Role, User: user})
		}
	}

	return nil
}

// foldCasePhased sets the state of a case that enters another phase, such as execution.
func foldCasePhased(f *Fold, _ procedure.Event, p procedure.Phased) error {
	f.Doc.State = p.State
	return nil
}

// foldCaseWithdrawn marks a withdrawn case that stays open for its payment.
func foldCaseWithdrawn(f *Fold, e procedure.Event, p procedure.Closed) error {
	f.Doc.WithdrawnAt = new(db.Clean(e.At))
	p.Outcome.State = procedure.Withdrawn
	return foldCaseStopped(f, e, p)
}

// foldCaseStopped names the end of a case that stays open for its payment. The first end is the one that counts.
func foldCaseStopped(f *Fold, _ procedure.Event, p procedure.Closed) error {
	ending := cmp.Or(p.Outcome.Cause.Title(), p.Outcome.State.Ending())
	f.Doc.EndName = cmp.Or(f.Doc.EndName, ending+"，待结清经费")
	return nil
}

func foldCaseClosed(f *Fold, e procedure.Event, p procedure.Closed) error {
	f.Doc.State = p.Outcome.State
	f.Doc.Result = p.Outcome.Result
	f.Doc.EndCause = p.Outcome.Cause
	f.Doc.EndName = p.Outcome.Cause.Title()
	f.Doc.ClosedAt = new(db.Clean(e.At))
	f.Doc.WithdrawnAt = nil
	f.Doc.Suspended = nil
	f.Doc.Correction = nil
	return nil
}

// foldReceiptSetAside replaces the result of a refusal that had ended already. An open one closes with that result.
func foldReceiptSetAside(f *Fold, e procedure.Event, p procedure.Overruled) error {
	if f.Doc.State.Open() {
		return nil
	}
	outcome := p.Outcome(e.At)
	f.Doc.Result = outcome.Result
	f.Doc.EndCause = outcome.Cause
	f.Doc.EndName = outcome.Cause.Title()
	return nil
}

// foldCaseCopied stores a copy for information (抄送), and lets its recipient see the case.
func foldCaseCopied(f *Fold, e procedure.Event, p procedure.Copied) error {
	f.addHolder(p.To)
	return f.copies.put(p.Copy, e.Seq, record.Copy{
		ID:        p.Copy,
		Case:      f.Number,
		CaseTitle: f.Doc.Title,
		To:        p.To,
		Why:       p.Remark(),
		From:      e.Actor.Title(),
		At:        db.Clean(e.At),
	})
}

func foldCaseSuspended(f *Fold, e procedure.Event, p procedure.Suspended) error {
	return f.setSuspension(&procedure.Suspension{By: e.Actor.Title(), Since: db.Clean(p.Since), Why: e.Note})
}

func foldCaseContinued(f *Fold, _ procedure.Event, _ procedure.Suspended) error {
	return f.setSuspension(nil)
}

// setSuspension marks a case and its open tasks as suspended, or with nil as continued.
func (f *Fold) setSuspension(s *procedure.Suspension) error {
	f.Doc.Suspended = s
	tasks, err := f.Tasks.currentItems()
	for _, it := range tasks {
		if it.Value.Unfinished() {
			it.Value.Suspended, it.dirty = s, true
		}
	}
	return err
}

// StageKey returns the id of the row for one round of a stage.
func StageKey(stage string, round int) string { return fmt.Sprintf("%s/%d", stage, round) }

func foldStageEntered(f *Fold, e procedure.Event, p procedure.Entered) error {
	f.Doc.Segment = p.Segment
	return f.stages.put(StageKey(p.Stage, p.Round), e.Seq, record.Stage{
		Stage:   p.Stage,
		Title:   p.Title,
		Segment: p.Segment,
		Round:   p.Round,
		Entered: db.Clean(e.At),
	})
}

func foldStageLeft(f *Fold, e procedure.Event, p procedure.Left) error {
	s, err := f.stages.edit(StageKey(p.Stage, p.Round))
	if err != nil {
		return err
	}
	if s == nil {
		return UnknownReference(e, "环节", p.Stage)
	}
	s.Left, s.Text = new(db.Clean(e.At)), p.Text
	return nil
}

func foldClockStarted(f *Fold, e procedure.Event, p procedure.Clocked) error {
	return f.deadlines.put(p.Clock, e.Seq, record.Deadline{
		Case:     f.Number,
		Clock:    p.Clock,
		Title:    p.Title,
		Basis:    p.Basis,
		State:    "running",
		Deadline: p.Deadline,
	})
}

// foldClockState returns the handler that sets a clock to a state: paused (with its ground), running or stopped.
func foldClockState(state string) func(f *Fold, e procedure.Event, p procedure.Clocked) error {
	return func(f *Fold, e procedure.Event, p procedure.Clocked) error {
		d, err := f.deadlines.edit(p.Clock)
		if err != nil {
			return err
		}
		if d == nil {
			return UnknownReference(e, "期限", p.Clock)
		}

		if state != "paused" {
			f.putPauseSpell(e, *d)
		}
		isDeferredAgain := d.State == "paused" && p.Ground == procedure.GroundDeferred // its open pause goes on
		d.State = state
		d.Ground = p.Ground
		d.WaitFor = p.Wait
		if !p.Deadline.Anchor.IsZero() && !isDeferredAgain {
			d.Deadline = p.Deadline
		}
		if state == "paused" {
			openPause(&d.Deadline, db.Clean(p.PausedFrom(e.At)), procedure.GroundTitle(p.Ground))
		}
		if state == "stopped" {
			d.Stopped = new(db.Clean(e.At))
		}

		return nil
	}
}

// openPause adds a pause that begins at from to d, unless d has an open one. A pausing event carries the deadline from
// before the pause.
func openPause(d *calendar.Deadline, from time.Time, ground string) {
	if n := len(d.Pauses); n > 0 && d.Pauses[n-1].To == nil {
		return
	}
	d.Pauses = append(slices.Clone(d.Pauses), calendar.Pause{From: from, Ground: ground})
}

// foldClockRedated stores a recomputed deadline. The clock stays running or paused.
func foldClockRedated(f *Fold, e procedure.Event, p procedure.Clocked) error {
	d, err := f.deadlines.edit(p.Clock)
	if err != nil {
		return err
	}
	if d == nil {
		return UnknownReference(e, "期限", p.Clock)
	}
	d.Deadline, d.Basis = p.Deadline, p.Basis // an extension has its own legal basis
	isByOffice := e.Actor.Role == procedure.AdmissionOffice && p.Clock == procedure.EmergencyClock
	isExtension := (e.Actor.Role == procedure.Operator || isByOffice) && p.Ground != procedure.GroundSuspension
	d.Extended = d.Extended || isExtension
	return nil
}

func foldWaitOpened(f *Fold, e procedure.Event, p procedure.Waiting) error {
	f.Doc.Segment = cmp.Or(p.Segment, f.Doc.Segment)
	return f.waits.put(fmt.Sprintf("%s/%d", p.Wait, e.Seq), e.Seq, record.Wait{
		Case:         f.Number,
		Wait:         p.Wait,
		What:         p.What,
		For:          p.For,
		AwaitedParty: p.AwaitedParty,
		Outside:      p.Outside,
		Basis:        p.Basis,
		Since:        db.Clean(e.At),
		Until:        db.CleanPtr(p.Until),
	})
}

func foldWaitClosed(f *Fold, e procedure.Event, p procedure.Waiting) error {
	items, err := f.waits.currentItems()
	if err != nil {
		return err
	}

	var last *Item[record.Wait]
	for _, it := range items {
		if it.Value.Wait == p.Wait && (last == nil || it.Seq > last.Seq) {
			last = it
		}
	}

	if last == nil {
		return UnknownReference(e, "等待事项", p.Wait)
	}
	at := db.Clean(e.At)
	last.Value.Closed, last.dirty = &at, true
	if w := CompleteLegacyWait(last.Value); !w.Outside {
		f.putWaitSpell(fmt.Sprintf("wait/%s/%d", p.Wait, last.Seq), w.AwaitedParty, w.Since, at)
	}

	return nil
}

func foldNoticePosted(f *Fold, e procedure.Event, p procedure.Posted) error {
	p = p.Recorded(e)
	text := p.Text
	if e.Actor.IsSystem() && e.Note != "" { // added by completeNotice
		text = strings.TrimPrefix(text+"\n"+e.Note, "\n")
	}

	if err := f.markCorrected(e, p); err != nil {
		return err
	}

	return f.notices.put(p.Notice, e.Seq, record.Notice{
		ID:         p.Notice,
		Case:       f.Number,
		District:   cmp.Or(p.District, f.Doc.District),
		Title:      p.Title,
		Text:       text,
		From:       db.Clean(p.From),
		Signed:     p.Signed,
		Version:    p.Version,
		Until:      p.Until,
		Objections: p.Objections,
		What:       p.What,
		Least:      p.Least,
		Basis:      p.Basis,
		Series:     p.Series,
		No:         p.No,
		Subject:    p.Subject,
		Local:      p.Local,
		Body:       p.Body,
		Corrects:   p.Corrects,
	})
}

func foldListPublished(f *Fold, e procedure.Event, p procedure.Published) error {
	changes := numberAddedItems(p.Version, p.Changes)
	if e.Actor.IsSystem() && len(e.Fields) > 0 { // added by completeListEntry
		w, err := db.Decode[worklist.Work](string(e.Fields))
		if err != nil {
			return err
		}
		for i, c := range changes {
			if WritesOwnItem(c, f.Number) {
				changes[i].Item = w.ApplyTo(c.Item)
			}
		}
	}

	row, err := NewListRow(record.ListVersion{
		District:  p.District,
		Version:   p.Version,
		Base:      p.Base,
		Why:       p.Why,
		Case:      f.Number,
		Published: db.Clean(e.At),
	}, changes)
	if err != nil {
		return err
	}

	f.lists = append(f.lists, row)
	return nil
}

// UnknownReference refuses an event that names something that its case does not have. Only a bug in a
// workflow causes that.
func UnknownReference(e procedure.Event, what, name string) error {
	return db.Invalid(CodeReference, "记录第 %d 项（%s）所指的%s %.80q 不存在", e.Seq, e.Type, what, name)
}

// ChildCase is a case that another one has opened.
type ChildCase struct {
	Number string `json:"number"`
	Ends   bool   `json:"ends,omitempty"` // the child ends if its parent ends early
}

func foldChildOpened(f *Fold, _ procedure.Event, p procedure.Child) error {
	f.Doc.Children = append(f.Doc.Children, ChildCase{Number: p.Case, Ends: p.Ends})
	return nil
}
