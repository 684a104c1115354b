package purchases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestReversalCorrectsTheCase(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		script.open(nil)
		script.Answer(script.C, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
		script.award(script.C)
		script.Task(script.C, "signed")
		last := script.W.Today().AddDays(2)
		script.Answer(script.C, "signed", "submit", sim.Object{
			"from":        script.W.Today().String(),
			"until":       last.String(),
			"contract_no": "HT-1",
			"pay_within":  10,
			"parts":       []sim.Object{{"day": last.String(), "price": 239_000_000}},
		}).Must()
		script.reviewContract(script.C) // its term is shorter than the approved one
		entries := script.entriesOf(script.C)
		openData := func() string {
			return string(script.W.Stranger("reader").Get("/public/ocds/" + script.C.Number).Must().Body)
		}
		require.Contains(t, openData(), `"tag":["award"]`)
		require.NotContains(t, openData(), "HT-1", "the contract has no notice yet")
		require.NotContains(t, openData(), "2480000", "a losing offer")
		script.Answer(script.C, "contract_notice", "publish", nil).Must()
		require.Contains(t, openData(), "HT-1")

		write := func(kind string, entry sim.Object) *sim.Response {
			defer script.W.Observe()
			return script.Clerk().Post(entries, sim.Object{kind: entry})
		}
		undo := func(seq int) *sim.Response { return write("undo", sim.Object{"seq": seq, "why": "登记有误"}) }
		accept := func(verdict sim.Object) {
			write("acceptance", sim.Object{
				"milestone": 1,
				"day":       script.W.Today().String(),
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
				"day":       script.W.Today().String(),
				"voucher":   voucher,
			}).Must()
		}
		script.W.Advance(last.End().Add(9 * time.Hour))
		script.Task(script.C, "accepted")
		accept(sim.Object{"item": 1, "verdict": "passed"})
		require.NotEmpty(t, script.C.Form()["pay_by"])
		require.Equal(t, script.C.Form()["pay_by"], script.Task(script.C, "payment").Day)

		undo(3).Must()
		script.Refused(script.Answer(script.C, "payment", "paid", nil), "purchase.correction_due")
		script.Answer(script.C, "correction", "publish", sim.Object{}).Must()
		require.Contains(t, script.page(0), "原来的验收结果撤销")
		script.Refused(script.Answer(script.C, "payment", "paid", nil), "purchase.unjudged")
		accept(sim.Object{"item": 1, "verdict": "reduced", "fen": 200_000_000, "why": "少做一个月"})
		script.Answer(script.C, "correction", "publish", sim.Object{}).Must()
		require.Contains(t, script.page(0), "减为 2,000,000.00 元")
		notices := script.placements().Notices
		corrected := notices[len(notices)-1]
		sim.RequireWords(t, corrected.Copy, "首次公告日期："+script.W.Today().Long(), "曾更正为：",
			"原内容："+script.ContractOf(script.C).Stages[0].Items[0].Name+"：合格", "18 人满意。服务对象的意见：满意。")
		require.Contains(t, corrected.Label, "验收结果更正公告（第 2 份，")
		require.Regexp(t, "服务地点：.*"+script.W.CommunitiesOf(script.Street)[0].Name, notices[len(notices)-3].Copy)
		pay("P-1")

		script.Refused(undo(5), "contract.above")
		undo(6).Must()
		script.Refused(script.Answer(script.C, "archive", "submit", nil), "purchase.correction_due")
		script.Answer(script.C, "correction", "publish", sim.Object{}).Must()
		require.Len(t, script.C.Form()["corrected"], 2, "a payment needs no notice")
		script.Refused(script.Answer(script.C, "archive", "submit", nil), "purchase.unsettled")
		pay("P-2")
		script.Answer(script.C, "correction", "publish", sim.Object{}).Must()
		script.Answer(script.C, "archive", "submit", nil).Must()
		script.Refused(undo(8), "contract.closed")
	})
}
