package sim

import (
	"slices"
	"strings"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// checkPicture holds that the picture shows a task as done only if somebody has answered it, and with the day
// on which he did it.
func (a *effectsAudit) checkPicture() {
	var g procedure.Graph
	a.W.Auditor.Get("/cases/" + a.Number + "/graph").Into(&g)
	for _, step := range g.Steps {
		if step.Kind != procedure.StepTask || step.Mark == nil || step.Mark.State != procedure.MarkDone {
			continue
		}
		tasks := slices.DeleteFunc(slices.Clone(a.Tasks), func(t cases.TaskView) bool {
			return !slices.Contains(step.Stages, t.Stage)
		})
		isDone := func(t cases.TaskView) bool { return t.State == record.TaskDone }
		if len(tasks) > 0 && !slices.ContainsFunc(tasks, isDone) {
			a.Failf("truth.done", "the picture shows %s/%s as done, and nobody has answered it: %s",
				a.Case.Case.Kind, step.ID, tasks[0].WhyClosed)
		}
		if len(tasks) == 1 && !tasks[0].HappenedOn.IsZero() && step.Mark.Day != tasks[0].HappenedOn.String() {
			a.Failf("truth.day", "%s was done on %s, and the picture says %s",
				step.Title, tasks[0].HappenedOn, step.Mark.Day)
		}
	}
}

// checkSigner holds that no notice is signed by the owners' committee of a community: only an estate has one.
func (a *effectsAudit) checkSigner(e cases.EventView) {
	var notice procedure.Posted
	a.Decode(e.Data, &notice)
	if strings.HasSuffix(notice.Signed, "社区业主委员会") {
		a.Failf("truth.signer", "%s is signed by %s", notice.Title, notice.Signed)
	}
}
