package admissions

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestACorrectedApplicationIsHeardAgainAfterAStraightReturn(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		clerk := sim.AppointOnly(w, sim.StatisticsBureau, procedure.DepartmentClerk)
		c := sim.StepTo(sim.Apply(w, clerk), "decision")
		office := sim.AppointOnly(w, sim.SocialWorkOffice, procedure.AdmissionOffice)
		review := func(a procedure.Answer) { sim.Say(office, c.OpenTasks()[0].ID, a).Must() }
		sendBack := func() {
			task := c.OpenTasks()[0]
			sim.Act(sim.AppointOnly(w, task.Holder.Unit, task.Holder.Role), task.ID, sim.Object{
				"action":    procedure.ActAnswer,
				"answer":    procedure.Return,
				"return_to": "formal-review",
				"mode":      procedure.Straight,
				"opinion":   "请再核对。",
			}).Must()
		}
		sendBack()
		review(procedure.Accept)
		require.True(t, c.At("decision"), "the form is unchanged")

		sendBack()
		review(procedure.Supplement)
		correction := sim.Reply{By: clerk, Opinion: "已补正。", Form: c.Form()}
		correction.Form["fen"] = 0
		sim.SendAnswer(c, "correction", procedure.Submit, correction).Must()
		review(procedure.Accept)
		require.True(t, c.At("street-hearing"))
	})
}

func TestWorkWhoseLastDayHasPassedDoesNotBegin(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		clerk := sim.AppointOnly(w, sim.StatisticsBureau, procedure.DepartmentClerk)
		at := func(stage string) *sim.Case { return sim.StepTo(sim.Apply(w, clerk), stage) }
		undecided := at("decision")
		unpublished := at("publication")
		unfunded := at("funding")
		w.Advance(w.Now().AddDate(0, 0, 91))

		task := undecided.OpenTasks()[0]
		for _, refused := range []*sim.Response{
			sim.Say(w.Actor(task.Holder.Unit, task.Holder.Role), task.ID, procedure.Agree),
			sim.SendAnswer(undecided, "decision", procedure.AgreeIf, sim.Reply{Opinion: "须给经费"}),
			sim.SendAnswer(undecided, "decision", procedure.AgreeIf, sim.Reply{
				Opinion: "须给经费",
				Form:    sim.WholeForm(undecided, sim.Object{"fen": 100}),
			}),
		} {
			require.Equal(t, http.StatusConflict, refused.Status, "%s", refused)
			require.True(t, refused.Says("admission.expired"), "%s", refused)
		}

		sim.SendAnswer(undecided, "decision", procedure.Object, sim.Reply{Opinion: "已经过期"}).Must()
		w.PlayOut()
		require.Equal(t, procedure.Rejected, undecided.Case.State)
		require.Equal(t, procedure.Lapsed, unpublished.Case.State)
		require.Empty(t, sim.EventsOf[procedure.Published](unpublished, procedure.ListPublished))
		require.Equal(t, procedure.Lapsed, unfunded.Case.State)
		require.Empty(t, w.ListedItems())
	})
}
