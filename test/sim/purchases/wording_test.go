package purchases

import (
	"testing"
	"time"

	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestNoResultDependsOnTheWordingOfANotice(t *testing.T) {
	t.Parallel()
	m := sim.Model{Name: "script", Kinds: []procedure.Kind{"purchase", "purchase-challenge"}}
	for name, script := range map[string]func(*scriptedTender){
		"a replaced result, with deposits": replaceAResult,
		"lots":                             awardALot,
		"a corrected acceptance":           correctAnAcceptance,
	} {
		t.Run(name, func(t *testing.T) {
			sim.PlayReworded(t, m, func(t *testing.T, w *sim.World) {
				script(&scriptedTender{T: t, w: w, street: w.Streets[0].Code})
			})
		})
	}
	t.Run("grants", func(t *testing.T) { sim.PlayReworded(t, grantModel(), nil) })
}

// replaceAResult has a challenge give the contract to the second supplier.
func replaceAResult(s *scriptedTender) {
	s.announce(nil)
	s.awardTo(s.c, 900_000_00)
	s.answer(s.c, "bond_losers", "submit", nil).Must()
	s.answer(s.challengeOnPaper("outcome"), "answer", "next", nil).Must()
	s.award(s.c)
	task := func(stage string) string { return string(s.clerk().Get("/tasks/" + s.task(s.c, stage).ID).Must().Body) }
	sim.RequireWords(s.T, task("bond_losers"), "原成交供应商示例-甲以外")
	s.answer(s.c, "bond_losers", "submit", nil).Must()
	signAndPublish(s, 900_100_00)
	sim.RequireWords(s.T, task("bond_winner"), "不要重复退还")
	s.answer(s.c, "bond_winner", "submit", nil).Must()
}

// awardALot awards one of two lots, and publishes its contract.
func awardALot(s *scriptedTender) {
	s.announce(sim.Object{"lots": twoLots()})
	_, lots := s.lots()
	s.c = lots[0]
	s.awardTo(s.c, 650_000_00)
	s.answer(s.c, "bond_losers", "submit", nil).Must()
	signAndPublish(s, 650_000_00)
}

func signAndPublish(s *scriptedTender, fen int64) {
	s.task(s.c, "signed")
	parts := []sim.Object{{"day": s.c.Form()["until"], "price": fen}}
	s.answer(s.c, "signed", "submit", sim.Object{"signed_on": s.w.Today().String(), "parts": parts}).Must()
	s.answer(s.c, "contract_notice", "publish", nil).Must()
}

// correctAnAcceptance publishes an acceptance, and corrects it twice.
func correctAnAcceptance(s *scriptedTender) {
	s.open(sim.Object{"weight": 15, "deduction": 10})
	s.answer(s.c, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
	s.award(s.c)
	s.task(s.c, "signed")
	last := s.w.Today().AddDays(2)
	parts := []sim.Object{{"day": last.String(), "price": 239_000_000}}
	s.answer(s.c, "signed", "submit", sim.Object{"from": s.w.Today().String(), "until": last.String(), "parts": parts}).
		Must()
	entries := entriesOf(s.registerContract(sim.Object{"number": "HT-1", "pay_within": 10}))
	s.answer(s.c, "contract_notice", "publish", nil).Must()
	s.answer(s.c, "contract_filing", "submit", nil).Must()

	accept := func(verdict sim.Object) {
		s.clerk().Post(entries, sim.Object{
			"acceptance": sim.Object{
				"milestone": 1,
				"day":       s.w.Today().String(),
				"items":     []sim.Object{verdict},
				"asked":     20,
				"satisfied": 18,
				"opinion":   "满意",
				"group":     []string{"示例-甲"},
			},
		}).Must()
	}

	s.w.Advance(last.End().Add(9 * time.Hour))
	s.task(s.c, "accepted")
	accept(sim.Object{"item": 1, "verdict": "passed"})
	s.answer(s.c, "accepted", "submit", sim.Object{"checked": []sim.Object{{"item": "养老服务", "passed": true}}}).Must()
	s.clerk().Post(entries, sim.Object{"undo": sim.Object{"seq": 2, "why": "登记有误"}}).Must()
	s.answer(s.c, "correction", "publish", sim.Object{}).Must()
	accept(sim.Object{"item": 1, "verdict": "reduced", "fen": 200_000_000, "why": "少做一个月"})
	s.answer(s.c, "correction", "publish", sim.Object{}).Must()
}
