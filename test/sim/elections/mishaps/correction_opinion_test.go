package mishaps

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/corrections"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/elections"
)

func TestAPublishedOpinionIsCorrectedByItsPostAlone(t *testing.T) {
	elections.ScriptElection(t, func(e *elections.ScriptedElection) {
		e.FileElection()
		e.Refused(sim.CorrectOpinion(e.Case, e.Street, "audit", "结余 53 万元。"), "correction.not_entered", "已办理")
		sim.SendAnswer(e.Case, "audit", procedure.Publish, sim.Reply{Opinion: "结余 35 万元。"}).Must()
		e.Refused(sim.CorrectOpinion(e.Case, e.Director, "audit", "结余 53 万元。"), "correction.not_yours", "离任审计的意见")
		e.Refused(sim.CorrectOpinion(e.Case, e.Street, "audit", " "), "opinion.required", "不得为空")
		e.Refused(sim.CorrectOpinion(e.Case, e.Street, "audit", "结余 35 万元。"), "correction.unchanged", "尚未更改")
		require.False(t, sim.CorrectOpinion(e.Case, e.Street, "audit", strings.Repeat("长", 20_001)).OK())

		sim.CorrectOpinion(e.Case, e.Street, "audit", "结余 53 万元。").Must()
		var view corrections.CorrectionsView
		e.Street.Get("/cases/" + e.Number + "/corrections").Into(&view)
		change := procedure.ChangedValue{
			Field: sim.LastTaskOf(e.Case, "audit").ID,
			Title: "离任审计的意见",
			Was:   "结余 35 万元。",
			Now:   "结余 53 万元。",
		}
		require.Equal(t, []procedure.ChangedValue{change}, view.Pending.Changes)
		require.Equal(t, change.Was, view.Opinions[0].Text)

		sim.ConfirmCorrection(e.Case)
		sim.RequireWords(t, lastCorrectionNotice(e), "原为：结余 35 万元", "现为：结余 53 万元")
		require.Equal(t, change.Now, sim.LastTaskOf(e.Case, "audit").Opinion)
		e.W.LoseEngine()

		sim.CorrectOpinion(e.Case, e.Street, "audit", "结余 5.3 万元。").Must()
		sim.ConfirmCorrection(e.Case)
		sim.RequireWords(t, lastCorrectionNotice(e), "原为：结余 53 万元", "现为：结余 5.3 万元")
		e.Street.Get("/cases/" + e.Number + "/corrections").Into(&view)
		require.Equal(t, []procedure.ChangedValue{change}, view.Made[0].Changes)
		require.Equal(t, change.Now, view.Made[1].Changes[0].Was)
		require.Equal(t, []string{"committee"}, e.OpenStages())
	})
}
