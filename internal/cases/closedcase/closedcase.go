// Package closedcase applies commands to a case that has ended, and so has no running workflow. Such a case accepts
// only the correction of a wrong value (更正), actions on the tasks that confirm the correction, and the setting aside
// of a refusal (撤销拒绝). Those tasks have no deadline, so their whole state is in the database, and a command's
// events are a pure function of that state. They are the same events that a workflow would emit.
package closedcase

import (
	"fmt"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/payments"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// State is a closed case with its tasks and stages.
type State struct {
	record.Desk
	FormVersion int       // the version of the form in force, from 1
	LastEventAt time.Time // no later event is earlier
}

// Apply returns the events that follow the case's last one if it takes cmd, or the refusal. It may return no event.
func Apply(c State, cmd procedure.Command) ([]procedure.Event, error) {
	w := &writer{State: c, cmd: cmd, now: cmd.At}
	if w.now.Before(c.LastEventAt) {
		w.now = c.LastEventAt
	}
	if no := w.checkCommand(); no != nil {
		return nil, no
	}
	w.applyCommand()
	return w.events, nil
}

// writer collects the events of one command.
type writer struct {
	State
	cmd    procedure.Command
	now    time.Time
	events []procedure.Event
}

func (w *writer) nextSeq() int64 { return w.Case.Seq + int64(len(w.events)) + 1 }

// emit adds an event that names the command.
func (w *writer) emit(kind procedure.EventType, by procedure.Actor, payload any) {
	e := procedure.NewEvent(kind, w.now, by, w.cmd.ID, payload)
	e.Case, e.Seq = w.cmd.Case, w.nextSeq()
	w.events = append(w.events, e)
}

// confirmations returns the tasks of the pending correction, in the order in which they were opened.
func (w *writer) confirmations() []record.Task {
	pending := w.Case.Correction
	return slices.DeleteFunc(slices.Clone(w.Tasks), func(t record.Task) bool {
		return pending == nil || t.Stage != procedure.ConfirmationStage || t.Seq < pending.Seq
	})
}

// openTask returns the open confirmation that the command names.
func (w *writer) openTask() (record.Task, bool) {
	return slicex.Find(w.confirmations(), func(t record.Task) bool { return t.ID == w.cmd.Task && t.Unfinished() })
}

// checkCommand returns why the case does not take the command, or nil.
func (w *writer) checkCommand() *procedure.Error {
	cmd := w.cmd
	if cmd.Action == procedure.ActReseat {
		if t, open := w.openTask(); !open || len(cmd.Seats) != 1 || !cmd.Seats[0].Holder.IsSame(t.Holder) {
			return procedure.CaseOver()
		}
		return nil
	}

	snapshot := w.Snapshot(procedure.Procedure{}, nil, w.now) // the server has checked what depends on the procedure
	if no := snapshot.May(cmd); no != nil {
		return no
	}

	confirms := cmd.Action == procedure.ActAnswer && cmd.Answer != procedure.Object
	switch a := cmd.Correction; {
	case cmd.Action == procedure.ActCorrect && !w.isAssessedAsClosed(),
		confirms && (a == nil || cmd.Amended == nil):
		return procedure.AssessmentOutdated()
	}

	return snapshot.CheckArguments(cmd)
}

// isAssessedAsClosed reports whether the command's correction was assessed on the case as it is now. Only one with
// AtOnce may lack a confirmer.
func (w *writer) isAssessedAsClosed() bool {
	a := w.cmd.Correction
	if a == nil || a.Base != w.Case.Seq {
		return false
	}
	return len(a.Confirmers) > 0 || (a.AtOnce && w.cmd.Amended != nil)
}

// applyCommand emits the events of a command that checkCommand has allowed.
func (w *writer) applyCommand() {
	cmd := w.cmd
	t, _ := w.openTask()
	switch cmd.Action {
	case procedure.ActCorrect:
		if len(cmd.Correction.Confirmers) == 0 {
			w.makeCorrection(cmd.Actor, 0)
			return
		}
		w.emit(procedure.CorrectionProposed, cmd.Actor, procedure.Proposal{
			CorrectedFields: cmd.Correction.CorrectedFields,
		})
		w.askNewConfirmers()
	case procedure.ActDropCorrection:
		w.emit(procedure.CorrectionDropped, cmd.Actor, procedure.Abandoned{Proposal: w.Case.Correction.Seq})
		w.dropOtherTasks()
	case procedure.ActSetAside:
		w.setAside()
	case procedure.ActAnswer:
		w.answer(t)
	case procedure.ActTransfer:
		w.emit(procedure.TaskMoved, cmd.Actor, newMove(t.ID, cmd.Action, *cmd.Target, t.Post()))
	case procedure.ActReseat:
		w.reseat(t, cmd.Seats[0])
	case procedure.ActRead:
		if t.ReadAt == nil {
			w.emit(procedure.TaskRead, cmd.Actor, procedure.Tasked{Task: t.ID})
		}
	case procedure.ActUrge:
		w.urge()
	case procedure.ActEscalate:
		w.emit(procedure.TaskReminded, cmd.Actor, procedure.Reminded{
			Task: t.ID,
			Rung: procedure.RungEscalate,
			To:   cmd.Target,
		})
	}
}

// setAside records that the refusal is set aside, and tells those concerned.
func (w *writer) setAside() {
	overruled := procedure.OverruledBy(w.cmd)
	w.emit(procedure.ReceiptSetAside, w.cmd.Actor, overruled)
	for _, told := range w.cmd.AlsoTo {
		w.emit(procedure.CaseCopied, procedure.SystemEngine, procedure.Copied{
			Copy: procedure.CopyID(w.cmd.Case, w.nextSeq()),
			To:   told,
			Why:  overruled.Announcement(),
		})
	}
}

// askNewConfirmers opens a round for each confirmer of the command's assessment who has not been asked, and
// returns their number.
func (w *writer) askNewConfirmers() (asked int) {
	stage, _ := procedure.Procedure{}.Stage(procedure.ConfirmationStage)
	stage = payments.WordConfirmation(stage, w.cmd.Correction.Transfer)
	options := slices.DeleteFunc(stage.Options, func(o procedure.Option) bool {
		return o.Answer == procedure.Reconsider
	})

	round := 0
	for _, s := range w.Stages {
		if s.Stage == stage.Name {
			round = max(round, s.Round)
		}
	}

	for _, who := range w.cmd.Correction.Confirmers {
		if slices.ContainsFunc(w.confirmations(), func(t record.Task) bool { return t.WasOpenedFor(who.Holder) }) {
			continue
		}

		asked++
		w.emit(procedure.StageEntered, procedure.SystemEngine, procedure.Entered{
			Stage:   stage.Name,
			Title:   stage.Title,
			Segment: w.Case.Segment,
			Round:   round + asked,
		})

		id := fmt.Sprintf("%s.%d", w.cmd.Case, w.nextSeq())
		w.emit(procedure.TaskOpened, procedure.SystemEngine, procedure.Opened{
			Task:    id,
			Stage:   stage.Name,
			Title:   stage.Title,
			Does:    stage.Does,
			Round:   round + asked,
			Holder:  who.Holder,
			Options: options,
			Subject: who.Why,
			Returns: []string{},
		})

		if who.Holder.IsMissing() {
			w.emit(procedure.TaskUnmanned, procedure.SystemEngine, procedure.Unmanned(id, who.Holder, nil))
		}
	}

	return asked
}

// answer records the answer to t. An objection drops the correction, and the last agreement makes it.
func (w *writer) answer(t record.Task) {
	cmd := w.cmd
	option, _ := procedure.Stage{Options: t.Options}.Option(cmd.Answer)
	w.emit(procedure.TaskAnswered, cmd.Actor, procedure.Answered{
		Task:   t.ID,
		Stage:  t.Stage,
		Title:  t.Title,
		Round:  t.Round,
		Holder: t.Holder,
		Answer: cmd.Answer,
		Label:  option.Label,
	})

	w.emit(procedure.StageLeft, procedure.SystemEngine, procedure.Left{
		Stage:  t.Stage,
		Title:  t.Title,
		Round:  t.Round,
		Answer: cmd.Answer,
		Text:   option.Word(),
	})

	proposal := w.Case.Correction.Seq
	if cmd.Answer == procedure.Object {
		w.dropOtherTasks()
		w.emit(procedure.CorrectionDropped, procedure.SystemEngine,
			procedure.Abandoned{Proposal: proposal, Refused: true})
		return
	}

	if w.askNewConfirmers() == 0 && len(w.otherOpenTasks()) == 0 {
		w.makeCorrection(procedure.SystemEngine, proposal)
	}
}

// otherOpenTasks returns the confirmations that were open before the command, without the one that it names.
func (w *writer) otherOpenTasks() []record.Task {
	return slices.DeleteFunc(w.confirmations(), func(t record.Task) bool {
		return !t.Unfinished() || t.ID == w.cmd.Task
	})
}

// dropOtherTasks closes the otherOpenTasks and their rounds.
func (w *writer) dropOtherTasks() {
	for _, t := range w.otherOpenTasks() {
		w.emit(procedure.TaskClosed, procedure.SystemEngine, procedure.Dropped{
			Task:  t.ID,
			Cause: procedure.DropUnneeded,
			Why:   procedure.WhyNotConfirmed,
		})
		w.emit(procedure.StageLeft, procedure.SystemEngine, procedure.Left{
			Stage: t.Stage,
			Title: t.Title,
			Round: t.Round,
		})
	}
}

// makeCorrection records the correction that the command makes or confirms, with its attachments. proposal is the
// event that proposed it, or 0.
func (w *writer) makeCorrection(by procedure.Actor, proposal int64) {
	a, amended := w.cmd.Correction, w.cmd.Amended
	w.emit(procedure.CaseCorrected, by, procedure.Corrected{
		CorrectedFields: a.CorrectedFields,
		Proposal:        proposal,
		AffectsResult:   a.AffectsResult,
		Erratum:         a.Erratum,
		Amends: procedure.Amends{
			Version:  w.FormVersion + 1,
			KeptFrom: amended.KeptFrom,
			Urgency:  amended.Urgency,
		},
	})
	a.EmitPapers(w.cmd.Case, w.now, w.nextSeq, func(kind procedure.EventType, payload any) {
		w.emit(kind, procedure.SystemEngine, payload)
	})
}

// newMove returns the payload with which a task of post goes to a holder.
func newMove(task string, how procedure.Action, to, post procedure.Holder) procedure.Moved {
	moved := procedure.Moved{Task: task, How: how, Holder: to}
	if to != post {
		moved.Seat = &post
	}
	return moved
}

// reseat applies a change of staff to t: its post was filled or vacated, or its holders must recuse themselves.
func (w *writer) reseat(t record.Task, s procedure.Assignment) {
	moved := newMove(t.ID, procedure.ActReseat, t.Holder, t.Post())
	switch {
	case s.Recused != nil && s.Recused.To != nil:
		moved = procedure.Moved{Task: t.ID, How: procedure.ActReseat, Holder: *s.Recused.To, Recused: s.Recused}
	case s.Restored != nil:
		moved = procedure.Moved{Task: t.ID, How: procedure.ActReseat, Holder: *s.Restored, EmptyOffice: s.EmptyOffice()}
	case s.Vacant || s.Recused != nil:
		w.emit(procedure.TaskUnmanned, procedure.SystemEngine, procedure.Unmanned(t.ID, t.Holder, s.Recused))
		return
	}
	w.emit(procedure.TaskMoved, w.cmd.Actor, moved)
}

// urge reminds the holder of the command's task, and those of its other tasks that are still open.
func (w *writer) urge() {
	for _, t := range w.confirmations() {
		if !t.Unfinished() || (t.ID != w.cmd.Task && !slices.Contains(w.cmd.Others, t.ID)) {
			continue
		}
		nth := 1
		if t.UrgedAt != nil && calendar.DateOf(*t.UrgedAt) == calendar.DateOf(w.now) {
			nth += t.UrgedToday
		}
		w.emit(procedure.TaskUrged, w.cmd.Actor, procedure.Urged{Task: t.ID, Nth: nth})
	}
}
