package cases

import (
	"context"
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/schedule"
)

// showSubstitutesInPlan edits, in place, the expected steps that an applicant sees before filing. Where the applicant
// would have to review his or her own case and so be recused, it shows the substitute instead.
func (s *Service) showSubstitutesInPlan(
	ctx context.Context, kind procedure.Kind, who procedure.Filer, plan []schedule.PlanStep,
) error {
	p, _ := s.Procedure(kind)
	unit, today := who.Actor.Unit, s.Clock.Today()
	for _, step := range plan {
		stage, known := p.Stage(step.Stage)
		if !known || len(step.Who) == 0 || stage.Seat.Where == procedure.AtTarget ||
			!p.ExcludesApplicant(stage, who.Actor.Role) {
			continue
		}

		holders, err := s.People.Holders(ctx, procedure.HolderQuery{
			District:      who.District,
			InitiatorUnit: unit,
			Communities:   []string{unit},
			Seat:          stage.Seat,
			Day:           today,
		})
		if err != nil {
			return err
		}

		seating := procedure.Seating{
			Staffing:    s.People,
			District:    who.District,
			Initiator:   unit,
			Day:         today,
			Recusal:     procedure.NewRecusal(who.Actor, true, nil, nil),
			Sign:        stage.Sign,
			Above:       stage.EscalateTo,
			OtherLeader: stage.OtherLeader,
		}

		assigned, err := seating.Assign(ctx, holders, nil)
		if err != nil {
			return err
		}
		for _, a := range assigned {
			if i := slices.Index(step.Who, a.Holder.UnitName); i >= 0 && a.Recused != nil && a.Recused.To != nil {
				step.Who[i] = a.Recused.To.UnitName + "（" + a.Holder.Role.Title() + "应当回避）"
			}
		}
	}

	return nil
}
