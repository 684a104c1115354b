package projection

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
// Applying an event to them is called folding. The other files have the handlers of the event types.

// Fold computes the projections of one case. It uses only the events and the projections themselves: no clock and no
// other table. So folding a case from its first event gives the same rows as folding it append by append.
type Fold struct {
	Number    string
	Doc       CaseDoc
	Tasks     *Shelf[TaskDoc]
	copies    *Shelf[record.Copy]
	waits     *Shelf[record.Wait]
	stages    *Shelf[record.Stage]
	deadlines *Shelf[record.Deadline]
	notices   *Shelf[record.Notice]
	holders   []HolderRow
	lists     []ListRow
	entries   []RegisterEntryRow
	spells    map[string]durationRow

	alterations  []AlterationRow
	holdersReset bool                         // holders replace those that are stored
	Proposed     *procedure.PendingCorrection // the one that was pending before the current event
}

// NewFold returns a fold that starts from the stored projections of a case.
func NewFold(from Stored, number string) (*Fold, error) {
	f := &Fold{
		Number:    number,
		Tasks:     newShelf(from, TasksTable, number, func(t TaskDoc) bool { return !t.Superseded }),
		copies:    newShelf[record.Copy](from, CopiesTable, number, nil),
		waits:     newShelf(from, WaitsTable, number, func(w record.Wait) bool { return w.Closed == nil }),
		stages:    newShelf[record.Stage](from, StagesTable, number, nil),
		deadlines: newShelf(from, DeadlinesTable, number, func(d record.Deadline) bool { return d.State == "paused" }),
		notices:   newShelf[record.Notice](from, NoticesTable, number, nil),
	}

	rows := from.rows[[2]string{CasesTable, number}]
	if len(rows) == 0 {
		return f, nil
	}
	var err error
	f.Doc, err = DecodeOfCase[CaseDoc](number, rows[0].body)
	return f, err
}

// handler folds one kind of event.
type handler func(f *Fold, e procedure.Event) error

// withPayload returns a handler that decodes the event's payload and passes it to do.
func withPayload[P any](do func(f *Fold, e procedure.Event, p P) error) handler {
	return func(f *Fold, e procedure.Event) error {
		var p P
		if err := json.Unmarshal(e.Data, &p); err != nil {
			return db.Invalid(CodeEvent, "记录第 %d 项（%s）内容无法读取：%v", e.Seq, e.Type, err)
		}
		return do(f, e, p)
	}
}

// checkOnly does nothing. With withPayload it handles the events that change no projection, but whose payload
// must still decode.
func checkOnly[P any](*Fold, procedure.Event, P) error { return nil }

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
	procedure.NoticePlaced:    func(*Fold, procedure.Event) error { return nil },
	procedure.LetterIssued:    withPayload(checkOnly[procedure.IssuedLetter]),
	procedure.AmendmentOpened: withPayload(checkOnly[procedure.Amending]),
	procedure.CallEnded:       withPayload(checkOnly[procedure.Called]),

	procedure.CorrectionProposed: withPayload(foldCorrectionProposed),
	procedure.CorrectionDropped:  withPayload(foldCorrectionDropped),
	procedure.CaseCorrected:      withPayload(foldCaseCorrected),
	procedure.OpinionCorrected:   withPayload(foldOpinionCorrected),

	// Objections are read from the record itself.
	procedure.ObjectionRaised:   func(*Fold, procedure.Event) error { return nil },
	procedure.ObjectionAnswered: func(*Fold, procedure.Event) error { return nil },
}

// Apply folds events into the case's projections in order. It refuses an unknown type of event. It calls after, unless
// that is nil, with the state that each event leaves.
func (f *Fold) Apply(events []procedure.Event, after func(*Fold, procedure.Event) error) error {
	for _, e := range events {
		h, ok := handlers[e.Type]
		if !ok {
			return db.Invalid(CodeEvent, "记录第 %d 项的种类 %.40q 未知", e.Seq, e.Type)
		}
		if f.Doc.Number == "" && e.Type != procedure.CaseStarted {
			return db.Invalid(CodeEvent, "记录须以 %s 开始，而第 %d 项是 %s", procedure.CaseStarted, e.Seq, e.Type)
		}

		wasClosed := f.Doc.ClosedAt != nil
		f.Proposed = f.Doc.Correction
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

		f.Doc.Seq = e.Seq
		if !wasClosed { // reports and retention periods take the last change of a closed case for its end
			f.Doc.ChangedAt = db.Clean(e.At)
		}
	}
	if f.Tasks.isDirty() || f.deadlines.isDirty() {
		return f.summarize()
	}
	return nil
}

// summarize recomputes the case's task count, next deadline, card and flags from its open tasks (see
// SummarizeTasks). It also marks the case as paused if it has open tasks, none of them has a deadline, and a clock
// of the case is paused (补正).
func (f *Fold) summarize() error {
	c := &f.Doc
	tasks, err := f.Tasks.currentItems()
	if err != nil {
		return err
	}

	var open []*Item[TaskDoc]
	for _, it := range tasks {
		// Ignore the confirmation of a correction in a closed case, because lists show that case as closed.
		afterEnd := c.ClosedAt != nil && it.Value.Stage == procedure.ConfirmationStage
		if it.Value.Unfinished() && !afterEnd {
			open = append(open, it)
		}
	}

	slices.SortFunc(open, func(a, b *Item[TaskDoc]) int { return cmp.Compare(a.Seq, b.Seq) })
	inOrder := db.Map(open, func(it *Item[TaskDoc]) record.Task { return it.Value.Task })
	SummarizeTasks(&c.Case, inOrder)
	if len(open) == 0 || c.Paused || c.NextDue != nil {
		return nil
	}

	paused, err := f.deadlines.currentItems()
	c.Paused = len(paused) > 0
	return err
}

// SummarizeTasks sets c's task count, next deadline, worst card, Unmanned and Paused from its open tasks,
// given oldest first.
func SummarizeTasks(c *record.Case, open []record.Task) {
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
			c.Card = Red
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
		isOwnDelay := next.Card == Red && o.By != nil && *o.By == next.Holder
		if !isOwnDelay && !o.OnLastDay && !o.Suspended {
			c.NextWho += LateOnArrival
		}
	}
}

// The cards a task can show.
const (
	Yellow = "yellow" // 黄牌
	Red    = "red"    // 红牌
)

// worseCard returns the more severe of two reminder cards: red before yellow before none.
func worseCard(a, b string) string {
	if a == Red || b == Red {
		return Red
	}
	return cmp.Or(a, b)
}

// addHolder records that a post or user has held the case, which lets them see it.
func (f *Fold) addHolder(h procedure.Holder) {
	if f.Doc.Confined && h.Role != visibility.ConfinedRole { // saveAreas looks for the mark among the new rows
		f.addHolder(procedure.Holder{Role: visibility.ConfinedRole})
	}
	f.holders = record.AppendOnce(f.holders, newHolderRow(f.Number, h))
}

// CollectRows adds the rows that the fold has changed to w.
func (f *Fold) CollectRows(w *Rows) error {
	c, err := newCaseRow(f.Doc)
	if err != nil {
		return err
	}

	w.Cases = append(w.Cases, c)
	if f.holdersReset {
		w.holdersReset = append(w.holdersReset, f.Number)
		w.holders = slices.DeleteFunc(w.holders, func(h HolderRow) bool { return h.CaseNumber == f.Number })
	}

	w.holders = append(w.holders, f.holders...)
	w.lists = append(w.lists, f.lists...)
	w.Alterations = append(w.Alterations, f.alterations...)
	w.Entries = append(w.Entries, f.entries...)
	for _, id := range slices.Sorted(maps.Keys(f.spells)) {
		w.Spells = append(w.Spells, f.spells[id])
	}

	return errors.Join(
		appendDirtyRows(&w.Tasks, f.Tasks, f.Number, newTaskRow),
		appendDirtyRows(&w.copies, f.copies, f.Number, newCopyRow),
		appendDirtyRows(&w.waits, f.waits, f.Number, newWaitRow),
		appendDirtyRows(&w.stages, f.stages, f.Number, newBodyRow[record.Stage]),
		appendDirtyRows(&w.Deadlines, f.deadlines, f.Number, newDeadlineRow),
		appendDirtyRows(&w.notices, f.notices, f.Number, NewNoticeRow),
	)
}

// appendDirtyRows converts the changed items of a shelf to rows, in the order of their keys, and appends them.
func appendDirtyRows[V, R any](
	to *[]R, s *Shelf[V], number string, newRow func(number, key string, seq int64, v V) (R, error),
) error {
	for _, key := range slices.Sorted(maps.Keys(s.items)) {
		if it := s.items[key]; it.dirty {
			row, err := newRow(number, key, it.Seq, it.Value)
			if err != nil {
				return err
			}
			*to = append(*to, row)
		}
	}
	return nil
}

// LateOnArrival is the suffix for the name of a holder who got a task after its deadline.
const LateOnArrival = "（接手时已超期）"
