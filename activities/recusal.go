package activities

import (
	"context"
	"fmt"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

// Parties looks up the parties named in a case's form and the people who hold a post.
type Parties interface {
	Parties(ctx context.Context, kind procedure.Kind, version int, number string) ([]procedure.Party, error)
	Incumbents(ctx context.Context, h procedure.Holder, day string) ([]procedure.Person, error)
}

type staffing struct {
	Directory
	Parties
}

// findRecused returns the holders who may not act because all their people are parties to the case (回避), with their substitutes.
// It returns nil if r.Opening or a.Parties is nil.
func (a *Activities) findRecused(ctx context.Context, r PlanRequest, holders []procedure.Holder) (list []procedure.Recused, err error) {
	o := r.Opening
	if o == nil || a.Parties == nil {
		return nil, nil
	}
	var parties []procedure.Party
	if len(o.Excludes) > 0 {
		if parties, err = a.Parties.Parties(ctx, o.Kind, o.Version, r.Case); err != nil {
			return nil, fmt.Errorf("parties: %w", err)
		}
	}
	recusal := procedure.NewRecusal(o.Filer, o.Judges, o.Excludes, parties)
	if recusal.IsEmpty() {
		return nil, nil
	}
	assigned, err := procedure.Seating{Staffing: staffing{a.Directory, a.Parties}, District: r.District, Initiator: r.Initiator,
		Day: calendar.DateOf(r.Now).String(), Recusal: recusal, Sign: o.Sign, Above: r.EscalateTo, OtherLeader: o.OtherLeader}.Assign(ctx, holders, nil)
	for _, s := range assigned {
		if s.Recused != nil {
			list = append(list, *s.Recused)
		}
	}
	return list, err
}
