package admissions

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestTheOfficeReadsAComplaintAndTheAccusedDepartmentDoesNot(t *testing.T) {
	t.Parallel()
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := sim.FileSampleAdmission(w, false)
		answerStage(c, "formal-review", procedure.Accept)
		passWorkingDays(w, 7)
		answerStage(c, "joint-review", procedure.Object)
		answerStage(c, "decision", procedure.Agree)
		answerStage(c, "publication", procedure.Publish)
		answerStage(c, "funding", procedure.Paid)
		answerStage(c, "handover", procedure.Received)
		answerStage(c, "handover", procedure.Received)
		w.Advance(sim.AtHour(admissionFormOf(c).Start, 11))

		director := w.Actor("0101", procedure.CommunityDirector)
		evidence := director.Attach()
		c.Act(director, sim.Object{
			"action":  procedure.ActComplain,
			"opinion": "要求排名",
			"files":   []string{evidence},
		}).Must()
		c.Act(director, sim.Object{"action": procedure.ActComplain, "opinion": "要求值班"}).Must()
		w.Observe()

		office := w.Holders("", procedure.AdmissionOffice)[0]
		require.Contains(t, sim.TaskAs(c, office, "inquiry").Brief.Note, "要求排名")
		office.Get("/attachments/" + evidence).Must()
		answerStage(c, "inquiry", procedure.Keep)
		require.Contains(t, sim.TaskAs(c, office, "inquiry").Brief.Note, "要求值班")

		accused := w.Actor(c.Case.Unit, procedure.DepartmentClerk)
		for _, path := range []string{"", "/events?limit=500"} {
			require.NotRegexp(t, "要求排名|要求值班|"+evidence, string(accused.Get("/cases/"+c.Number+path).Must().Body))
		}
		require.Contains(t, string(accused.Get("/cases/"+c.Number+"/events?limit=500").Body), "某社区")
		require.Equal(t, http.StatusNotFound, accused.Get("/attachments/"+evidence).Status)
		accused.Post("/cases/"+c.Number+"/archive.zip", sim.Object{}).Must()
	})
}
