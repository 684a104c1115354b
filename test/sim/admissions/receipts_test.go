package admissions

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestReceipts_TheApplicantHearsWhoDidNothing(t *testing.T) {
	t.Parallel()
	for _, review := range []procedure.Answer{procedure.Refuse, procedure.Accept} {
		t.Run(string(review), func(t *testing.T) {
			emergencyStory(t, 1, func(w *sim.World, c *sim.Case) {
				passWorkingDays(w, 2)
				answerStage(c, "formal-review", review)
				idle := sim.OpenTask(admitUntil(c, "handover"), "handover").Holder.UnitName
				answerStage(c, "handover", admission.NotBegun)
				answerStage(c, "handover", procedure.Received)
				require.NotContains(t, c.Case.Result, "结清")
				sim.RequireWords(t, sim.MessagesOf(sim.ApplicantOf(c), notify.Closed)[0], "；"+idle+"未开展", "核对收回")
			})
		})
	}
}

func TestReceipts_ACommunityIsReportedOnlyOnceItHasHadTime(t *testing.T) {
	t.Parallel()
	for days, isReported := range map[int]bool{0: false, 1: false, 6: true} {
		t.Run(fmt.Sprint(days), func(t *testing.T) {
			emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
				admitUntil(c, "handover")
				for range days {
					passWorkingDays(w, 1)
				}
				answerStage(c, "handover", procedure.Received)
				require.Equal(t, isReported, w.Auditor.Get("/cases/"+c.Number).Must().Mentions("尚未确认经费到位"))
			})
		})
	}
}
