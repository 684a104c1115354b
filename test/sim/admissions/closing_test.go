package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// fileWithLatestSteps files an application for two communities, with some other values.
func fileWithLatestSteps(w *sim.World, change sim.Object) *sim.Case {
	form := sampleform.Override(sim.AdmissionApplication(w, w.Today().AddDays(7)), sim.Object{
		"end":         w.Today().AddDays(20).String(),
		"communities": []string{"0101", "0201"},
	})
	clerk := w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk)
	return sim.MustFile(clerk, "admission", sampleform.Override(form, change))
}

func TestEndedWorkLeavesTheListAndAwaitsItsReports(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := admitUntil(fileWithLatestSteps(w, nil), "decision")
		sim.SendAnswer(c, "decision", procedure.Agree, sim.Reply{Form: sim.Object{"reports": "final"}}).Must()
		w.Observe()
		end := admissionFormOf(beginWork(c)).End
		w.Advance(sim.AtHour(sim.AddWorkingDays(end, 1), 11))
		w.LoseEngine()

		require.Empty(t, w.ListedItems())
		require.Equal(t, sim.AddWorkingDays(end, admissionClosingDays).String(), sim.OpenTask(c, "progress").Day)
		require.Contains(t, w.ReadPage(c.Number).Sentence.Text, "工作已结束")
		sim.ReadPaper(t, sim.ApplicantOf(c), c, replyPaper, "本事项已结束")
		prolonged := sim.Correct(c, sim.ApplicantOf(c), sim.Object{"end": end.AddMonths(1)})
		require.Contains(t, prolonged.String(), "续期的办件")

		answerStage(c, "progress", procedure.Report)
		require.True(t, c.Open())
		answerStage(c, "progress", procedure.Report)
		require.Equal(t, procedure.Completed, c.Case.State)
	})
}

func TestThePictureShowsNoReportAsDoneThatNobodySent(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := admitUntil(fileWithLatestSteps(w, nil), "decision")
		sim.SendAnswer(c, "decision", procedure.Agree, sim.Reply{Form: sim.Object{"reports": "final"}}).Must()
		w.Observe()
		end := admissionFormOf(beginWork(c)).End
		w.Advance(sim.AtHour(sim.AddWorkingDays(end, admissionClosingDays+1), 11))
		require.Equal(t, procedure.Completed, c.Case.State)

		var picture procedure.Graph
		w.Auditor.Get("/cases/" + c.Number + "/graph").Must().Into(&picture)
		require.EqualValues(t, procedure.MarkStopped, picture.Step("progress").Mark.State)
	})
}
