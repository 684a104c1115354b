package cases

import (
	"context"
	"slices"

	"gongzhi/calendar"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// This file reads what a withdrawal or a termination means for a case whose work other units carry out.

// withdrawalState is what the withdrawal of a case depends on, apart from its tasks.
type withdrawalState struct {
	isInDebt    bool // the case would stay open for a payment
	awaitsStart bool // the first day of its work has not come
	hasEnded    bool // its work has run to its end, and the last reports are awaited
}

// loadWithdrawalState reads nothing unless the user is the applicant of a case that is still to be withdrawn.
func (s *Service) loadWithdrawalState(ctx context.Context, loaded Loaded) (state withdrawalState, _ error) {
	c := loaded.Case
	if loaded.Proc.WorkAcceptance == nil || !c.State.Open() || c.WithdrawnAt != nil {
		return state, nil
	}
	_, isApplicant := loaded.applicantActor()
	if !isApplicant {
		return state, nil
	}

	state.isInDebt = s.wouldAwaitPayment(ctx, loaded)
	if c.State != procedure.Executing {
		return state, nil
	}

	waits, err := s.Lists.OpenWaits(ctx, []string{c.Number})
	state.awaitsStart = slices.ContainsFunc(waits, func(w record.Wait) bool {
		return loaded.Proc.Beginnings[w.What] != ""
	})
	state.hasEnded = slices.ContainsFunc(waits, func(w record.Wait) bool {
		return w.What == procedure.AwaitsLastReports
	})
	return state, err
}

// wouldAwaitPayment reports whether a withdrawal today would leave the case open for a payment. It only chooses a hint,
// so a form that cannot be read is no error: the case must still open.
func (s *Service) wouldAwaitPayment(ctx context.Context, loaded Loaded) bool {
	findDebt := s.Intakes[loaded.Case.Kind].FindDebt
	if !loaded.Proc.SettlesFirst || findDebt == nil {
		return false
	}

	open := slicex.FilterMap(loaded.Tasks, func(t record.Task) (string, bool) { return t.Stage, t.Unfinished() })
	end := hook.Interruption{Case: loaded.Case.Number, Day: calendar.DateOf(loaded.Now), Dropped: open}
	debt, err := findDebt(ctx, end)
	return err == nil && debt != nil
}

// findTerminationGround returns procedure.GroundDelisted if the case's work has left the list, and otherwise "". The
// case then ends as if the revision had ended it, and what it owes stays owed.
func (s *Service) findTerminationGround(ctx context.Context, loaded Loaded) (string, error) {
	if loaded.Proc.WorkAcceptance == nil {
		return "", nil
	}

	unlisted, err := s.Lists.UnlistedCases(ctx, calendar.DateOf(loaded.Now))
	if slices.ContainsFunc(unlisted, func(c record.Case) bool { return c.Number == loaded.Case.Number }) {
		return procedure.GroundDelisted, nil
	}
	return "", each.IgnoreBadItems(err)
}
