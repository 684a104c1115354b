package cases

import (
	"context"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/cases/casecache"
	"gongzhi/internal/cases/damage"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// RecusedUsers returns, by task id, the ids of the users who are recused (barred by a conflict of interest) from the
// open tasks of the given cases. It considers the holders of each task's post. It also considers the applicant and
// whoever entered amounts or payees, because they might act as deputies. A case whose procedure or parties cannot be
// loaded is logged and skipped.
func (s *Service) RecusedUsers(ctx context.Context, numbers []string) (map[string][]string, error) {
	staffing := casecache.Staffing(s.People)
	recused := map[string][]string{}
	for _, number := range numbers {
		recusals, err := s.loadRecusals(ctx, number)
		if err != nil {
			return nil, err
		}
		if err := s.addRecusedUsers(ctx, recused, recusals, staffing); err != nil {
			return nil, err
		}
	}
	return recused, nil
}

// taskRecusal is who is excluded from an open task, whoever holds its post.
type taskRecusal struct {
	procedure.Recusal
	task      string
	holder    procedure.Holder
	postUnit  string
	initiator string
}

// loadRecusals returns the recusals of those open tasks of a case that exclude anybody. It returns nil for a case
// whose procedure or parties cannot be loaded.
func (s *Service) loadRecusals(ctx context.Context, number string) (recusals []taskRecusal, _ error) {
	desk, err := s.Reader.CurrentDesk(ctx, access.Everything, number)
	if damage.Is(err) { // the sweep reports it
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	loaded, err := s.loadFrom(ctx, desk)
	if err != nil { // one case that cannot be read must not hold up all others
		s.Logger.WarnContext(ctx, "recusals are unknown", "case", number, "error", err)
		return nil, ctx.Err()
	}

	for _, t := range loaded.Tasks {
		if recusal := loaded.stageRecusal(t.Stage); t.Unfinished() && !recusal.IsEmpty() {
			recusals = append(recusals, taskRecusal{
				Recusal:   recusal,
				task:      t.ID,
				holder:    t.Holder,
				postUnit:  assignedPost(loaded.Tasks, t).Unit,
				initiator: loaded.Case.Initiator,
			})
		}
	}
	return recusals, nil
}

// addRecusedUsers adds to recused, by task id, the users whom some recusals exclude today.
func (s *Service) addRecusedUsers(
	ctx context.Context, recused map[string][]string, recusals []taskRecusal, staffing procedure.Staffing,
) error {
	for _, r := range recusals {
		people, err := staffing.Incumbents(ctx, r.holder, s.Clock.Today())
		if err != nil {
			return err
		}

		people = append(slices.Clip(people), procedure.Person{User: r.initiator})
		for _, party := range r.Parties {
			if party.Kind == procedure.Authoring {
				people = append(people, procedure.Person{User: party.User})
			}
		}

		for _, p := range people {
			if r.Reason(p, r.postUnit) != "" {
				recused[r.task] = record.AppendOnce(recused[r.task], p.User)
			}
		}
	}
	return nil
}
