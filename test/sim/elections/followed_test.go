package elections

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/server/elections"
	"gongzhi/test/sim"
)

func (e *ScriptedElection) readRollView() (v elections.ElectorateView) {
	e.Organiser.Get("/elections/" + e.Number + "/roll").Into(&v)
	return v
}

// upholds records an objection to the roll, and upholds it.
func (e *ScriptedElection) upholds(objection sim.Object) {
	var o struct{ ID string }
	path := "/elections/" + e.Number + "/roll/objections"
	e.W.Advance(e.W.Now().Add(time.Hour))
	e.Organiser.Post(path, objection).Must().Into(&o)
	e.Organiser.Post(path+"/"+o.ID+"/answer", sim.Object{"answer": "属实。", "upheld": true}).Must()
	e.W.Observe()
}

func TestRoll_ASettledOneIsCorrectedAndAnUpheldObjectionRestores(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilGroupedFinal()
		before := e.readRollView()
		require.True(t, before.Settled && before.May.Restore)
		e.StrikeFirst()
		e.W.Observe()
		require.Contains(t, e.LastNotice("更正公告"), "除名 1 人")
		e.upholds(sim.Object{"who": "他的儿子", "voter": "1", "text": "他没有迁出"})
		require.Equal(t, before.Voters, e.readRollView().Voters)
		require.Contains(t, e.LastNotice("更正公告"), "恢复 1 人")
	})
}

func TestRoll_AnObjectionToAReusedNumberRestoresNobody(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilNominationOnRoll("李明", "王芳")
		e.W.Advance(e.W.Now().Add(time.Hour))
		e.uploadRoll(map[string]string{"accept": "true", "why": "重新核对"},
			append([]string{"张强", "王芳"}, ScriptedNames...)...)
		e.upholds(sim.Object{"who": "王芳", "voter": "1", "text": "张强已经迁出"})
		require.Len(t, e.readRollView().Struck, 1)
		e.upholds(sim.Object{"who": "李明", "voter": "1", "text": "我没有迁出"})
		require.Empty(t, e.readRollView().Struck)
	})
}

func TestRoll_NobodyIsStruckOffOnThePollingDay(t *testing.T) {
	ScriptElection(t, func(e *ScriptedElection) {
		e.UntilArrangedOnRoll("李明")
		e.To("2026-11-22")

		late := e.Organiser.Post("/elections/"+e.Number+"/roll/corrections",
			sim.Object{"strike": []string{"00001"}, "why": "去世"})

		e.Refused(late, "electorate.settled", "投票日前")
	})
}
