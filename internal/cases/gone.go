package cases

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// reportAllGone tells each open case whose subject has gone, also one that has no open task.
func (s *Service) reportAllGone(ctx context.Context) error {
	filter := record.CaseFilter{Open: new(true), Limit: 200}
	for kind, intake := range s.Intakes {
		if intake.FindGone != nil {
			filter.Kinds = append(filter.Kinds, kind)
		}
	}
	if len(filter.Kinds) == 0 {
		return nil
	}
	open, err := record.ReadAll(func(after string) (record.Page[record.Case], error) {
		filter.After = after
		return s.Lists.Cases(ctx, access.Everything, filter)
	})
	faults := []error{err}
	for _, kase := range open {
		if err := s.reportGone(ctx, kase); err != nil && ctx.Err() == nil {
			faults = append(faults, fmt.Errorf("%s: %w", kase.Number, err))
		}
	}
	return errors.Join(faults...)
}

// reportGone tells an open case if its subject has gone.
func (s *Service) reportGone(ctx context.Context, kase record.Case) error {
	gone, err := s.Intakes[kase.Kind].FindGone(ctx, kase.Number)
	if err != nil || gone == nil {
		return err
	}
	c := procedure.Command{Case: kase.Number, Action: procedure.ActReseat, Actor: procedure.SystemEngine, Gone: gone, Head: kase.Seq}
	return s.sendAsSystem(ctx, "gone."+idempotency.SubKey(kase.Number, fmt.Sprint(c.Head, s.Clock.Today(), *gone)), c)
}

// blockIfInterrupted blocks the answers to t while one of tasks decides whether the case goes on. Corrections and amendments do not wait.
func blockIfInterrupted(p procedure.Procedure, tasks []record.Task, t record.Task, blockers map[procedure.Answer]Blocker) {
	interrupts := func(o record.Task) bool {
		stage, _ := p.Stage(o.Stage)
		return stage.Interrupts && o.Unfinished()
	}
	stage, _ := p.Stage(t.Stage)
	i := slices.IndexFunc(tasks, interrupts)
	if i < 0 || stage.Interrupts || stage.Amends != nil || t.Stage == procedure.ConfirmationStage {
		return
	}
	why := procedure.Conflictf("case.interrupted", "%s。请等%s决定是否继续办理。", tasks[i].Subject, tasks[i].Holder.Post())
	for _, o := range t.Options {
		blockers[o.Answer] = Blocker{Why: why}
	}
}
