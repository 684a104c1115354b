package preparations

import (
	"context"
	"errors"
	"fmt"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// ListSigningDuties returns a duty (a to-do item) for each application that an assistant has drafted and that waits
// for a superior to submit it. A drafted answer needs none, because the superior already has its task. But the results
// of one meeting get one duty, which stands for their tasks.
func (s Service) ListSigningDuties(ctx context.Context, f awaited.DutyFilter) ([]awaited.Duty, error) {
	waiting, err := s.Lists.WaitingPreparations(ctx, f.Units)
	if err != nil {
		return nil, err
	}

	agendas, agendasErr := s.listAgendaDuties(ctx, waiting)

	name := func(p record.Preparation) string { return "代拟稿 " + p.ID }
	filings, err := each.Collect(ctx, waiting, name, func(p record.Preparation) ([]awaited.Duty, error) {
		if p.Task != "" {
			return nil, nil
		}

		post := procedure.Holder{Unit: p.Unit, Role: p.Role}
		signers, err := s.Duties.NameIncumbents(ctx, post) // a deputy files nothing
		if err != nil {
			return nil, err
		}

		if len(signers) == 0 {
			signers = append(signers, post)
		}
		of, _ := s.Cases.Procedure(p.Kind)

		return []awaited.Duty{{
			Key:       fmt.Sprintf("preparation/%s/%d", p.ID, p.Version),
			Title:     "审阅签发",
			Matter:    p.ByName + "代拟的" + of.Name,
			Note:      p.Title,
			Page:      fmt.Sprintf("/launch/%s?preparation=%s", p.Kind, p.ID),
			Holders:   signers,
			Since:     p.At,
			Announced: true,
		}}, nil
	})
	return append(filings, agendas...), errors.Join(err, agendasErr)
}
