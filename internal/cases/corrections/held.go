package corrections

import (
	"context"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/record"
)

// A correction that awaits its confirmation holds up a running case. This file says whom it keeps waiting, and for
// how long it may.

// daysToConfirm returns the working days that a confirmer has in a district. It is the period that the district expects
// of any step for which no rule sets one.
func (s *Service) daysToConfirm(ctx context.Context, district string) (int, error) {
	own, err := s.reader.DistrictRules(ctx, district)
	if err != nil {
		return 0, err
	}
	pack, err := own.Load(awaited.Pack)
	if err != nil {
		return 0, err
	}
	return int(pack.Figures[awaited.PeriodFigure].Value), nil
}

// listKeptWaiting names those who cannot go on until the pending correction is settled, with what they wait to do.
func (p casePast) listKeptWaiting() (waiting []string) {
	pending := p.Case.Correction
	if describe := p.Intake.Corrections.HeldOutside; describe != nil && pending.Holds {
		if outside := describe(p.Progress); outside != "" {
			waiting = append(waiting, outside)
		}
	}

	for _, t := range p.Tasks {
		isOwed := t.Unfinished() && !t.Optional && !t.IsSpare(p.Tasks)
		if isOwed && p.Standing().WaitsForCorrection(t) && !pending.HasAnswerTo(t.ID) {
			waiting = record.AppendOnce(waiting, t.Holder.Post()+"（确认前不能办理「"+t.Title+"」）")
		}
	}
	return waiting
}
