package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestParty_AReturnedRequestIsAmendedAndItsPapersHaveTheFullName(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.request(PartyCandidates...)

		sim.SendAnswer(p.Case, "reply", "amend", sim.Reply{Opinion: "请写明党组织全称。"}).Must()
		amended := sim.WholeForm(p.Case, sim.Object{"organisation": "中共槐荫社区总支部委员会"})
		sim.SendAnswer(p.Case, "request", procedure.Submit, sim.Reply{Form: amended}).Must()
		sim.SendAnswer(p.Case, "reply", procedure.Agree, sim.Reply{Form: sim.Object{}}).Must()

		require.True(t, p.At("approve"), "the candidates of the first request stay")
		sim.ReadPaper(t, p.Secretary, p.Case, "party.request", "中共槐荫社区第四届总支部委员会选举", "第四届委员会",
			"中共槐荫社区总支部委员会（盖章）")
	})
}

func TestParty_AMeetingWithoutAQuorumNeedsNoVotesAndNoFile(t *testing.T) {
	sim.Story(t, func(w *sim.World) {
		p := DeployParty(w)
		p.Display(PartyCandidates...)
		sim.StepTo(p.Case, "meeting")
		record := func(present int) *sim.Response {
			attendance := sim.Object{"held": w.Today(), "due": 50, "present": present}
			return sim.SendAnswer(p.Case, "meeting", "no_quorum", sim.Reply{Form: attendance})
		}

		require.True(t, record(40).Says("party.quorum"), "four fifths have come")
		record(39).Must()

		p.count(45, 40, 38, 10)
		require.True(t, p.At("approval"))
	})
}
