package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAdmissionWithAFinalReportAsksEachCommunityOnce(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		admitUntil(c, "decision")
		agree := func(form sim.Object) *sim.Response {
			return sim.SendAnswer(c, "decision", procedure.Agree, sim.Reply{Form: form})
		}
		require.True(t, agree(sim.Object{"reports": "final", "person_days": 99}).Says("form.unexpected"))
		require.False(t, agree(sim.Object{"reports": "daily"}).OK())
		agree(sim.Object{"reports": "final"}).Must()
		w.Observe()
		form := admissionFormOf(beginWork(c))
		sim.RequireWords(t, sim.CopyReasons(c)[0], "仅在结束时报送一次")
		w.LoseEngine()

		w.Advance(sim.AtHour(form.End, 11))
		require.Equal(t, form.Communities, openTaskUnits(c))
		answerStage(c, "progress", procedure.Report)
		w.LoseEngine()
		w.Advance(sim.AtHour(sim.AddWorkingDays(form.End, admissionClosingDays+1), 11))

		require.Equal(t, procedure.Completed, c.Case.State)
		asked := slices.DeleteFunc(slices.Clone(c.Tasks), func(t cases.TaskView) bool { return t.Stage != "progress" })
		require.Len(t, asked, len(form.Communities))
	})
}

func TestAdmissionReportsFollowACorrectedChoice(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		meeting := sim.OpenTask(admitUntil(c, "decision"), "decision").Holder
		choose := func(reports string) {
			sim.Correct(c, w.Actor(meeting.Unit, meeting.Role), sim.Object{"reports": reports}).Must()
			sim.ConfirmCorrection(c)
		}
		sim.SendAnswer(c, "decision", procedure.Agree, sim.Reply{Form: sim.Object{"reports": "none"}}).Must()
		w.Observe()
		form := admissionFormOf(beginWork(c))
		require.Empty(t, c.OpenTasks())

		choose("final")
		w.Advance(sim.AtHour(form.End, 11))
		require.Equal(t, form.Communities, openTaskUnits(c))
		end := form.End.AddMonths(3)
		sim.CorrectAndConfirm(c, sim.Object{"end": end})
		require.Empty(t, c.OpenTasks(), "the end is far again")
		choose("monthly")
		require.Equal(t, form.Communities, openTaskUnits(c))
		w.LoseEngine()
		choose("none")
		require.Empty(t, c.OpenTasks())
		w.Advance(sim.AtHour(end.AddDays(1), 11))
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestAdmissionWorkloadIsSetByTheMeeting(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		sim.Correct(c, sim.ApplicantOf(c), sim.Object{"person_days": 30}).Must()
		holder := sim.OpenTask(admitUntil(c, "decision"), "decision").Holder
		meeting := w.Actor(holder.Unit, holder.Role)
		decide := func(change sim.Object) *sim.Response {
			return sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{
				Opinion: "减少工作量",
				Form:    sim.WholeForm(c, change),
			})
		}
		require.True(t,
			decide(sim.Object{"reports": "final", "term": "long_term", "end": nil}).Says("admission.no_end"))
		decide(sim.Object{"person_days": 35}).Must()
		w.Observe()
		answerStage(c, "publication", procedure.Publish)
		sim.RequireWords(t, c.Notices[0].Text, "每社区工作量 35 人·天")
		sim.RequireWords(t, w.ListedItems()[0].Conditions, "35 人·天")

		sim.Correct(c, meeting, sim.Object{"person_days": 4}).Must()
		sim.ConfirmCorrection(c)
		sim.RequireWords(t, w.ListedItems()[0].Conditions, "4 人·天")
		w.LoseEngine()
	})
}

func TestADecisionOmitsNeitherWorkloadNorMoney(t *testing.T) {
	admissionStory(t, func(_ *sim.World, c *sim.Case) {
		admitUntil(c, "decision")
		for field, code := range map[string]string{"person_days": "form.person_days", "fen": "form.required"} {
			form := c.Form()
			delete(form, field)
			r := sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{Opinion: "重定范围", Form: form})
			require.True(t, r.Says(code), r)
		}
	})
}

func TestADecisionWithoutAFormOrdersAFinalReport(t *testing.T) {
	admissionStory(t, func(_ *sim.World, c *sim.Case) {
		meeting := sim.OpenTask(admitUntil(c, "decision"), "decision").Holder

		sim.SendAnswer(c, "decision", procedure.Agree, sim.Reply{}).Must()

		require.Equal(t, "final", c.Form()["reports"])
		r := sim.Correct(c, c.W.Actor(meeting.Unit, meeting.Role), sim.Object{"reports": nil})
		require.True(t, r.Says("form.reports"), r)
	})
}

func TestAdmissionWithoutConditionsKeepsItsListWhenTheWorkloadIsCorrected(t *testing.T) {
	admissionStory(t, func(w *sim.World, c *sim.Case) {
		applied := admissionFormOf(admitUntil(c, "funding")).PersonDays
		notices := len(c.Notices)
		sim.CorrectAndConfirm(c, sim.Object{"person_days": applied + 1})
		w.LoseEngine()
		require.Len(t, c.Notices, notices)
	})
}
