package definitions

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestTheSuperiorConfirmsWhatMovesAPassedDeadline(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, hotline := FileReport(w, sim.Object{"due": w.Today().String()})
		later := sim.Object{"due": w.Today().AddDays(3).String()}
		require.Empty(t, sim.PreviewCorrection(c, hotline, later).Confirmers, "it has not passed yet")

		w.Advance(w.Today().End().Add(time.Hour))
		preview := sim.PreviewCorrection(c, hotline, later)
		require.Equal(t, []procedure.Role{procedure.GovernmentOffice}, sim.ConfirmingRoles(preview))
		sim.RequireWords(t, preview.Confirmers[0].Why, "全程时限", "已超期")
		require.Empty(t, sim.PreviewCorrection(c, hotline, sim.Object{"place": "5 号楼前"}).Confirmers)
	})
}

func TestThePeriodOfWorkFollowsACorrectedTopicAndAConsentIsNeverCorrectedToYes(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, hotline := FileReport(w, nil)
		sim.Correct(c, hotline, sim.Object{"topic": "井盖缺失等安全隐患"}).Must()
		require.WithinDuration(t, w.Now().Add(2*time.Hour), *sim.OpenTask(c, "grid").Due, time.Minute)
		require.True(t, sim.Correct(c, hotline, sim.Object{"share": true}).Says("correction.final"))
	})
}

func TestThePostWhoseTaskIsRemovedConfirmsByTheDeadlineOfThatTask(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, hotline := FileReport(w, sim.Object{"topic": "井盖缺失等安全隐患"})
		held := sim.OpenTask(c, "grid")
		sim.Correct(c, hotline, sim.Object{"community": w.Communities[1].Code}).Must()
		confirmation := sim.OpenTask(c, procedure.ConfirmationStage)
		require.Equal(t, held.Holder, confirmation.Holder)
		require.Equal(t, held.Due, confirmation.Due)
		w.LoseEngine()
		sim.ConfirmCorrection(c)
		require.Equal(t, w.Communities[1].Code, sim.OpenTask(c, "grid").Holder.Unit)
	})
}

func TestAnUnconfirmedCorrectionDoesNotKeepAnUrgentReportFromMovingUp(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, hotline := FileReport(w, sim.Object{"topic": "井盖缺失等安全隐患"})
		sim.Correct(c, hotline, sim.Object{"community": w.Communities[1].Code}).Must()
		w.Advance(w.Now().Add(5 * time.Hour))
		require.Nil(t, c.Case.Correction)
		require.Equal(t, []string{"local"}, sim.OpenStageNames(c))
	})
}

func TestOnlyThePostWithdrawsItsCorrection(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		c, director := fileGrantToPay(t, w)
		sim.Correct(c, director, sim.Object{"amount": 600_00}).Must()
		moved := sim.SecondPost(w, director, director.Unit, procedure.GridWorker, w.Today().String())
		w.Dismiss(director)
		path := "/cases/" + c.Number + "/corrections/withdraw"
		require.False(t, moved.Post(path, sim.Object{}).OK())
		w.Appoint(director.Unit, procedure.CommunityDirector).Post(path, sim.Object{}).Must()
	})
}
