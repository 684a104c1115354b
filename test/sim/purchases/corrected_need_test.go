package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestCorrectionOfTheNeedReachesTheContract(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		const need, correction = "为老人送餐，每周两次。", "“每周两次”更正为“每周五次”"
		s.announce(sim.Object{"need": need, "deposit": 0})
		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "一式两份", "change": "一式三份"}).Must()
		require.Equal(t, need, s.C.Form()["need"])
		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "每周两次", "change": "每周五次"}).Must()
		s.awardTo(s.C, 900_000_00)
		s.signYear(s.C, 900_000_00, "HT-1")
		s.paper(s.C, "contract", "", correction)
		sim.RequireWords(t, s.openData(s.C).last(s.C.Number).Tender.String(), correction)
	})
}

func TestCorrectionOfTheNeedReachesItsLot(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(sim.Object{"need": "为老人送餐，每周两次。", "lots": twoLots()})
		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "每周两次", "change": "每周五次"}).Must()
		_, lots := s.lots()
		require.Contains(t, lots[0].Form()["need"], "更正为“每周五次”")

		s.Answer(s.C, "change", "publish", sim.Object{"change_was": "每日送餐", "change": "每日两餐"}).Must()
		require.Equal(t, "每日两餐", lots[0].Form()["change"])
		require.Contains(t, lots[1].Form()["change"], "本包需求不变")
		require.NotContains(t, lots[1].Form(), "change_was")
	})
}
