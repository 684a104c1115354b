package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

// shortNoticeStory files work for two communities that starts tomorrow, with so much money for each.
func shortNoticeStory(t *testing.T, fen int, script func(w *sim.World, c *sim.Case)) {
	t.Helper()
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		form := sampleform.Override(sim.AdmissionApplication(w, w.Today().AddDays(1)), sim.Object{
			"end":         w.Today().AddDays(60).String(),
			"communities": []string{"0101", "0201"},
			"fen":         fen,
		})
		script(w, sim.MustFile(w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk), "admission", form))
	})
}

func TestWorkOnShortNoticeIsWarnedOfAndListedFromItsPublication(t *testing.T) {
	shortNoticeStory(t, 50_000, func(w *sim.World, c *sim.Case) {
		require.Contains(t, briefOf(c, "formal-review"), "admission.short_lead")
		require.Contains(t, briefOf(admitUntil(c, "decision"), "decision"), "admission.short_lead")
		passWorkingDays(w, 3)

		admitUntil(c, "funding")
		require.Equal(t, w.Today().String(), w.ListedItems()[0].Start)
		require.Equal(t, sim.AddWorkingDays(w.Today(), admissionPublishDays).String(), sim.OpenTask(c, "funding").Day)
	})
}

func TestMoneyThatACorrectionAddsIsPaidBeforeTheHandover(t *testing.T) {
	shortNoticeStory(t, 0, func(_ *sim.World, c *sim.Case) {
		answerStage(admitUntil(c, "publication"), "publication", procedure.Publish)
		require.NotContains(t, sim.OpenStageNames(c), "funding")

		sim.CorrectAndConfirm(c, sim.Object{"fen": 50_000})
		require.Equal(t, []string{"funding"}, sim.OpenStageNames(c))
		payBoth(c)
		require.Equal(t, procedure.Executing, c.Case.State)
	})
}

func TestTheMeetingCanTakeAllMoneyAway(t *testing.T) {
	shortNoticeStory(t, 50_000, func(_ *sim.World, c *sim.Case) {
		scope := sim.WholeForm(admitUntil(c, "decision"), sim.Object{"fen": 0})
		sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{Opinion: "不另拨经费。", Form: scope}).Must()
		answerStage(c, "publication", procedure.Publish)
		answerStage(c, "handover", procedure.Received)
		require.Equal(t, procedure.Executing, c.Case.State)
	})
}
