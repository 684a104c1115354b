package cases

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// reportGone tells an open case if its subject has gone.
func (s *Service) reportGone(ctx context.Context, kase record.Case) error {
	findGone := s.Intakes[kase.Kind].FindGone
	if findGone == nil || !kase.State.Open() {
		return nil
	}
	gone, err := findGone(ctx, kase.Number)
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
