package cases

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/claims"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// Some tasks decide nothing, and only confirm that work on another page is done. Their stage has EndsWhenReady. This
// file answers such a task automatically as soon as that work is complete.

// EndReadyTasks answers, in the system's name, the open tasks of a case whose stage has EndsWhenReady and an answer
// that nothing blocks. A feature calls it after its work. A failure is only logged: the holder can answer.
func (s *Service) EndReadyTasks(ctx context.Context, number string) {
	s.endTasks(ctx, number, func(stage procedure.Stage) bool { return stage.EndsWhenReady })
}

// EndTasksUnprompted is EndReadyTasks without the stages that have EndsOnlyIfPrompted, so it may run at any time.
func (s *Service) EndTasksUnprompted(ctx context.Context, number string) {
	s.endTasks(ctx, number, endsUnprompted)
}

func endsUnprompted(stage procedure.Stage) bool {
	return stage.EndsWhenReady && !stage.EndsOnlyIfPrompted
}

// sweepReadyTasks ends the tasks of a case whose work was done before they opened. Finding them reads the case's log,
// so it looks again only after a new event, or while the case waits for a post. Later work in a feature's tables
// prompts by itself.
func (s *Service) sweepReadyTasks(ctx context.Context, desk record.Desk) {
	if !s.mayHaveReadyTask(desk) {
		return
	}
	if _, isSwept := s.swept.GetCase(desk.Case); isSwept && !s.awaitsPosts(desk) {
		return
	}
	if s.endTasks(ctx, desk.Case.Number, endsUnprompted) {
		s.swept.PutCase(desk.Case, struct{}{})
	}
}

// awaitsPosts reports whether a case has an unfinished task in its module's Extension.StageAwaitingPosts.
func (s *Service) awaitsPosts(desk record.Desk) bool {
	p, _ := s.Procedure(desk.Case.Kind)
	stage := s.ExtensionOf(p).StageAwaitingPosts
	return slices.ContainsFunc(desk.Tasks, func(t record.Task) bool { return t.Stage == stage && t.Unfinished() })
}

// mayHaveReadyTask reports whether a case has an open task that would end unprompted in today's steps.
// It reads nothing.
func (s *Service) mayHaveReadyTask(desk record.Desk) bool {
	p, _ := s.Procedure(desk.Case.Kind)
	return slices.ContainsFunc(desk.Tasks, func(t record.Task) bool {
		stage, _ := p.Stage(t.Stage)
		return t.State == record.TaskOpen && endsUnprompted(stage)
	})
}

// endTasks ends ready tasks one after another, because an answer may open another task whose work is done. It tries
// each seat of a stage once. It logs a failure, and then returns false.
func (s *Service) endTasks(ctx context.Context, number string, ends func(procedure.Stage) bool) (ok bool) {
	// Use a neutral principal, so that the system's answer does not depend on whose request has triggered it.
	ctx = access.NewContext(ctx, &access.Principal{Scope: access.Everything})
	var tried []record.Task
	for {
		t, err := claims.WithClaims(ctx, s.Reader, func(ctx context.Context) (*record.Task, error) {
			return s.endNextTask(ctx, number, ends, tried)
		})
		if err != nil {
			s.Logger.WarnContext(ctx, "a task whose work is done stays open", "case", number, "error", err)
			return false
		}
		if t == nil {
			return true
		}
		tried = append(tried, *t)
	}
}

// endNextTask gives the system's answer to the first task that is ready, and returns that task, or nil if there is
// none. It skips tasks with the same stage and holder as one in tried.
func (s *Service) endNextTask(
	ctx context.Context, number string, ends func(procedure.Stage) bool, tried []record.Task,
) (*record.Task, error) {
	loaded, err := s.LoadUnscoped(ctx, number)
	if err != nil {
		return nil, err
	}

	loaded.Who = access.From(ctx)
	// The blockers of other tasks may need a signed-in user.
	concerned := slicex.Filter(loaded.Tasks, func(t record.Task) bool {
		stage, _ := loaded.Proc.Stage(t.Stage)
		return ends(stage) || stage.Interrupts
	})
	if loaded.blockers, err = s.loadBlockers(ctx, loaded.Proc, concerned); err != nil {
		return nil, err
	}

	for _, t := range concerned {
		stage, _ := loaded.Proc.Stage(t.Stage)
		wasTried := slices.ContainsFunc(tried, func(o record.Task) bool {
			return o.Stage == t.Stage && o.Holder == t.Holder
		})
		if !ends(stage) || t.State != record.TaskOpen || !t.IsDeciding() || wasTried {
			continue
		}
		answer, err := s.prepareReadyAnswer(ctx, loaded, t)
		if err != nil {
			return nil, err
		}
		if answer != nil {
			return &t, s.sendWithInputAsSystem(ctx, "ready."+idempotency.SubKey(t.ID, fmt.Sprint(answer.Head)), *answer)
		}
	}

	return nil, nil
}

// prepareReadyAnswer returns the system's answer to a task, or nil if the task needs a person.
func (s *Service) prepareReadyAnswer(ctx context.Context, loaded Loaded, t record.Task) (*record.Command, error) {
	stage, _ := loaded.Proc.Stage(t.Stage)
	for _, option := range stage.Options {
		blocker := loaded.blockers[t.ID][option.Answer]
		takesForm := stage.EditsForm && !option.Last
		needsPerson := option.Opinion || blocker.ByHand || (takesForm && stage.EndsOnlyIfPrompted)
		if blocker.Why != nil || needsPerson {
			continue
		}

		c := &record.Command{
			Opinion: blocker.Says,
			Command: procedure.Command{
				Case:   t.Case,
				Task:   t.ID,
				Action: procedure.ActAnswer,
				Answer: option.Answer,
				Actor:  procedure.SystemEngine,
				Head:   loaded.Case.Seq,
			},
		}
		if err := s.addRecordedDay(ctx, loaded, t, &c.Command); err != nil {
			return nil, err
		}

		if !takesForm {
			return c, nil
		}
		filled, err := s.checkProposedForm(ctx, loaded, t)
		if err != nil || filled.amended == nil {
			return nil, err
		}

		c.Amended = filled.amended
		c.Fields = filled.form
		c.Warnings = filled.warnings
		return c, nil
	}
	return nil, nil
}

// checkProposedForm fills in the form of a task with the values that its check proposes, and checks the result.
func (s *Service) checkProposedForm(ctx context.Context, loaded Loaded, t record.Task) (answerForm, error) {
	empty, err := s.checkEditedForm(ctx, loaded, t, json.RawMessage("{}"))
	if err != nil || len(empty.check.Proposed) == 0 {
		return empty, err
	}
	proposed, err := json.Marshal(empty.check.Proposed)
	if err != nil {
		return answerForm{}, err
	}
	return s.checkEditedForm(ctx, loaded, t, proposed)
}
