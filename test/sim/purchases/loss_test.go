package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// A complaint's hold reaches the lots through their project and ends by a timer. Neither leaves an event in its sender.
func TestASuspensionOfLotsSurvivesTheLossOfTheEngine(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(sim.Object{"lots": twoLots()})
		_, lots := s.lots()
		heldAfterALoss := func(want bool) {
			t.Helper()
			s.w.LoseEngine()
			s.w.Advance(s.w.Now())
			for _, lot := range lots {
				require.Equal(t, want, lot.Waiting("remedy") != nil, lot.Number)
			}
		}

		challenge := s.challengeOnPaper("documents")
		s.answer(challenge, "answer", "object", nil).Must()
		complaint := sim.MustFile(
			s.w.Actor(sim.DistrictCode+"-CZJ", procedure.PurchaseOffice),
			"purchase-complaint",
			sim.Object{
				"purchase":  s.c.Number,
				"challenge": challenge.Number,
				"by":        "示例-乙",
				"received":  s.w.Today().String(),
				"points":    "对答复不满意。",
			},
		)

		heldAfterALoss(false)
		s.answer(complaint, "admission", "suspend", nil).Must()
		heldAfterALoss(true)
		s.w.Advance(s.w.Now().AddDate(0, 0, 40))
		heldAfterALoss(false)
		s.awardTo(lots[1], 250_000_00)
	})
}
