package election

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

// Records is the read access needed to derive a case's history.
type Records interface {
	procedure.Calendars
	procedure.Cases
	elections.Electorates
}

// history is what the later stages of an election are validated against. It adds to the case's State the dates of the
// timetable so far and, if the case repeats a void election, what it inherits from that election.
type history struct {
	State
	figures  map[string]int64 // the rule pack's figures with which the case was filed
	progress progress
	// diedBefore are the candidates of the void election who have died. unseated are its winners who have lost their
	// seats while other winners have kept theirs.
	diedBefore, unseated []string
}

// loadHistory reads the history of the case to which the form belongs.
func (f Form) loadHistory(ctx context.Context, r Records, number string) (*history, error) {
	s, err := procedure.ReadState(ctx, r, number, Fold)
	if err != nil {
		return nil, err
	}
	cal, err := r.Calendar(ctx, "")
	if err != nil {
		return nil, err
	}
	h, err := f.newHistory(s, cal)
	if err != nil {
		return nil, err
	}
	return h, h.inherit(ctx, r, f)
}

// newHistory builds a history from s: it loads the case's figures and records the days of its milestones.
func (f Form) newHistory(s State, cal *calendar.Calendar) (*history, error) {
	pack, err := rules.Load(PackID)
	if err != nil {
		return nil, err
	}

	h := &history{State: s, figures: pack.Values()}
	if figures := s.Pinned.Figures; len(figures) > 0 {
		h.figures, pack = figures, pack.WithValues(figures).WithSources(s.Pinned.Sources)
	}
	h.progress = newProgress(cal, pack, f.Partial, f.Partial && f.HasOwnRoll(s.Pinned.Figures))
	h.progress.draft.CountsFromEntry = f.Has(DatedByEntry)
	h.progress.draft.VetsLate = s.LastExit(procedure.Submit, LateVetting.Name).Stage != ""
	if !f.Partial && !s.Started.IsZero() {
		h.progress.draft.Chosen["programme"] = calendar.DateOf(s.Started)
	}
	if s.repeat != nil {
		if err := h.progress.initFromVoidElection(*s.repeat, calendar.DateOf(s.Started)); err != nil {
			return nil, err
		}
	}

	for _, milestone := range s.milestones {
		if err := h.progress.recordStage(milestone); err != nil {
			return nil, err
		}
	}

	return h, nil
}
