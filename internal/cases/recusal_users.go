package cases

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/procedure"
)

// RecusedUsers returns, by task id, who must stay out of an open task: people in its post, and the applicant, who might get it as a deputy.
func (s *Service) RecusedUsers(ctx context.Context) (map[string][]string, error) {
	desks, err := s.Reader.OpenDesks(ctx)
	if err != nil {
		return nil, err
	}
	staffing := &cachedStaffing{Staffing: s.Reader, people: map[procedure.Holder][]procedure.Person{}}
	recused := map[string][]string{}
	for _, desk := range desks {
		if s.confirming(desk) { // the tasks that have been answered matter too
			if desk, err = s.Reader.CaseDesk(ctx, access.Everything, desk.Case.Number); err != nil {
				return nil, err
			}
		}
		m, err := s.loadFrom(ctx, desk)
		if err != nil { // one case that cannot be read must not hold up the reminders of all others
			s.Logger.WarnContext(ctx, "recusals are unknown", "case", desk.Case.Number, "error", err)
			continue
		}
		for _, t := range m.Tasks {
			recusal := m.recusal(t.Stage)
			if !t.Unfinished() || recusal.Empty() {
				continue
			}
			people, err := staffing.Incumbents(ctx, t.Holder, s.Clock.Today())
			if err != nil {
				return nil, err
			}
			for _, p := range append(slices.Clip(people), procedure.Person{User: m.Case.Initiator}) {
				if recusal.Reason(p, postOf(m.Tasks, t).Unit) != "" {
					recused[t.ID] = append(recused[t.ID], p.User)
				}
			}
		}
	}
	return recused, nil
}
