package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestAStraightReturnSkipsTheFundingUnlessTheNeedChanges(t *testing.T) {
	for next, fields := range map[string]sim.Object{"counsel": {}, "funding": {"qualifications": "有两年的服务经验"}} {
		t.Run(next, func(t *testing.T) {
			playTender(t, func(s *scriptedTender) {
				s.c = sim.MustFile(s.clerk(), "purchase", s.talksForm(sim.Object{"version": 3}))
				s.answer(s.c, "need", "submit", s.needFields(nil)).Must()
				s.answer(s.c, "funding", "accept", nil).Must()

				sim.Act(s.w.Actor(s.street, procedure.StreetCounsel), sim.OpenTask(s.c, "counsel").ID, sim.Object{
					"action":    procedure.ActAnswer,
					"answer":    procedure.Return,
					"return_to": "need",
					"mode":      procedure.Straight,
					"opinion":   "请再核对合同文本。",
				}).Must()
				s.answer(s.c, "need", "submit", fields).Must()

				require.Equal(t, []string{next}, sim.OpenStageNames(s.c))
			})
		})
	}
}
