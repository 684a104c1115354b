package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
)

// stepsAhead returns the titles of the steps that the picture of a case shows as still to come.
func stepsAhead(c *sim.Case) []string {
	var g procedure.Graph
	c.W.Auditor.Get("/cases/" + c.Number + "/graph").Into(&g)
	return slicex.FilterMap(g.Steps, func(s procedure.GraphStep) (string, bool) {
		return s.Title, s.Mark.State == procedure.MarkAhead
	})
}

func TestAhead_ALapsedEmergencyIsOnlyPaid(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		require.Contains(t, stepsAhead(c), "执行进展")
		require.Contains(t, stepsAhead(admitUntil(c, "publication")), "执行进展")
		passWorkingDays(w, admissionRegulariseDays+admission.EntryDays+1)
		require.Equal(t, []string{"经费到位确认"}, stepsAhead(c))
	})
}

func TestAhead_ARefusedEmergencyEndsAsRefused(t *testing.T) {
	emergencyStory(t, 60, func(_ *sim.World, c *sim.Case) {
		answerStage(c, "formal-review", procedure.Refuse)
		require.Equal(t, []string{"经费到位确认", "不予受理"}, stepsAhead(c))
	})
}

func TestAhead_AdmittedWorkHasOnlyTheReportsThatWereOrdered(t *testing.T) {
	emergencyStory(t, 60, func(_ *sim.World, c *sim.Case) {
		form := sim.WholeForm(admitUntil(c, "decision"), sim.Object{"reports": "none"})
		sim.SendAnswer(c, "decision", procedure.AgreeIf, sim.Reply{Opinion: "无需报送。", Form: form}).Must()
		ahead := stepsAhead(admitUntil(c, "funding"))
		require.Subset(t, ahead, []string{"执行期", "办结"})
		require.NotContains(t, ahead, "执行进展")
		require.NotContains(t, ahead, "不予准入")
	})
}

func TestAComplaintBeforeTheMoneyNamesItsRemedy(t *testing.T) {
	emergencyStory(t, 60, func(w *sim.World, c *sim.Case) {
		refusal := c.Act(w.Actor("0101", procedure.CommunityDirector), sim.Object{
			"action":  procedure.ActComplain,
			"opinion": "要求排名。",
		})
		sim.RequireWords(t, refusal.String(), "接收任务后", "拒绝并出具回执")
	})
}
