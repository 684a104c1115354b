package polls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestPapers_NameTheBodyThatProposes(t *testing.T) {
	voteStory(t, func(p *consentPoll) {
		reachScheme(p)
		p.W.LoseEngine()
		sim.SendAnswer(p.Case, "scheme", procedure.Submit, sim.Reply{Attach: true}).Must()
		committee := p.W.ReadPage(p.Number).Case.UnitName + "居民委员会"
		sim.RequireWords(t, sim.NoticeTexts(p.Case, "vote")[0], "提议人："+committee)
		sim.RequireWords(t, sim.ApprovalText(p.Case, p.organiser()), "提议人"+committee)

		sim.CorrectAndConfirm(p.Case, sim.Object{"proposer": "street"})
		sim.RequireWords(t, sim.NoticeTexts(p.Case, procedure.NoticeOfCorrection)[0], committee, "街道办事处")
		require.Regexp(t, `提议人\p{Han}{2,4}街道办事处`, sim.ApprovalText(p.Case, p.organiser()))
	})
}
