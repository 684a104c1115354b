package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// A complaint's hold reaches the lots through their project and ends by a timer. Neither leaves an event in its sender.
func TestASuspensionOfLotsSurvivesTheLossOfTheEngine(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(sim.Object{"lots": twoLots()})
		_, lots := s.lots()
		heldAfterALoss := func(want bool) {
			t.Helper()
			s.W.LoseEngine()
			s.W.Advance(s.W.Now())
			for _, lot := range lots {
				require.Equal(t, want, lot.Waiting("remedy") != nil, lot.Number)
			}
		}

		challenge := s.challengeOnPaper("documents")
		s.Answer(challenge, "answer", "object", nil).Must()
		complaint := sim.MustFile(
			s.W.Actor(sim.DistrictCode+"-CZJ", procedure.PurchaseOffice),
			"purchase-complaint",
			sim.Object{
				"purchase":  s.C.Number,
				"challenge": challenge.Number,
				"by":        "示例-乙",
				"received":  s.W.Today().String(),
				"points":    "对答复不满意。",
			},
		)

		heldAfterALoss(false)
		s.Answer(complaint, "admission", "suspend", nil).Must()
		heldAfterALoss(true)
		s.W.Advance(s.W.Now().AddDate(0, 0, 40))
		heldAfterALoss(false)
		s.awardTo(lots[1], 250_000_00)
	})
}
