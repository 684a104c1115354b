package cases

import (
	"cmp"
	"context"

	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
)

// urgeCase sends a reminder (催办) to the holders of a case's first task that can be urged, and of the other tasks of
// its stage. The caller therefore need not know the tasks.
func (s *Service) urgeCase(
	ctx context.Context, call idempotency.Call, number string, b CaseAction,
) (*ActionResult, error) {
	loaded, err := s.Load(ctx, number)
	if err != nil {
		return nil, err
	}

	task, no := loaded.WithSnapshot().findTaskToUrge()
	if no != nil {
		return s.RefuseOrReplay(ctx, call, Prepared{Case: loaded.Case}, no)
	}

	return s.ActOnTask(ctx, call, task, TaskAction{
		Action:  procedure.ActUrge,
		All:     true,
		Opinion: b.Opinion,
		Files:   b.Files,
		Target:  b.Target,
	})
}

// findTaskToUrge returns the id of the first open task that the user may urge now, or why there is none.
func (loaded Loaded) findTaskToUrge() (id string, refusal *procedure.Error) {
	if !loaded.Case.State.Open() {
		return "", procedure.CaseOver()
	}
	for _, t := range loaded.Tasks {
		if !t.Unfinished() {
			continue
		}
		o := loaded.urgeAction(t)
		if o.Allowed {
			return t.ID, nil
		}
		refusal = cmp.Or(refusal, o.refusal)
	}
	return "", cmp.Or(refusal, procedure.Conflictf("urge.nobody", "本办件当前无待办，无法催办。"))
}
