package projection

import (
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// This file works out which deadlines a case has missed, while its events are applied ("folded") to the read tables. If
// the deadline of a task or of a clock (a running period) had passed before an event, it stays on record as missed,
// even if the event moves it. The action that caused the event does not matter, except for the few that followExcuse
// names.

// caseLateness is what a case's row keeps for deriving lateness.
type caseLateness struct {
	// IsDerived says that every event has been judged. Earlier releases drop it when they write the row:
	// see DeriveLateness.
	IsDerived bool `json:"lateness_derived,omitempty"`
	// Reconsidered is the last proposed correction that goes back only because a confirmer wants to decide again.
	Reconsidered int64 `json:"reconsidered,omitempty"`
	// MissedCount is the number of its tasks and periods that have missed a deadline.
	MissedCount int `json:"missed_count,omitempty"`
	// ExcusedAt is the time of an act whose consequences are now being recorded, and which may move passed deadlines.
	ExcusedAt *time.Time   `json:"excused_at,omitempty"`
	Act       *personalAct `json:"act,omitempty"`
	// JoiningAct is the act that has joined the case to another one, while it stays joined.
	JoiningAct *personalAct `json:"joining_act,omitempty"`
	// OwnPauses has the listed pauses that have not ended, by task or clock.
	OwnPauses map[string]ownPause `json:"own_pauses,omitempty"`
}

// oneStep is the longest interval, in case time, between events that a workflow records for a single cause.
const oneStep = time.Hour

// foldWithLateness folds e with its handler, and notes the deadlines that are missed or taken back by it.
func (f *Fold) foldWithLateness(e procedure.Event, h handler) error {
	f.followExcuse(e)
	f.followAct(e)
	switch e.Type {
	case procedure.CaseStarted:
		f.Doc.IsDerived = true
	case procedure.CaseJoined:
		f.followJoin(e)
	case procedure.ClockStarted, procedure.ClockPaused, procedure.ClockResumed, procedure.ClockRedated,
		procedure.ClockStopped:
		return f.judgeClock(e, h)
	case procedure.TaskOpened, procedure.TaskUnmanned, procedure.TaskBlocked, procedure.TaskMoved,
		procedure.TaskRedated, procedure.TaskAnswered, procedure.TaskReopened, procedure.TaskClosed,
		procedure.OpinionCorrected:
		return f.judgeTask(e, h)
	}

	return h(f, e)
}

// followExcuse sets ExcusedAt at an act that may move passed deadlines, and clears it when the consequences of
// that act are over.
func (f *Fold) followExcuse(e procedure.Event) {
	switch since := f.Doc.ExcusedAt; {
	case f.isExcuse(e):
		f.Doc.ExcusedAt = new(db.Clean(e.At))
	case since == nil:
	case !e.Actor.IsSystem(), e.At.Sub(*since) > oneStep:
		f.Doc.ExcusedAt = nil
	case e.Type == procedure.TaskClosed &&
		procedure.PayloadOf[procedure.Dropped](e).Reason() == procedure.DropCaseEnded:
		f.Doc.ExcusedAt = nil // who has ended the case is recorded only after its tasks
	}
}

// isExcuse reports whether e may move passed deadlines without leaving them missed. That holds for a confirmed
// correction, an operator's extension or lifted suspension, the days that a held hearing gets back, a new calendar and
// the move of an election day. A correction qualifies because the superior confirms it whenever it moves a passed
// deadline, so one that goes back only at a confirmer's request does not qualify.
func (f *Fold) isExcuse(e procedure.Event) bool {
	switch e.Type {
	case procedure.CaseCorrected:
		proposal := procedure.PayloadOf[procedure.Corrected](e).Proposal
		return proposal != 0 && proposal != f.Doc.Reconsidered
	case procedure.ClockRedated:
		return e.Actor != procedure.SystemEngine ||
			procedure.PayloadOf[procedure.Clocked](e).Ground == procedure.GroundHold
	case procedure.TaskAnswered:
		return record.MovesElectionDay(f.Doc.Kind, procedure.PayloadOf[procedure.Answered](e))
	}
	return false
}

// isExcused reports whether the current event may move or lift a passed deadline without leaving it missed.
func (f *Fold) isExcused(due time.Time) bool {
	return f.Doc.ExcusedAt != nil && !due.After(*f.Doc.ExcusedAt)
}

// countMissed adds n to the number of the case's missed deadlines.
func (f *Fold) countMissed(n int) {
	f.Doc.MissedCount += n
	f.Doc.WasLate = f.Doc.MissedCount > 0
}
