package api

import (
	"context"
	"slices"

	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/election/electing"
)

// A ruling is the decision of a separate case about an election: a complaint, an annulment or a postponement. This
// file applies rulings to what the election's pages show.

// rulingsOn returns the rulings that the pages of an election show: those about the election and, while it is open, its
// community's postponements that are pending, or were or may have been approved since it began.
func rulingsOn(all electing.Rulings, c record.Case, community string) electing.Rulings {
	shown := all.About(c.Number)
	for _, r := range all.In(community) {
		mayBeCurrent := r.Damage != nil && (r.Ended.IsZero() || r.Ended.After(c.StartedAt))
		isCurrent := r.Pending || mayBeCurrent || r.At.After(c.StartedAt)
		if r.Kind == electing.Postponement && c.State.Open() && isCurrent {
			shown = append(shown, r)
		}
	}
	return shown
}

// applyRulings removes or replaces the winners whom a ruling has unseated, keeping their votes, and updates b's
// outcome and text.
func (b *ElectionBallot) applyRulings(rulings electing.Rulings) {
	v := b.Result
	if v == nil {
		return
	}

	b.Outcome = b.Outcome.afterRulings(rulings)
	for i, s := range v.Seated {
		v.Seated[i].Name = rulings.TrueWinner(s.Name)
	}

	v.Seated = slices.DeleteFunc(v.Seated, func(s SeatView) bool { return rulings.Unseats(s.Name) })
	for _, o := range v.Offices {
		var winners []string
		for _, p := range o.Votes {
			if p.Elected {
				winners = append(winners, rulings.TrueWinner(p.Name))
			}
		}
		for i, p := range o.Votes {
			o.Votes[i].Elected = slices.Contains(winners, p.Name) && !rulings.Unseats(p.Name)
		}
	}

	for _, r := range rulings {
		if r.MarksResult() {
			v.Text += procedure.FullStop(r.Text)
		}
	}
}

// applyRulings updates the row's outcome for rulings that have declared the election, or a winner's seat, void.
func (r *ElectionRow) applyRulings(rulings electing.Rulings) {
	if r.Outcome != nil {
		r.Outcome = new(r.Outcome.afterRulings(rulings))
	}
}

// afterRulings returns the outcome as changed by rulings that declare the election wholly or partly void, or may have.
func (o BallotOutcome) afterRulings(rulings electing.Rulings) BallotOutcome {
	switch {
	case rulings.Void():
		return BallotOutcome{outcomeFailed, "选举无效"}
	case rulings.IsInDoubt() && (o.State == outcomeDecided || o.State == outcomeOpen):
		return BallotOutcome{outcomeUnconfirmed, electing.DoubtLabel}
	case o.State == outcomeDecided &&
		slices.ContainsFunc(rulings, func(r electing.Ruling) bool { return r.Scope != "" }):
		o.Label = "部分当选无效，缺额另行补选"
	}
	return o
}

// withRulingNotices returns an election's notices together with those of its rulings, in the order of publication.
// Residents look for both on the election's public page.
func (s *Service) withRulingNotices(
	ctx context.Context, kase record.Case, notices []record.Notice,
) ([]record.Notice, error) {
	all, err := s.Terms.Rulings(ctx)
	if err != nil || len(all) == 0 {
		return notices, err
	}

	p, err := s.loadSchedule(ctx, kase)
	if err != nil {
		return nil, err
	}

	for _, r := range rulingsOn(all, kase, p.unit) {
		more, err := s.Cases.CaseNotices(ctx, r.Case)
		if err != nil {
			return nil, err
		}
		notices = append(notices, more...)
	}

	slices.SortStableFunc(notices, func(a, b record.Notice) int { return a.From.Compare(b.From) })
	return notices, nil
}
