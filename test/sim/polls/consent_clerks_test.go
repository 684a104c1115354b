package polls

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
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
		require.NotContains(t, sim.RecordOf(p.Case), "经办人，应当回避")
		w.LoseEngine()
		p.changeClerk()
		p.changeClerk()
		require.Positive(t, w.Coverage[clerkEnded])
		sim.StepTo(p.Case, "witness")
	})
}

func TestAClerkAnswersTheClericalTasksInHerOwnName(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justMet}
		p := fileVote(w, aim, sim.Object{"counting": "household"})
		withoutDetours(p.Case, "roll")
		sim.StepTo(p.Case, "roll")
		clerk := w.Appoint(p.Case.Case.Unit, procedure.GridWorker)
		p.organiser().Post(p.clerksPath(), sim.Object{"users": []string{clerk.User}}).Must()

		requests := func() string {
			require.NoError(t, w.Program.Remind(t.Context()))
			return strings.Join(sim.MessagesOf(clerk, notify.Opened), "\n")
		}
		require.Contains(t, requests(), "核定清册")
		p.importRoll()

		for _, step := range []struct {
			stage  string
			answer procedure.Answer
		}{{"roll", procedure.Publish}, {"roll-objections", procedure.Submit}} {
			task := sim.OpenTask(sim.StepTo(p.Case, step.stage), step.stage)
			require.Equal(t, 1, strings.Count(requests(), task.Title))
			sim.SendAnswer(p.Case, step.stage, step.answer, sim.Reply{By: clerk}).Must()
			require.Equal(t, clerk.User, p.TaskByID(task.ID).ActorUser)
			require.Contains(t, p.TaskByID(task.ID).ActorName, "（经办人）")
			w.LoseEngine()
		}

		var duties []awaited.DutyView
		clerk.Get("/duties").Must().Into(&duties)
		letters := slicex.First(duties, func(d awaited.DutyView) bool { return d.Title == "打印表决通知信" })
		require.NotEmpty(t, letters.Day)
		require.Empty(t, letters.Card, "the letters have only just become printable")
		require.Contains(t, requests(), letters.Title)
	})
}

func TestAClerkTakesAVoteToTheWitness(t *testing.T) {
	t.Parallel()
	sim.PlayScript(t, sim.ScriptSeed, consentModel(), func(w *sim.World) {
		aim := voteAim{rule: "seed75.of_all", threshold: consentHeads, side: justMet}
		p := fileVote(w, aim, sim.Object{"counting": "household", "vote_only": true})
		withoutDetours(p.Case, "roll", "scheme", "count")
		sim.StepTo(p.Case, "roll")
		p.changeClerk()

		sim.StepTo(p.Case, "witness")

		for _, stage := range []string{"roll", "scheme", "count"} {
			require.Equal(t, stage != "scheme", sim.LastTaskOf(p.Case, stage).ActorUser == p.clerk.User, stage)
		}
	})
}
