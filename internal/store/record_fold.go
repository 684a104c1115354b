package store

import (
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/visibility"
)

// This file computes the read tables ("projections") of a case, such as its tasks and deadlines, from its event log.
// Applying an event to them is called folding. The files record_fold_*.go have the handlers of the event types.

// fold computes the projections of one case. It uses only the events and the projections themselves: no clock and no
// other table. So folding a case from its first event gives the same rows as folding it append by append.
type fold struct {
	number    string
	c         caseDoc
	tasks     *shelf[taskDoc]
	copies    *shelf[record.Copy]
	waits     *shelf[record.Wait]
	stages    *shelf[record.Stage]
	deadlines *shelf[record.Deadline]
	notices   *shelf[record.Notice]
	holders   []holderRow
	lists     []listRow
	entries   []registerEntryRow
	spells    map[string]durationRow

	alterations  []alterationRow
	holdersReset bool                         // holders replace those that are stored
	proposed     *procedure.PendingCorrection // the one that was pending before the current event
}

// newFold returns a fold that starts from the stored projections of a case.
func newFold(from projections, number string) (*fold, error) {
	f := &fold{
		number:    number,
		tasks:     newShelf(from, tasksTable, number, func(t taskDoc) bool { return !t.Superseded }),
		copies:    newShelf[record.Copy](from, copiesTable, number, nil),
		waits:     newShelf(from, waitsTable, number, func(w record.Wait) bool { return w.Closed == nil }),
		stages:    newShelf[record.Stage](from, stagesTable, number, nil),
		deadlines: newShelf(from, deadlinesTable, number, func(d record.Deadline) bool { return d.State == "paused" }),
		notices:   newShelf[record.Notice](from, noticesTable, number, nil),
	}

	rows := from.rows[[2]string{casesTable, number}]
	if len(rows) == 0 {
		return f, nil
	}
	var err error
	f.c, err = DecodeOfCase[caseDoc](number, rows[0].body)
	return f, err
}

// handler folds one kind of event.
type handler func(f *fold, e procedure.Event) error

// withPayload returns a handler that decodes the event's payload and passes it to do.
func withPayload[P any](do func(f *fold, e procedure.Event, p P) error) handler {
	return func(f *fold, e procedure.Event) error {
		var p P
		if err := json.Unmarshal(e.Data, &p); err != nil {
			return db.Invalid(CodeEvent, "记录第 %d 项（%s）内容无法读取：%v", e.Seq, e.Type, err)
		}
		return do(f, e, p)
	}
}

// checkOnly does nothing. With withPayload it handles the events that change no projection, but whose payload
// must still decode.
func checkOnly[P any](*fold, procedure.Event, P) error { return nil }

// handlers has one function per kind of event. It is never changed.
var handlers = map[procedure.EventType]handler{
	procedure.CaseStarted:    withPayload(foldCaseStarted),
	procedure.CasePhased:     withPayload(foldCasePhased),
	procedure.CaseClosed:     withPayload(foldCaseClosed),
	procedure.CaseWithdrawn:  withPayload(foldCaseWithdrawn),
	procedure.CaseStopped:    withPayload(foldCaseStopped),
	procedure.CaseCopied:     withPayload(foldCaseCopied),
	procedure.CaseComplained: withPayload(checkOnly[procedure.Complained]),
	procedure.CaseMigrated:   withPayload(foldCaseMigrated),
	procedure.CaseJoined:     withPayload(foldCaseJoined),
	procedure.CaseSuspended:  withPayload(foldCaseSuspended),
	procedure.CaseContinued:  withPayload(foldCaseContinued),
	procedure.StageEntered:   withPayload(foldStageEntered),
	procedure.StageLeft:      withPayload(foldStageLeft),
	procedure.ClockStarted:   withPayload(foldClockStarted),
	procedure.ClockPaused:    withPayload(foldClockState("paused")),
	procedure.ClockResumed:   withPayload(foldClockState("running")),
	procedure.ClockRedated:   withPayload(foldClockRedated),
	procedure.ClockStopped:   withPayload(foldClockState("stopped")),
	procedure.TaskOpened:     withPayload(foldTaskOpened),
	procedure.TaskUnmanned:   withPayload(foldTaskUnmanned),
	procedure.TaskRead:       withPayload(foldTaskRead),
	procedure.TaskReminded:   withPayload(foldTaskReminded),
	procedure.TaskUrged:      withPayload(foldTaskUrged),
	procedure.TaskMoved:      withPayload(foldTaskMoved),
	procedure.TaskBlocked:    withPayload(foldTaskState(record.TaskBlocked)),
	procedure.TaskUnblocked:  withPayload(foldTaskState(record.TaskOpen)),
	procedure.TaskRedated:    withPayload(foldTaskDeadline),
	procedure.TaskAnswered:   withPayload(foldTaskAnswered),
	procedure.TaskReopened:   withPayload(foldTaskReopened),
	procedure.TaskClosed:     withPayload(foldTaskClosed),
	procedure.WaitOpened:     withPayload(foldWaitOpened),
	procedure.WaitClosed:     withPayload(foldWaitClosed),
	procedure.NoticePosted:   withPayload(foldNoticePosted),
	procedure.ListPublished:  withPayload(foldListPublished),
	procedure.ReceiptIssued:  withPayload(checkOnly[procedure.Issued]),
	procedure.ChildOpened:    withPayload(foldChildOpened),
	procedure.ChildRefused:   withPayload(checkOnly[procedure.Child]),
	procedure.ChildEnded:     withPayload(checkOnly[procedure.Child]),
	procedure.BallotCounted:  withPayload(checkOnly[procedure.Counted]),

	procedure.RegisterEntered: withPayload(foldRegisterEntered),
	procedure.ReceiptSetAside: withPayload(foldReceiptSetAside),
	procedure.NoticePlaced:    func(*fold, procedure.Event) error { return nil },
	procedure.LetterIssued:    withPayload(checkOnly[procedure.IssuedLetter]),
	procedure.AmendmentOpened: withPayload(checkOnly[procedure.Amending]),
	procedure.CallEnded:       withPayload(checkOnly[procedure.Called]),

	procedure.CorrectionProposed: withPayload(foldCorrectionProposed),
	procedure.CorrectionDropped:  withPayload(foldCorrectionDropped),
	procedure.CaseCorrected:      withPayload(foldCaseCorrected),
	procedure.OpinionCorrected:   withPayload(foldOpinionCorrected),

	// Objections are read from the record itself.
	procedure.ObjectionRaised:   func(*fold, procedure.Event) error { return nil },
	procedure.ObjectionAnswered: func(*fold, procedure.Event) error { return nil },
}

// apply folds events into the case's projections in order. It refuses an unknown type of event. It calls after, unless
// that is nil, with the state that each event leaves.
func (f *fold) apply(events []procedure.Event, after func(*fold, procedure.Event) error) error {
	for _, e := range events {
		h, ok := handlers[e.Type]
		if !ok {
			return db.Invalid(CodeEvent, "记录第 %d 项的种类 %.40q 未知", e.Seq, e.Type)
		}
		if f.c.Number == "" && e.Type != procedure.CaseStarted {
			return db.Invalid(CodeEvent, "记录须以 %s 开始，而第 %d 项是 %s", procedure.CaseStarted, e.Seq, e.Type)
		}

		wasClosed := f.c.ClosedAt != nil
		f.proposed = f.c.Correction
		if err := f.examine(e); err != nil {
			return err
		}
		if err := f.foldWithLateness(e, h); err != nil {
			return err
		}
		if after != nil {
			if err := after(f, e); err != nil {
				return err
			}
		}

		f.c.Seq = e.Seq
		if !wasClosed { // reports and retention periods take the last change of a closed case for its end
			f.c.ChangedAt = db.Clean(e.At)
		}
	}
	if f.tasks.isDirty() || f.deadlines.isDirty() {
		return f.summarize()
	}
	return nil
}

// summarize recomputes the case's task count, next deadline, card and flags from its open tasks (see
// summarizeTasks). It also marks the case as paused if it has open tasks, none of them has a deadline, and a clock
// of the case is paused (补正).
func (f *fold) summarize() error {
	c := &f.c
	tasks, err := f.tasks.currentItems()
	if err != nil {
		return err
	}

	var open []*item[taskDoc]
	for _, it := range tasks {
		// Ignore the confirmation of a correction in a closed case, because lists show that case as closed.
		afterEnd := c.ClosedAt != nil && it.value.Stage == procedure.ConfirmationStage
		if it.value.Unfinished() && !afterEnd {
			open = append(open, it)
		}
	}

	slices.SortFunc(open, func(a, b *item[taskDoc]) int { return cmp.Compare(a.seq, b.seq) })
	inOrder := db.Map(open, func(it *item[taskDoc]) record.Task { return it.value.Task })
	summarizeTasks(&c.Case, inOrder)
	if len(open) == 0 || c.Paused || c.NextDue != nil {
		return nil
	}

	paused, err := f.deadlines.currentItems()
	c.Paused = len(paused) > 0
	return err
}

// summarizeTasks sets c's task count, next deadline, worst card, Unmanned and Paused from its open tasks,
// given oldest first.
func summarizeTasks(c *record.Case, open []record.Task) {
	c.NextDue = nil
	c.NextDay = ""
	c.NextTitle = ""
	c.NextWho = ""
	c.OpenTasks = len(open)
	c.Card = ""
	c.Unmanned = false
	c.Paused = false
	if len(open) == 0 {
		return
	}

	for _, t := range open {
		c.Card = worseCard(c.Card, t.Card)
		if t.Overdue != nil {
			c.Card = red
		}
		c.Unmanned = c.Unmanned || (t.Unmanned && !t.IsSpare(open))
		c.Paused = c.Paused || t.Paused
	}

	next := slices.MinFunc(open, func(a, b record.Task) int {
		return cmp.Compare(db.MicrosOr(a.Due, db.Never), db.MicrosOr(b.Due, db.Never))
	})
	c.NextDue = next.Due
	c.NextDay = next.Day
	c.NextTitle = next.Title

	c.NextWho = next.Holder.Title()
	if o := next.Overdue; o != nil { // the case is late, whoever has it now
		c.NextDue = new(db.Clean(o.Due))
		c.NextDay = o.Day
		isOwnDelay := next.Card == red && o.By != nil && *o.By == next.Holder
		if !isOwnDelay && !o.OnLastDay && !o.Suspended {
			c.NextWho += lateOnArrival
		}
	}
}

// The cards a task can show.
const (
	yellow = "yellow" // 黄牌
	red    = "red"    // 红牌
)

// worseCard returns the more severe of two reminder cards: red before yellow before none.
func worseCard(a, b string) string {
	if a == red || b == red {
		return red
	}
	return cmp.Or(a, b)
}

// addHolder records that a post or user has held the case, which lets them see it.
func (f *fold) addHolder(h procedure.Holder) {
	if f.c.Confined && h.Role != visibility.ConfinedRole { // saveAreas looks for the mark among the new rows
		f.addHolder(procedure.Holder{Role: visibility.ConfinedRole})
	}
	f.holders = record.AppendOnce(f.holders, newHolderRow(f.number, h))
}

// collectRows adds the rows that the fold has changed to w.
func (f *fold) collectRows(w *rowset) error {
	c, err := newCaseRow(f.c)
	if err != nil {
		return err
	}

	w.cases = append(w.cases, c)
	if f.holdersReset {
		w.holdersReset = append(w.holdersReset, f.number)
		w.holders = slices.DeleteFunc(w.holders, func(h holderRow) bool { return h.CaseNumber == f.number })
	}

	w.holders = append(w.holders, f.holders...)
	w.lists = append(w.lists, f.lists...)
	w.alterations = append(w.alterations, f.alterations...)
	w.entries = append(w.entries, f.entries...)
	for _, id := range slices.Sorted(maps.Keys(f.spells)) {
		w.spells = append(w.spells, f.spells[id])
	}

	return errors.Join(
		appendDirtyRows(&w.tasks, f.tasks, f.number, newTaskRow),
		appendDirtyRows(&w.copies, f.copies, f.number, newCopyRow),
		appendDirtyRows(&w.waits, f.waits, f.number, newWaitRow),
		appendDirtyRows(&w.stages, f.stages, f.number, newBodyRow[record.Stage]),
		appendDirtyRows(&w.deadlines, f.deadlines, f.number, newDeadlineRow),
		appendDirtyRows(&w.notices, f.notices, f.number, newNoticeRow),
	)
}

// appendDirtyRows converts the changed items of a shelf to rows, in the order of their keys, and appends them.
func appendDirtyRows[V, R any](
	to *[]R, s *shelf[V], number string, newRow func(number, key string, seq int64, v V) (R, error),
) error {
	for _, key := range slices.Sorted(maps.Keys(s.items)) {
		if it := s.items[key]; it.dirty {
			row, err := newRow(number, key, it.seq, it.value)
			if err != nil {
				return err
			}
			*to = append(*to, row)
		}
	}
	return nil
}

// lateOnArrival is the suffix for the name of a holder who got a task after its deadline.
const lateOnArrival = "（接手时已超期）"
