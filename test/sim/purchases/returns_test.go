package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestAStraightReturnSkipsTheFundingUnlessTheNeedChanges(t *testing.T) {
	for next, fields := range map[string]sim.Object{"counsel": {}, "funding": {"qualifications": "有两年的服务经验"}} {
		t.Run(next, func(t *testing.T) {
			PlayTender(t, func(s *ScriptedTender) {
				s.C = sim.MustFile(s.Clerk(), "purchase", s.talksForm(nil))
				s.Answer(s.C, "need", "submit", s.needFields(nil)).Must()
				s.Answer(s.C, "funding", "accept", nil).Must()

				sim.Act(s.W.Actor(s.Street, procedure.StreetCounsel), sim.OpenTask(s.C, "counsel").ID, sim.Object{
					"action":    procedure.ActAnswer,
					"answer":    procedure.Return,
					"return_to": "need",
					"mode":      procedure.Straight,
					"opinion":   "请再核对合同文本。",
				}).Must()
				s.Answer(s.C, "need", "submit", fields).Must()

				require.Equal(t, []string{next}, sim.OpenStageNames(s.C))
			})
		})
	}
}
