package feedback

import (
	"context"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// answerDays is how many days after it was written feedback is expected to be answered.
const answerDays = 7

// listDuties returns a duty for each feedback that waits and has a reader. It names neither the text nor the writer.
func (s *Service) listDuties(ctx context.Context, _ awaited.DutyFilter) (duties []awaited.Duty, _ error) {
	waiting, err := s.Store.WaitingFeedback(ctx)
	if err != nil || len(waiting) == 0 {
		return nil, err
	}

	r, err := s.loadRoster(ctx)
	if err != nil {
		return nil, err
	}

	asHolder := func(p record.Post) procedure.Holder {
		return procedure.Holder{Unit: p.Unit, Role: p.Role, User: p.User}
	}
	for _, f := range waiting {
		if readers := r.readers(f); len(readers) > 0 {
			duties = append(duties, awaited.Duty{
				Key:        "feedback/" + f.ID,
				Title:      "答复",
				Matter:     "投诉建议 " + f.ID,
				Page:       "/feedback?tab=waiting",
				Holders:    slicex.Map(readers, asHolder),
				Except:     []string{f.User, f.About},
				Since:      f.At,
				Day:        calendar.DateOf(f.At).AddDays(answerDays),
				Announced:  true,
				Unreported: true,
			})
		}
	}

	return duties, nil
}
