package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestNoResultDependsOnTheWordingOfANotice(t *testing.T) {
	t.Parallel()
	t.Run("an admission", func(t *testing.T) { sim.PlayReworded(t, admissionModel(), playAnAdmission) })
	t.Run("a corrected admission", func(t *testing.T) { sim.PlayReworded(t, admissionModel(), correctAListedWork) })
}

// playAnAdmission plays work from its application until it has left the list.
func playAnAdmission(_ *testing.T, w *sim.World) {
	sim.StaffDepartments(w)
	sim.FileSampleAdmission(w, false)
	w.PlayOut()
}

// correctAListedWork corrects the name of work that is on the district's list.
func correctAListedWork(t *testing.T, w *sim.World) {
	sim.StaffDepartments(w)
	c := beginWork(sim.FileSampleAdmission(w, false))
	sim.CorrectAndConfirm(c, sim.Object{"title": "协助网点核对"})
	require.Len(t, sim.NoticeTexts(c, procedure.NoticeOfCorrection), 1)
}
