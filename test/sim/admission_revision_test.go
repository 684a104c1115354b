package sim

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
)

func TestACorrectedApplicationIsHeardAgainAfterAStraightReturn(t *testing.T) {
	story(t, func(w *World) {
		clerk := only(w, statistics, procedure.DepartmentClerk)
		c := stepTo(apply(w, clerk), "decision")
		office := only(w, social, procedure.AdmissionOffice)
		review := func(a procedure.Answer) { say(office, c.OpenTasks()[0].ID, a).Must() }
		sendBack := func() {
			task := c.OpenTasks()[0]
			act(only(w, task.Holder.Unit, task.Holder.Role), task.ID, Object{"action": procedure.ActAnswer, "answer": procedure.Return,
				"return_to": "formal-review", "mode": procedure.Straight, "opinion": "请再核对。"}).Must()
		}
		sendBack()
		review(procedure.Accept)
		require.True(t, c.At("decision"), "the form is unchanged")

		sendBack()
		review(procedure.Supplement)
		correction := reply{by: clerk, opinion: "已补正。", form: c.Form()}
		correction.form["fen"] = 0
		sendAnswer(c, "correction", procedure.Submit, correction).Must()
		review(procedure.Accept)
		require.True(t, c.At("street-hearing"))
	})
}

func TestWorkWhoseLastDayHasPassedDoesNotBegin(t *testing.T) {
	story(t, func(w *World) {
		clerk := only(w, statistics, procedure.DepartmentClerk)
		at := func(stage string) *Case { return stepTo(apply(w, clerk), stage) }
		undecided, unpublished, unfunded := at("decision"), at("publication"), at("funding")
		w.Advance(w.Now().AddDate(0, 0, 91))
		task := undecided.OpenTasks()[0]
		for _, refused := range []*Response{
			say(w.Actor(task.Holder.Unit, task.Holder.Role), task.ID, procedure.Agree),
			sendAnswer(undecided, "decision", procedure.AgreeIf, reply{opinion: "须给经费"}),
			sendAnswer(undecided, "decision", procedure.AgreeIf, reply{opinion: "须给经费", form: wholeForm(undecided, Object{"fen": 100})}),
		} {
			require.Equal(t, http.StatusConflict, refused.Status, "%s", refused)
			require.True(t, refused.Says("admission.expired"), "%s", refused)
		}
		sendAnswer(undecided, "decision", procedure.Object, reply{opinion: "已经过期"}).Must()
		w.PlayOut()
		require.Equal(t, procedure.Rejected, undecided.Case.State)
		require.Equal(t, procedure.Lapsed, unpublished.Case.State)
		require.Empty(t, EventsOf[procedure.Published](unpublished, procedure.ListPublished))
		require.Equal(t, procedure.Lapsed, unfunded.Case.State)
		require.Empty(t, w.listedItems())
	})
}
