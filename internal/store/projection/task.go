package projection

import (
	"cmp"
	"encoding/json"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file applies ("folds") the events of a task (待办) to the tables that pages read. A task is what one post or
// person must do in a stage of a case. Each entry into a stage is a new "round" with new tasks.

func foldTaskOpened(f *Fold, e procedure.Event, p procedure.Opened) error {
	f.addHolder(p.Holder)
	version := f.Doc.Version
	if version == 1 { // omitted, as in the tasks that were stored before definitions had versions
		version = 0
	}

	lapsed, err := f.countLapses(p)
	if err != nil {
		return err
	}

	return f.Tasks.put(p.Task, e.Seq, TaskDoc{
		Task: record.Task{
			ID:          p.Task,
			Case:        f.Number,
			CaseTitle:   f.Doc.Title,
			Kind:        f.Doc.Kind,
			Version:     version,
			Stage:       p.Stage,
			Title:       p.Title,
			Does:        p.Does,
			Round:       p.Round,
			Subject:     p.Subject,
			Set:         p.Set,
			State:       record.TaskOpen,
			Holder:      p.Holder,
			Sign:        p.Sign,
			Added:       p.Added,
			Parent:      p.Parent,
			Options:     p.Options,
			Clock:       p.Clock,
			Due:         db.CleanPtr(p.Due),
			Day:         p.Day,
			Provisional: p.Provisional,
			Lane:        p.Lane,
			Returns:     p.Returns,
			Suspended:   f.Doc.Suspended,
			OpenedAt:    db.Clean(e.At),
			Seq:         e.Seq,
			Handed:      handoverNote(e, procedure.Action("add_"+p.Added)),
			Seat:        p.Seat,
			Recused:     p.Recused,
			Overdue:     p.Overdue,
			Basis:       p.Basis,
			Lapsed:      lapsed,
			Reached:     p.Reached,
		},
	})
}

// countLapses returns how many consecutive rounds of the stage, just before the new task p, ended without an
// answer from its post, although somebody held it.
func (f *Fold) countLapses(p procedure.Opened) (int, error) {
	if p.Round < 2 || p.Added != "" {
		return 0, nil
	}
	tasks, err := f.Tasks.currentItems()
	post := *cmp.Or(p.Seat, &p.Holder)
	lapsed := 0
	for _, it := range tasks {
		t := &it.Value
		wasSilent := t.ClosedFor() == procedure.DropSilent && !t.Unmanned
		if wasSilent && t.Stage == p.Stage && t.Round == p.Round-1 && t.Post().IsSame(post) {
			lapsed = max(lapsed, t.Lapsed+1)
		}
	}
	return lapsed, err
}

// handoverNote returns the note that e's actor wrote when passing a task on by the action how; nil without one,
// or for the system.
func handoverNote(e procedure.Event, how procedure.Action) *record.Handed {
	if e.Note == "" || e.Actor.IsSystem() {
		return nil
	}
	return &record.Handed{By: e.Actor.Title(), How: how, Text: e.Note}
}

// editTask returns the task id for e to change, marks it as changed and sets its Seq to e's. It refuses if the case
// has no such task.
func (f *Fold) editTask(e procedure.Event, id string) (*TaskDoc, error) {
	t, err := f.Tasks.edit(id)
	if err != nil {
		return nil, err
	}
	if t == nil {
		return nil, UnknownReference(e, "待办", id)
	}
	t.Seq = e.Seq
	return t, nil
}

// foldTaskUnmanned marks a task that nobody can answer, because its post is vacant or all who hold it are recused.
func foldTaskUnmanned(f *Fold, e procedure.Event, p procedure.Tasked) error {
	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}
	t.Unmanned, t.AllRecused = true, p.Recused
	if e.Command != "" {
		t.VacatedAt = new(db.Clean(e.At))
	}
	return nil
}

// foldTaskRead records when and by whom a task or a copy was first opened (已阅). A user who opens a task can act on
// it, so its post is no longer vacant.
func foldTaskRead(f *Fold, e procedure.Event, p procedure.Tasked) error {
	c, err := f.copies.edit(p.Task)
	if err != nil {
		return err
	}

	if c != nil {
		if c.ReadAt == nil {
			c.ReadAt, c.ReadBy = new(db.Clean(e.At)), e.Actor.Title()
		}
		return nil
	}

	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}
	t.Unmanned = t.AllRecused
	if t.ReadAt == nil {
		t.ReadAt, t.ReadBy = new(db.Clean(e.At)), e.Actor.Title()
	}

	return nil
}

func foldTaskReminded(f *Fold, e procedure.Event, p procedure.Reminded) error {
	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}

	t.Reminded++
	switch p.Rung {
	case procedure.RungYellow, procedure.RungDue:
		t.Card = worseCard(t.Card, Yellow)
	case procedure.RungRed, procedure.RungEscalate:
		if p.Late == nil {
			t.Card = Red
		}
	}

	t.Worst = worseCard(t.Worst, t.Card)
	told := p.Told(e)
	if len(told) == 0 || IsReportToSelf(e, t.Holder) {
		return nil
	}

	t.Escalated = p.ToldTitle(e)
	if !e.Actor.IsSystem() {
		t.ToldAt = new(db.Clean(e.At))
	}
	// They must be able to see what was reported. So must the stage's superior, whom the digests tell later.
	for _, h := range append(told, *p.To) {
		f.addHolder(h)
	}
	return nil
}

// IsReportToSelf reports whether e is the clock's report of a holder's delay to that same holder. That happens when the
// superior of a stage has taken its task over. The digests report the delay to the next post above.
func IsReportToSelf(e procedure.Event, holder procedure.Holder) bool {
	if e.Type != procedure.TaskReminded || !e.Actor.IsSystem() {
		return false
	}
	p := procedure.PayloadOf[procedure.Reminded](e)
	return p.Late == nil && slices.ContainsFunc(p.Told(e), holder.IsSame)
}

func foldTaskUrged(f *Fold, e procedure.Event, p procedure.Urged) error {
	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}
	t.Urged++
	t.UrgedAt, t.UrgedToday = new(db.Clean(e.At)), p.Nth
	return nil
}

// foldTaskMoved changes a task's holder and, if p has one, its deadline, and marks the task as unread. A delegation
// (委派) remembers the owner. A reseat to the same post clears Unmanned and keeps the holder.
func foldTaskMoved(f *Fold, e procedure.Event, p procedure.Moved) error {
	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}

	if p.Deadline != nil {
		t.redate(e, *p.Deadline)
	}

	t.Unmanned, t.AllRecused = false, false
	if p.How == procedure.ActReseat && p.Recused == nil {
		if p.Holder.IsSame(t.Holder) { // the same post, with somebody in it
			return nil
		}
		t.Recused = nil // back from the substitute
	}

	if p.How != procedure.ActDelegate {
		t.Owner = nil
	} else if t.Owner == nil {
		t.Owner = new(t.Holder)
	}

	// Only the first transfer, or one by an operator, gives more time, so that holders cannot gain time by passing a
	// task around.
	if p.How == procedure.ActTransfer && t.Due == nil && (t.Transferred == nil || e.Actor.Role == procedure.Operator) {
		t.Transferred = &e.At
	}
	t.Holder = p.Holder
	t.Seat = p.Seat
	t.Recused = cmp.Or(t.Recused, p.Recused)
	t.ReadAt = nil
	t.ReadBy = ""
	t.Handed = handoverNote(e, p.How)
	f.addHolder(p.Holder)
	return nil
}

// foldTaskState returns the handler that blocks a task, or opens it again.
func foldTaskState(state record.TaskState) func(f *Fold, e procedure.Event, p procedure.Tasked) error {
	return func(f *Fold, e procedure.Event, p procedure.Tasked) error {
		t, err := f.editTask(e, p.Task)
		if err != nil {
			return err
		}
		t.State = state
		return nil
	}
}

func foldTaskRedated(f *Fold, e procedure.Event, p procedure.Redated) error {
	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}
	t.redate(e, p)
	return nil
}

// redate sets a task's deadline, or pauses the task if p has none. It clears card and escalation unless the
// deadline has passed. With p.Overdue it restarts the task's measured duration or, if the deadline has passed,
// sets the red card.
func (t *TaskDoc) redate(e procedure.Event, p procedure.Redated) {
	t.Due = db.CleanPtr(p.Due)
	t.Day = p.Day
	t.Paused = p.Due == nil
	t.Overdue = p.Overdue
	t.trackPause(t.Paused, db.Clean(e.At))
	ahead := p.Due == nil || p.Due.After(e.At)
	if ahead {
		t.Card, t.Escalated = "", ""
	}

	switch {
	case p.Overdue == nil:
	case ahead: // its holder begins afresh
		t.Worst = ""
		t.Since = new(db.Clean(e.At))
		t.Stood = nil
	default: // it is back with one who was late
		t.Card = Red
		t.Worst = Red
		t.Since = nil
	}
}

func foldTaskAnswered(f *Fold, e procedure.Event, p procedure.Answered) error {
	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}

	if p.Holder != (procedure.Holder{}) {
		t.Holder = p.Holder
	}
	t.State = record.TaskDone
	t.ClosedAt = new(db.Clean(e.At))
	t.Card = ""
	t.Paused = false
	t.Unmanned, t.AllRecused = false, false
	t.Answer = p.Answer
	t.Label = p.Words()
	t.Opinion = e.Note
	t.Late = p.Late
	if p.Happened != nil {
		t.HappenedOn = p.Happened.Day
	}

	if p.Happened != nil && !p.Late && t.Worst == Red { // only the typing was late
		t.Worst = ""
	}
	t.WasHeldBack = f.Doc.Correction.HasAnswerTo(t.ID)
	if t.WasHeldBack {
		f.Doc.Correction = nil
	}

	t.ActorName = e.Actor.Title()
	t.ActorUser = e.Actor.User
	t.ActorFor = e.Actor.For
	if t.Back, err = f.returnTarget(t, p); err != nil {
		return err
	}

	if t.Back != "" {
		f.Doc.countReturn(p.Stage, t.Back, p.Round, db.Clean(e.At))
	}
	t.Disputed = disputedFields(e.Fields)

	pending := f.Doc.Correction
	if pending != nil && p.Stage == procedure.ConfirmationStage && p.Answer == procedure.Reconsider {
		if !pending.Holds {
			f.Doc.Reconsidered = pending.Seq
		}
		pending.Holds = true
	}

	f.putTaskSpell(t)
	if p.Amends != nil {
		if err := f.applyNewForm(e, *p.Amends); err != nil {
			return err
		}
	}

	return f.supersede(e, t)
}

// applyNewForm updates the case for the event e, which carries a new version of its form.
func (f *Fold) applyNewForm(e procedure.Event, a procedure.Amends) error {
	f.Doc.Urgency = a.Urgency
	if err := f.noteCorrection(e.Seq, a.Title); err != nil {
		return err
	}
	return f.reroute(a)
}

// supersede marks as superseded the earlier tasks that latest repeats (isRepeatOf), if the case is long (longRecord),
// so that appends need not read them. Permissions, recusals and messages only ask who has held or answered a stage,
// which latest tells as well.
func (f *Fold) supersede(e procedure.Event, latest *TaskDoc) error {
	if e.Seq <= longRecord {
		return nil
	}

	tasks, err := f.Tasks.currentItems()
	busy := map[string]bool{} // lanes
	for _, it := range tasks {
		if it.Value.Unfinished() {
			busy[it.Value.Lane] = true
		}
	}

	for _, it := range tasks {
		t := &it.Value.Task
		// Some procedures open new lanes in each period. A lane that is only slow has an open task, and its answers may
		// still be taken back.
		laneEnded := t.Round+1 < latest.Round && !busy[t.Lane]
		if (t.Lane == latest.Lane || laneEnded) && isRepeatOf(&latest.Task, t) {
			it.markDirty().Superseded = true
		}
	}

	return err
}

// isRepeatOf reports whether later is a later round of the task earlier, with the same people and the same outcome.
func isRepeatOf(later, earlier *record.Task) bool {
	if later.Stage != earlier.Stage || later.Added != earlier.Added || later.Round <= earlier.Round {
		return false
	}
	samePeople := later.Holder.IsSame(earlier.Holder) && later.Post().IsSame(earlier.Post()) &&
		later.ActorUser == earlier.ActorUser && later.ActorFor == earlier.ActorFor
	return samePeople &&
		later.State == earlier.State &&
		later.Answer == earlier.Answer &&
		later.WhyClosed == earlier.WhyClosed
}

// disputedFields returns the fields of the form that an answer names as wrong.
func disputedFields(fields json.RawMessage) []string {
	var said struct {
		Disputed []string `json:"disputed"`
	}
	if json.Unmarshal(fields, &said) != nil { // fields of another shape name none
		return nil
	}
	return said.Disputed
}

// noteCorrection adds the event number seq to the case's corrections, and sets title on the case, its
// tasks and its copies.
func (f *Fold) noteCorrection(seq int64, title string) error {
	f.Doc.Amended = append(f.Doc.Amended, seq)
	if title == f.Doc.Title {
		return nil
	}

	f.Doc.Title = title
	tasks, err := f.Tasks.AllItems()
	if err != nil {
		return err
	}

	for _, it := range tasks {
		it.Value.CaseTitle, it.dirty = title, true
	}
	copies, err := f.copies.AllItems()
	for _, it := range copies {
		it.Value.CaseTitle, it.dirty = title, true
	}

	return err
}

// foldTaskReopened clears an answer that was taken back (撤回) before the next person acted.
func foldTaskReopened(f *Fold, e procedure.Event, p procedure.Tasked) error {
	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}

	t.State, t.ClosedAt = record.TaskOpen, nil
	t.WhyClosed, t.DropCause = "", ""
	t.Superseded = false
	f.clearReturn(t)
	t.Answer = procedure.NoAnswer
	t.Label = ""
	t.Opinion = ""
	t.Late, t.HappenedOn = false, calendar.Date{}
	t.ActorName = ""
	t.ActorUser = ""
	t.ActorFor = ""

	t.Disputed = nil
	if t.Back != "" {
		f.Doc.uncountReturn(t.Stage, t.Back, t.Round)
		t.Back = ""
	}

	f.putTaskSpell(t)
	return nil
}

func foldTaskClosed(f *Fold, e procedure.Event, p procedure.Dropped) error {
	t, err := f.editTask(e, p.Task)
	if err != nil {
		return err
	}

	t.State = record.TaskClosed
	t.ClosedAt = new(db.Clean(e.At))
	t.WhyClosed, t.DropCause = p.Why, p.Cause
	t.Card = ""
	t.Paused = false
	t.AllRecused = false
	t.Suspended = nil
	t.Unmanned = t.Unmanned && p.Reason() == procedure.DropSilent // papers say that nobody could answer
	if p.Reason() == procedure.DropSilent && !t.Unmanned {
		f.putTaskSpell(t)
	}

	return f.supersede(e, t)
}
