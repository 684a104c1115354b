package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAVoteWithoutAQuorumIsNamedSoAndTheNextTakesItsRoll(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "cc278.special", threshold: quorumArea, side: justShort}
		first := fileVote(w, aim, sim.Object{"vote_only": true, "platform": "", "extension": 0})
		withoutDetours(first.Case, "roll")
		w.PlayOut()

		ended := first.Case.Case
		require.Equal(t, procedure.Rejected, ended.State)
		require.Equal(t, []string{"未通过", "不成立"}, []string{ended.StateName, ended.EndName})
		require.Regexp(t, "^参与表决的.*不足规定的比例，表决不成立$", ended.Result)

		form := first.Form()
		form["title"] = "再次表决"
		c, r := w.File(first.organiser(), "consent", form)
		r.Must()
		next := w.Memory[votePollKey+c.Number].(*consentPoll)
		c.Driver = sim.Driver{
			Answer: func(turn *sim.Turn) { // nobody votes
				if turn.Task.Stage == "roll" {
					require.True(t, next.takeEarlierRoll())
				}
			},
		}
		w.PlayOut()
		require.True(t, next.poll().Frozen)
		require.Equal(t, first.poll().All, next.poll().All)
		require.Zero(t, next.poll().Result.Totals.Yes.Heads, "no ballot is carried over")
	})
}
