package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestElection_DoubtsStayOnRecord(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilPaperFinal()
		e.Submit("final", sim.Object{"hours": "全天", "stations": []sim.Object{{"name": "一站", "place": "会场"}}})
		sim.RequireDoubt(t, e.Case, e.Witness, "election.hours", "识别投票起止时间")
		e.To("2026-11-22")
		sheet := BalancedSheet("一站", 900, 800)
		sheet["explanation"] = SheetExplanation
		e.AgreeOn(sheet)
		require.Len(t, e.Board().Ballots[0].Result.Doubts, 1)
		require.True(t, sim.SendAnswer(e.Case, "witness", "agree", sim.Reply{By: e.Witness}).Says("opinion.required"))
		sim.SendAnswer(e.Case, "witness", "agree", sim.Reply{By: e.Witness, Opinion: "已核对领票登记。"}).Must()
		require.Contains(t, e.LastNotice("结果"), "100 张未收回")
	})
}
