package admissions

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestCommunitiesThatHaveBegunEarlyHearOfACorrection(t *testing.T) {
	sim.InCalmDistrict(t, func(w *sim.World) {
		c := sim.FileSampleAdmission(w, true)
		sim.CorrectAndConfirm(c, sim.Object{"end": admissionFormOf(c).End.AddDays(-1)})
		require.Len(t, sim.MessagesOf(w.Actor("0101", procedure.CommunityDirector), notify.Corrected), 1)
	})
}
