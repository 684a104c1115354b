package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/refusal"
	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// The stories of cases that an earlier release has left running.

// fileInVersion1 files an admission whose joint review waits for everybody.
func fileInVersion1(w *sim.World) *sim.Case {
	w.AllowEarlierSteps()
	form := sim.AdmissionApplication(w, sim.AddWorkingDays(w.Today(), 80))
	form["version"] = 1
	return sim.MustFile(w.Actor(sim.DistrictCode+"-TJJ", procedure.DepartmentClerk), "admission", form)
}

// refuseInVersion1 files a refusal of the first community that is only acknowledged.
func refuseInVersion1(w *sim.World, form sim.Object) *sim.Case {
	w.AllowEarlierSteps()
	form["version"] = 1
	return sim.MustFile(w.Actor("0101", procedure.CommunityDirector), refusal.Kind, form)
}

func TestNobodyIsLateForASuspendedJointReview(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := admitUntil(fileInVersion1(w), "joint-review")
		holder := sim.OpenTask(c, "joint-review").Holder
		member := w.Actor(holder.Unit, holder.Role)
		operate(c, procedure.ActSuspend)
		passWorkingDays(w, 20)

		operate(c, procedure.ActContinue)
		last := sim.AddWorkingDays(w.Today(), 15)
		require.Equal(t, last.String(), sim.OpenTask(c, "joint-review").Day)
		require.Empty(t, deskOf(member, "box=overdue"))
		require.Equal(t, 1, countMessages(member, notify.Update, "已被运行监控人员挂起"))
		require.Equal(t, 1, countMessages(member, notify.Update, "已解除挂起"))
		require.Equal(t, 1, countMessages(member, notify.Update, last.Long()))

		isLifting := func(e cases.EventView) bool { return e.Type == procedure.CaseContinued }
		require.Equal(t, "核查情况。", c.Events[slices.IndexFunc(c.Events, isLifting)].Note)

		w.LoseEngine()
		admitUntil(c, "funding")
		require.False(t, c.Case.WasLate)
	})
}

func TestAPeriodThatRunsOnIsMissedByTheCaseAndNotItsHolder(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := fileInVersion1(w)
		task := sim.OpenTask(c, "formal-review")
		operate(c, procedure.ActSuspend)
		passWorkingDays(w, 10)
		operate(c, procedure.ActContinue)
		require.Equal(t, task.Day, sim.OpenTask(c, "formal-review").Day)

		passWorkingDays(w, 1)
		require.Empty(t, deskOf(w.Actor(task.Holder.Unit, task.Holder.Role), "box=overdue"))
		admitUntil(c, "joint-review")
		require.False(t, c.TaskByID(task.ID).Late)
		require.True(t, c.Case.WasLate)
	})
}

// Version 1 has taken a refusal without a reason even if its work resembled listed work.
func TestARefusalWithAnAssumedReasonIsAnsweredAndCorrected(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		form := sim.Object{"matter": "民间纠纷", "department": sim.StatisticsBureau}
		c := refuseInVersion1(w, form)
		publishSampleList(w)
		_, again := w.File(sim.ApplicantOf(c), refusal.Kind, form)
		require.True(t, again.Says("refusal.reason"), again)

		sim.CorrectAndConfirm(c, sim.Object{"department": "LH-01"})
		require.Len(t, c.OpenTasks(), 3)
		require.Contains(t, openTaskUnits(c), "LH-01")
		for c.Open() {
			sim.SendAnswer(c, c.OpenTasks()[0].Stage, procedure.Known, sim.Reply{}).Must()
		}
		require.Equal(t, procedure.Completed, c.Case.State)
		sim.CorrectAndConfirm(c, sim.Object{"matter": "民间纠纷登记"})
		require.Equal(t, "民间纠纷登记", c.Form()["matter"])
	})
}

// An application of version 1 is checked again with today's findings on the start and on the negative list.
func TestAnApplicationOfVersion1IsSupplementedAndCorrected(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		publishSampleList(w)
		c := fileInVersion1(w)
		answerStage(c, "formal-review", procedure.Supplement)
		supplement := func(fields sim.Object) *sim.Response {
			reply := sim.Reply{Opinion: "已补正。", Form: sim.WholeForm(c, fields)}
			return sim.SendAnswer(c, "correction", procedure.Submit, reply)
		}

		require.True(t, supplement(sim.Object{"start": w.Today().AddDays(1).String()}).Says("admission.lead"))
		mention := sim.Object{"content": "告知居民，" + forbiddenWork + "由我局负责"}
		require.True(t, supplement(mention).Says("admission.negative_list"))
		mention["not_negative"] = "社区只告知居民"
		supplement(mention).Must()

		admitUntil(c, "funding")
		sim.CorrectAndConfirm(c, sim.Object{"title": "协助网点核对"})
		require.Equal(t, "协助网点核对", c.Case.Title)
	})
}
