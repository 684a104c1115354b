package server

import (
	"context"
	"slices"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/auth"
	"gongzhi/server/rest"
)

// NextTurn says how a visitor of the fictional district takes a case further. It is empty if the case has ended or
// is suspended, or if it waits for neither a person who can act nor a time.
type NextTurn struct {
	Person *auth.UserRef `json:"person,omitempty" doc:"a person who can act on the case now"`
	Task   string        `json:"task,omitempty" doc:"the id of that person's task"`
	Until  *time.Time    `json:"until,omitempty" doc:"the time for which the case waits, if it waits for no person"`
}

// getNextTurn returns who or what a visible case waits for. Outside the fictional district it returns not found.
func (s *Server) getNextTurn(ctx context.Context, in *rest.CasePath) (*rest.Reply[NextTurn], error) {
	if !s.Auth.IsFictional() {
		return nil, procedure.ErrNotFound
	}

	loaded, err := s.Cases.Load(ctx, in.Number)
	if err != nil {
		return nil, err
	}
	if loaded.Case.Suspended != nil {
		return rest.Answer(NextTurn{}), nil
	}
	if err := s.Cases.Lists.FillExpected(ctx, loaded.Tasks); err != nil {
		return nil, err
	}

	tasks := slices.DeleteFunc(slices.Clone(loaded.Tasks), func(t record.Task) bool {
		return t.State != record.TaskOpen || t.Optional || t.IsSpare(loaded.Tasks)
	})
	if len(tasks) > 0 {
		turn, err := s.findTurn(ctx, tasks)
		return rest.Answer(turn), err
	}

	waits, err := s.Cases.Lists.OpenWaits(ctx, []string{loaded.Case.Number})
	if err != nil {
		return nil, err
	}

	var turn NextTurn
	for _, wait := range waits {
		if wait.Until != nil && (turn.Until == nil || wait.Until.Before(*turn.Until)) {
			turn.Until = wait.Until
		}
	}
	return rest.Answer(turn), nil
}

// findTurn returns the first holder of a task who may answer it now, which passes over a recused one, and one who has
// given the answer that the task confirms. If all must first do something else, such as importing a roll, it returns
// the first of them.
func (s *Server) findTurn(ctx context.Context, tasks []record.Task) (NextTurn, error) {
	turns, err := s.listTurns(ctx, tasks)
	if err != nil || len(turns) == 0 {
		return NextTurn{}, err
	}

	for _, turn := range turns {
		if may, err := s.mayAnswer(ctx, turn.Person.ID, turn.Task); err != nil || may {
			return turn, err
		}
	}
	return turns[0], nil
}

// listTurns returns a turn for each person who holds one of the tasks. The visitor's own come first.
func (s *Server) listTurns(ctx context.Context, tasks []record.Task) ([]NextTurn, error) {
	today := calendar.DateOf(s.Clock.Now()).String()

	var own, others []NextTurn
	for _, task := range tasks {
		if task.Unmanned {
			continue
		}
		people, err := s.Cases.Incumbents(ctx, task.Holder, today)
		if err != nil {
			return nil, err
		}

		for _, person := range people {
			turn := NextTurn{Person: &auth.UserRef{ID: person.User, Name: person.Name}, Task: task.ID}
			if person.User == access.From(ctx).User.ID {
				own = append(own, turn)
			} else if _, isSystem := procedure.ServiceCode(person.User); !isSystem {
				others = append(others, turn)
			}
		}
	}
	return append(own, others...), nil
}

// mayAnswer reports whether the task would offer a user an answer.
func (s *Server) mayAnswer(ctx context.Context, login, task string) (bool, error) {
	who, err := s.Access.Principal(ctx, login, access.AnyPost)
	if who == nil {
		return false, err
	}

	detail, err := s.Cases.Task(access.NewContext(ctx, who), task)
	if procedure.AsError(err) != nil { // the user may not see it
		return false, nil
	}
	if err != nil {
		return false, err
	}
	isAnswer := func(a cases.ActionView) bool { return a.Allowed && a.Action == procedure.ActAnswer }
	return slices.ContainsFunc(detail.Actions, isAnswer), nil
}
