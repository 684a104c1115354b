package admissions

import (
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/test/sim"
)

// withdrawalOf returns the withdrawal as the applicant's page has it.
func withdrawalOf(c *sim.Case) cases.ActionView {
	var page cases.CaseDetail
	sim.ApplicantOf(c).Get("/cases/" + c.Number).Into(&page)
	i := slices.IndexFunc(page.Actions, func(a cases.ActionView) bool { return a.Action == procedure.ActWithdraw })
	return page.Actions[i]
}

func TestAWithdrawnEmergencySaysSoAndIsNotWithdrawnAgain(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		require.Equal(t, "下一步：办件结束，各方收到通知。", withdrawalOf(sim.FileSampleAdmission(w, false)).Next)
		require.Contains(t, withdrawalOf(c).Next, "经费结清后，办件结束")

		withdraw(c).Must()
		w.Observe()
		page := w.ReadPage(c.Number)
		require.NotNil(t, page.Case.WithdrawnAt)
		require.Equal(t, "已撤销，待结清经费", page.Case.EndName)
		require.Contains(t, page.Sentence.Text, "已撤销，待结清经费。当前等待")
		require.True(t, w.Auditor.Get("/events?after=0&type=case.withdrawn").Must().Mentions(c.Number))

		require.True(t, withdrawalOf(c).Irrelevant)
		repeat := withdraw(c)
		require.Equal(t, http.StatusConflict, repeat.Status)
		require.True(t, repeat.Says("withdraw.repeated"), repeat)

		payBoth(c)
		require.Nil(t, c.Case.WithdrawnAt)
		require.Empty(t, c.Case.EndName)
	})
}

func TestAPaymentStaysOwedWhenUnlistedWorkIsTerminated(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		unlisted := passStages(sim.FileSampleAdmission(w, false), "funding")
		listed := passStages(sim.FileSampleAdmission(w, false), "funding")
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays+11), 10))

		// No route takes admitted work off the list without ending its case, as an earlier release did.
		kept := slices.DeleteFunc(w.ListedItems(), func(i procedure.ListItem) bool { return i.Case == unlisted.Number })
		require.NoError(t, w.Program.Store.ImportList(t.Context(), record.ListVersion{
			District:  sim.DistrictCode,
			Version:   w.Today().String()[:4] + ".99",
			Published: w.Now(),
			Items:     kept,
		}))
		for _, c := range []*sim.Case{unlisted, listed} {
			sim.Terminate(c, "不再开展。").Must()
			c.Refresh()
		}

		require.Equal(t, "已移出清单", unlisted.Case.EndName)
		require.True(t, sim.ApplicantOf(unlisted).Get("/cases/"+unlisted.Number).Mentions("结清已到期的经费"))
		require.Empty(t, listed.Case.EndName)
	})
}

func TestTheFlowchartOfWorkWithoutMoneyNamesNoPayment(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		form := sim.AdmissionApplication(w, sim.AddWorkingDays(w.Today(), sim.AdmissionLeadDays+10))
		form["fen"] = 0
		c := sim.MustFile(w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk), "admission", form)

		ahead := stepsAhead(c)

		require.Contains(t, ahead, "接收任务")
		require.NotContains(t, ahead, "经费到位确认")
	})
}
