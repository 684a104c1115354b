package cases

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/domain/damage"
	"gongzhi/procedure"
)

// RecusedUsers returns, by task id, the ids of the users who are recused (barred by a conflict of interest) from the
// open tasks of the given cases. It considers the holders of each task's post. It also considers the applicant and
// whoever entered amounts or payees, because they might act as deputies. A case whose procedure or parties cannot be
// loaded is logged and skipped.
func (s *Service) RecusedUsers(ctx context.Context, numbers []string) (map[string][]string, error) {
	staffing := &cachedStaffing{Staffing: s.People, people: map[procedure.Holder][]procedure.Person{}}
	recused := map[string][]string{}
	for _, number := range numbers {
		desk, err := s.Reader.CurrentDesk(ctx, access.Everything, number)
		if damage.Is(err) { // the sweep reports it
			continue
		}
		if err != nil {
			return nil, err
		}

		loaded, err := s.loadFrom(ctx, desk)
		if err != nil { // one case that cannot be read must not hold up the reminders of all others
			s.Logger.WarnContext(ctx, "recusals are unknown", "case", number, "error", err)
			continue
		}

		for _, t := range loaded.Tasks {
			recusal := loaded.stageRecusal(t.Stage)
			if !t.Unfinished() || recusal.IsEmpty() {
				continue
			}

			people, err := staffing.Incumbents(ctx, t.Holder, s.Clock.Today())
			if err != nil {
				return nil, err
			}

			people = append(slices.Clip(people), procedure.Person{User: loaded.Case.Initiator})
			for _, party := range recusal.Parties {
				if party.Kind == procedure.Authoring {
					people = append(people, procedure.Person{User: party.User})
				}
			}

			for _, p := range people {
				if recusal.Reason(p, assignedPost(loaded.Tasks, t).Unit) != "" {
					recused[t.ID] = append(recused[t.ID], p.User)
				}
			}
		}
	}

	return recused, nil
}
