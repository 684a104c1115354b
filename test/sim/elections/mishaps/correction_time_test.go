package mishaps

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func TestAMistypedEarlierDayIsCorrectedUnderTheSameRule(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := elections.FileScriptedParty(w)
		p.AskVetters(1)
		task, first := sim.OpenTask(p.Case, "recommend"), w.Today()
		by := w.Actor(task.Holder.Unit, task.Holder.Role)
		w.Advance(task.Due.AddDate(0, 0, 3))
		wrong := w.Today().AddDays(-1)
		sim.SendAnswer(p.Case, "recommend", procedure.Submit, sim.Reply{
			By:       by,
			Form:     sim.Object{"people": elections.PartyCandidates},
			Happened: wrong.String(),
		}).Must()
		require.True(t, sim.FindAnswered(t, p.Case, "recommend").Late)
		nextDue := *sim.OpenTask(p.Case, "vetting").Due

		path := "/cases/" + p.Number + "/corrections"
		send := func(day string) *sim.Response {
			defer w.Observe()
			return by.Post(path, sim.Object{
				"opinions": []sim.Object{{"task": task.ID, "text": "", "day": day}},
				"reason":   "日期写错了。",
			})
		}
		require.True(t, send(first.AddMonths(-13).String()).Says("happened.day"), "a step on paper has a year")
		require.True(t, send(w.Today().AddDays(1).String()).Says("happened.day"))
		send(first.String()).Must()
		require.False(t, p.At(procedure.ConfirmationStage), "nobody had to confirm the first day either")
		w.LoseEngine()

		answered := sim.FindAnswered(t, p.Case, "recommend")
		require.True(t, answered.HappenedOn == first && !answered.Late)
		require.False(t, sim.OpenTask(p.Case, "vetting").Due.After(nextDue))
		var view corrections.CorrectionsView
		by.Get(path).Into(&view)
		require.Contains(t, view.Made[0].Changes[0].Title, "办理日期")
	})
}

func TestCandidatesAndVotersLeaveOnlyByTheOrdinaryGrounds(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.UntilArranged("一站")
		allButLast := elections.ScriptedNames[:len(elections.ScriptedNames)-1]
		e.IsFinal(e.Organiser, sim.Object{"people": elections.ScriptedPeople(allButLast...)}, "登记退出")
		e.IsFinal(e.Organiser, sim.Object{"people": renamed(elections.ScriptedNames[3], "路人丙丁")}, "补充提名")
		e.IsFinal(e.Organiser, sim.Object{"voters": 400}, "更正选民名单")
		e.Corrects(e.Organiser, sim.Object{"voters": 1100})
	})
}
