package purchases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestReversalCorrectsTheCase(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.open(sim.Object{"weight": 15, "deduction": 10})
		s.answer(s.c, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
		s.award(s.c)
		s.task(s.c, "signed")
		last := s.w.Today().AddDays(2)
		s.answer(s.c, "signed", "submit", sim.Object{
			"from":  s.w.Today().String(),
			"until": last.String(),
			"parts": []sim.Object{{"day": last.String(), "price": 239_000_000}},
		}).Must()
		entries := entriesOf(s.registerContract(sim.Object{"number": "HT-1", "pay_within": 10}))
		openData := func() string {
			return string(s.w.Stranger("reader").Get("/public/ocds/" + s.c.Number).Must().Body)
		}
		require.Contains(t, openData(), `"tag":["award"]`)
		require.NotContains(t, openData(), "HT-1", "the contract has no notice yet")
		require.NotContains(t, openData(), "2480000", "a losing offer")
		s.answer(s.c, "contract_notice", "publish", nil).Must()
		require.Contains(t, openData(), "HT-1")
		s.answer(s.c, "contract_filing", "submit", nil).Must()

		write := func(kind string, entry sim.Object) *sim.Response {
			defer s.w.Observe()
			return s.clerk().Post(entries, sim.Object{kind: entry})
		}
		undo := func(seq int) *sim.Response { return write("undo", sim.Object{"seq": seq, "why": "登记有误"}) }
		accept := func(verdict sim.Object) {
			write("acceptance", sim.Object{
				"milestone": 1,
				"day":       s.w.Today().String(),
				"items":     []sim.Object{verdict},
				"asked":     20,
				"satisfied": 18,
				"opinion":   "满意",
				"group":     []string{"示例-甲"},
			}).Must()
		}
		pay := func(voucher string) {
			write("payment", sim.Object{
				"milestone": 1,
				"fen":       200_000_000,
				"day":       s.w.Today().String(),
				"voucher":   voucher,
			}).Must()
		}
		s.w.Advance(last.End().Add(9 * time.Hour))
		s.task(s.c, "accepted")
		accept(sim.Object{"item": 1, "verdict": "passed"})
		s.answer(s.c, "accepted", "submit", sim.Object{"checked": []sim.Object{{"item": "养老服务", "passed": true}}}).
			Must()
		require.NotEmpty(t, s.c.Form()["pay_by"])
		require.Equal(t, s.c.Form()["pay_by"], s.task(s.c, "payment").Day)

		undo(2).Must()
		s.refused(s.answer(s.c, "payment", "paid", nil), "purchase.correction_due")
		s.answer(s.c, "correction", "publish", sim.Object{}).Must()
		require.Contains(t, s.page(0), "原来的验收结果撤销")
		s.refused(s.answer(s.c, "payment", "paid", nil), "purchase.unjudged")
		accept(sim.Object{"item": 1, "verdict": "reduced", "fen": 200_000_000, "why": "少做一个月"})
		s.answer(s.c, "correction", "publish", sim.Object{}).Must()
		require.Contains(t, s.page(0), "减为 2,000,000.00 元")
		notices := s.placements().Notices
		corrected := notices[len(notices)-1]
		sim.RequireWords(t, corrected.Copy, "首次公告日期："+s.w.Today().Long(), "原内容：养老服务：合格；服务对象的意见：满意。", "曾更正为：",
			"18 人满意。服务对象的意见：满意。")
		require.Contains(t, corrected.Label, "验收结果更正公告（第 2 份，")
		require.Regexp(t, "服务地点：.*"+s.w.CommunitiesOf(s.street)[0].Name, notices[len(notices)-3].Copy)
		pay("P-1")
		s.answer(s.c, "payment", "paid", nil).Must()
		s.answer(s.c, "performance", "submit", nil).Must()

		s.refused(undo(4), "contract.above")
		undo(5).Must()
		s.refused(s.answer(s.c, "archive", "submit", nil), "purchase.correction_due")
		s.answer(s.c, "correction", "publish", sim.Object{}).Must()
		require.Len(t, s.c.Form()["corrected"], 2, "a payment needs no notice")
		s.refused(s.answer(s.c, "archive", "submit", nil), "purchase.unsettled")
		pay("P-2")
		s.answer(s.c, "correction", "publish", sim.Object{}).Must()
		s.answer(s.c, "archive", "submit", nil).Must()
		s.refused(undo(7), "contract.closed")
	})
}
