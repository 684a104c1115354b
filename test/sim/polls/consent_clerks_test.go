package polls

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestAClericalTaskGoesBackWhenTheClerksRightsEnd(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justMet}
		p := fileVote(w, aim, sim.Object{"counting": "household"})
		withoutDetours(p.Case, "roll")
		task := sim.OpenTask(sim.StepTo(p.Case, "roll"), "roll")
		clerk := w.Appoint(p.Case.Case.Unit, procedure.GridWorker)

		for _, endRights := range []func(){
			func() { p.organiser().Post(p.clerksPath(), sim.Object{"users": []string{}}).Must() },
			func() { w.Dismiss(clerk) },
		} {
			sim.Act(p.organiser(), task.ID, sim.Object{
				"action":     procedure.ActTransfer,
				"target":     sim.Object{"unit": clerk.Unit, "user": clerk.User},
				"name_clerk": true,
			}).Must()
			w.Housekeep()
			w.Observe()
			require.True(t, p.hasClerk(clerk))
			require.Equal(t, clerk.User, p.TaskByID(task.ID).Holder.User)
			require.Contains(t, strings.Join(sim.MessagesOf(clerk, notify.VoteNews), "\n"), "指定您为本件经办人")

			endRights()
			w.Observe()
			require.False(t, p.hasClerk(clerk))
			require.Equal(t, task.Holder, p.TaskByID(task.ID).Holder)
		}

		require.Contains(t, sim.RecordOf(p.Case), "已不再担任本件经办人")
		w.LoseEngine()
		p.changeClerk()
		p.changeClerk()
		require.Positive(t, w.Coverage[clerkEnded])
		sim.StepTo(p.Case, "witness")
	})
}
