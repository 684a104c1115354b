package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestNoResultDependsOnTheWordingOfANotice(t *testing.T) {
	t.Parallel()
	t.Run("a vote", func(t *testing.T) { sim.PlayReworded(t, consentModel(), nil) })
	t.Run("a corrected vote", func(t *testing.T) { sim.PlayReworded(t, consentModel(), correctTheNameOfAVote) })
}

// correctTheNameOfAVote corrects a name that three notices have in their titles.
func correctTheNameOfAVote(t *testing.T, w *sim.World) {
	p := fileMisnamedVote(w)
	reachScheme(p)
	sim.SendAnswer(p.Case, "scheme", procedure.Submit, sim.Reply{Attach: true}).Must()
	sim.CorrectAndConfirm(p.Case, sim.Object{"title": "屋面改造"})
	require.Len(t, sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection), 3)
}
