package tenders

import (
	"context"
	"encoding/json"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// tenderActor reports whether the user may run the tender of a case, and in which role. That is either the buying
// office, or a procurement agent who has had a task in the case and whose engagement has not ended. An agent has no
// part in the contract.
func (s *Service) tenderActor(ctx context.Context, c record.Case) (by procedure.Actor, may bool, err error) {
	units, err := s.Access.Units(ctx)
	if err != nil {
		return by, false, err
	}

	who := access.From(ctx)
	if by, may = access.FindVoteActor(who.Seats(c.Kind), access.Buyers, c.Unit, units); may {
		return by, true, nil
	}
	raw, err := s.Reader.CaseForm(ctx, c.Number)
	if err != nil {
		return by, false, err
	}

	var form struct{ Agency struct{ Until calendar.Date } }
	if err := json.Unmarshal(raw, &form); err != nil || form.Agency.Until.Before(calendar.DateOf(s.Clock.Now())) {
		return by, false, err
	}
	desk, err := s.Reader.CaseDesk(ctx, access.Everything, c.Number)
	if err != nil {
		return by, false, err
	}

	for _, t := range desk.Tasks {
		if t.Post().Role != procedure.PurchaseAgent {
			continue
		}
		if agent, ok := who.ActorFor(t.Post(), c.Kind); ok {
			return agent, true, nil
		}
	}

	return by, false, nil
}
