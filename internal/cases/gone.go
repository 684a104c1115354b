package cases

import (
	"context"
	"fmt"
	"slices"

	"gongzhi/internal/access"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// The subject of an open case may cease to exist, for example when its community is merged into another. This file
// reports that to the case's workflow, and blocks other answers while somebody decides whether the case goes on.

// ListKindsThatCanLoseSubject returns the kinds whose intake has FindGone.
func (s *Service) ListKindsThatCanLoseSubject() (kinds []procedure.Kind) {
	for kind, intake := range s.Intakes {
		if intake.FindGone != nil {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}

// reportGone tells an open case if its subject has gone.
func (s *Service) reportGone(ctx context.Context, kind procedure.Kind, number string) error {
	findGone := s.Intakes[kind].FindGone
	if findGone == nil {
		return nil
	}

	kase, err := s.Reader.Case(ctx, access.Everything, number)
	if err != nil || !kase.State.Open() {
		return err
	}
	gone, err := findGone(ctx, number)
	if err != nil || gone == nil {
		return err
	}

	c := procedure.Command{
		Case:   kase.Number,
		Action: procedure.ActReseat,
		Actor:  procedure.SystemEngine,
		Gone:   gone,
		Head:   kase.Seq,
	}
	return s.sendAsSystem(ctx, "gone."+idempotency.SubKey(kase.Number, fmt.Sprint(c.Head, s.Clock.Today(), *gone)), c)
}

// blockIfInterrupted blocks the answers to t while one of tasks decides whether the case goes on. Corrections and
// amendments do not wait.
func blockIfInterrupted(
	p procedure.Procedure, tasks []record.Task, t record.Task, blockers map[procedure.Answer]Blocker,
) {
	interrupts := func(o record.Task) bool {
		stage, _ := p.Stage(o.Stage)
		return stage.Interrupts && o.Unfinished()
	}
	stage, _ := p.Stage(t.Stage)
	i := slices.IndexFunc(tasks, interrupts)
	if i < 0 || stage.Interrupts || stage.Amends != nil || t.Stage == procedure.ConfirmationStage {
		return
	}
	why := procedure.Conflictf("case.interrupted", "%s。请等待%s决定是否继续办理。",
		tasks[i].Subject, tasks[i].Holder.Post())
	for _, o := range t.Options {
		blockers[o.Answer] = Blocker{Why: why}
	}
}
