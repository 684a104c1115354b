package activities

import (
	"context"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// This file applies recusal (回避): a person who is a party to a case must not act in a stage that judges it.

// Parties looks up the parties named in a case's form, the people who hold a post, and a case's clerks.
type Parties interface {
	Parties(ctx context.Context, kind procedure.Kind, version int, number string) ([]procedure.Party, error)
	Incumbents(ctx context.Context, h procedure.Holder, day string) ([]procedure.Person, error)
	// AssignClerkedTask returns who gets the task that a stage opens for a community's post.
	AssignClerkedTask(ctx context.Context, number, stage string, post procedure.Holder) (procedure.Assignment, error)
}

type staffing struct {
	Directory
	Parties
}

// findRecused returns the holders who may not act because all their people are parties to the case (回避), with their
// substitutes. It returns nil if req.Opening or a.Parties is nil.
func (a *Activities) findRecused(
	ctx context.Context, req PlanRequest, holders []procedure.Holder,
) (recused []procedure.Recused, err error) {
	opening := req.Opening
	if opening == nil || a.Parties == nil {
		return nil, nil
	}

	var parties []procedure.Party
	if len(opening.Excludes) > 0 {
		parties, err = a.Parties.Parties(ctx, opening.Kind, opening.Version, req.Case)
		if err != nil {
			return nil, fmt.Errorf("parties: %w", err)
		}
	}
	recusal := procedure.NewRecusal(opening.Filer, opening.Judges, opening.Excludes, parties)
	if recusal.IsEmpty() {
		return nil, nil
	}

	seating := procedure.Seating{
		Staffing:    staffing{Directory: a.Directory, Parties: a.Parties},
		District:    req.District,
		Initiator:   req.Initiator,
		Day:         calendar.DateOf(req.Now).String(),
		Recusal:     recusal,
		Sign:        opening.Sign,
		Above:       req.EscalateTo,
		OtherLeader: opening.OtherLeader,
	}
	assigned, err := seating.Assign(ctx, holders, nil)
	for _, seat := range assigned {
		if seat.Recused != nil {
			recused = append(recused, *seat.Recused)
		}
	}
	return recused, err
}
