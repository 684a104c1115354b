package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
)

func TestAdmissionWithAFinalReportAsksEachCommunityOnce(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		admitUntil(c, "decision")
		agree := func(form Object) *Response { return sendAnswer(c, "decision", procedure.Agree, reply{form: form}) }
		require.True(t, agree(Object{"reports": "final", "person_days": 99}).Says("form.unexpected"))
		require.False(t, agree(Object{"reports": "daily"}).OK())
		agree(Object{"reports": "final"}).Must()
		w.Observe()
		form := admissionFormOf(beginWork(c))
		requireWords(t, copyReasons(c)[0], "只在结束时报送一次")
		w.loseEngine()

		w.Advance(atHour(form.End, 11))
		require.Equal(t, form.Communities, openTaskUnits(c))
		answerStage(c, "progress", procedure.Report)
		w.loseEngine()
		w.Advance(atHour(form.End.AddDays(1), 11))

		require.Equal(t, procedure.Completed, c.Case.State)
		asked := slices.DeleteFunc(slices.Clone(c.Tasks), func(t cases.TaskView) bool { return t.Stage != "progress" })
		require.Len(t, asked, len(form.Communities))
	})
}

func TestAdmissionReportsFollowACorrectedChoice(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		meeting := openTask(admitUntil(c, "decision"), "decision").Holder
		choose := func(reports string) {
			correct(c, w.Actor(meeting.Unit, meeting.Role), Object{"reports": reports}).Must()
			confirmCorrection(c)
		}
		sendAnswer(c, "decision", procedure.Agree, reply{form: Object{"reports": "none"}}).Must()
		w.Observe()
		form := admissionFormOf(beginWork(c))
		require.Empty(t, c.OpenTasks())

		choose("final")
		w.Advance(atHour(form.End, 11))
		require.Equal(t, form.Communities, openTaskUnits(c))
		end := form.End.AddMonths(3)
		correctAndConfirm(c, Object{"end": end})
		require.Empty(t, c.OpenTasks(), "the end is far again")
		choose("monthly")
		require.Equal(t, form.Communities, openTaskUnits(c))
		w.loseEngine()
		choose("none")
		require.Empty(t, c.OpenTasks())
		w.Advance(atHour(end.AddDays(1), 11))
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestAdmissionWorkloadIsLoweredAndNotRaised(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		correct(c, applicantOf(c), Object{"person_days": 30}).Must()
		holder := openTask(admitUntil(c, "decision"), "decision").Holder
		meeting := w.Actor(holder.Unit, holder.Role)
		decide := func(change Object) *Response {
			return sendAnswer(c, "decision", procedure.AgreeIf, reply{opinion: "减少工作量", form: wholeForm(c, change)})
		}
		require.True(t, decide(Object{"person_days": 31}).Says("admission.more_work"))
		require.True(t, decide(Object{"reports": "final", "term": "long_term", "end": nil}).Says("admission.no_end"))
		decide(Object{"person_days": 5}).Must()
		w.Observe()
		answerStage(c, "publication", procedure.Publish)
		requireWords(t, c.Notices[0].Text, "每社区工作量 5 人·天")
		requireWords(t, w.listedItems()[0].Conditions, "5 人·天")

		require.True(t, correct(c, meeting, Object{"person_days": 31}).Says("admission.more_work"))
		correct(c, meeting, Object{"person_days": 4}).Must()
		confirmCorrection(c)
		requireWords(t, w.listedItems()[0].Conditions, "4 人·天")
		w.loseEngine()
	})
}

func TestAdmissionKeepsAWorkloadThatTheDecisionOmits(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		applied := admissionFormOf(admitUntil(c, "decision")).PersonDays
		form := wholeForm(c, Object{"fen": 100, "reports": "final"})
		delete(form, "person_days")
		sendAnswer(c, "decision", procedure.AgreeIf, reply{opinion: "重定经费", form: form}).Must()
		w.Observe()
		require.Equal(t, applied, admissionFormOf(c).PersonDays)

		correctAndConfirm(c, Object{"person_days": applied + 1}) // it is still the applicant's value
		require.Equal(t, applied+1, admissionFormOf(c).PersonDays)
	})
}

func TestAdmissionWithoutConditionsKeepsItsListWhenTheWorkloadIsCorrected(t *testing.T) {
	admissionStory(t, func(w *World, c *Case) {
		applied := admissionFormOf(admitUntil(c, "funding")).PersonDays
		notices := len(c.Notices)
		correctAndConfirm(c, Object{"person_days": applied + 1})
		w.loseEngine()
		require.Len(t, c.Notices, notices)
	})
}
