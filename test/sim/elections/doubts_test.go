package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/sampleform"
	"gongzhi/procedure"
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

func TestRecusal_ASecretaryWhoIsTheDirectorAdvisesOnHisOwnVote(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		community := w.Communities[0].Code
		director := sim.AppointOnly(w, community, procedure.CommunityDirector)
		sim.DismissAll(w, community, procedure.PartySecretary)
		sim.SecondPost(w, director, community, procedure.PartySecretary, w.Today().String())
		task := sim.MustFile(director, "consent", sampleform.HouseholdsVote("楼道加装扶手", "方便老人上下楼")).OpenTasks()[0]
		require.Equal(t, procedure.PartySecretary, task.Holder.Role)
		sim.Say(director, task.ID, procedure.Agree).Must()
	})
}
