package polls

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestALostSchemeCanBeFiledAgainAndOnlyARejectedOneIsWarnedOf(t *testing.T) {
	t.Parallel()
	for threshold, isWarned := range map[string]bool{consentHeads: true, quorumHeads: false} {
		sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
			aim := voteAim{rule: "seed75.of_participating", threshold: threshold, side: justShort}
			lost := fileVote(w, aim, sim.Object{"counting": "household", "extension": 0})
			withoutDetours(lost.Case, "roll")
			sim.StepUntil(lost.Case, func() bool { return !lost.Case.Case.State.Open() })

			checked := lost.organiser().Post("/procedures/consent/check", sim.Object{"form": lost.Form()})
			require.Equal(t, isWarned, bytes.Contains(checked.Body, []byte("consent.cool_off")), threshold)
			_, filed := w.File(lost.organiser(), "consent", lost.Form())
			filed.Must()

			w.Memory[lostVoteKey] = lostVote{Case: lost.Case, counted: lost.poll().Result.At}
			tryLostScheme(w)
		})
	}
}
