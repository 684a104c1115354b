package purchases

import (
	"testing"
	"time"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestNoResultDependsOnTheWordingOfANotice(t *testing.T) {
	t.Parallel()
	m := sim.Model{Name: "script", Kinds: []procedure.Kind{"purchase", "purchase-challenge"}}
	for name, script := range map[string]func(*ScriptedTender){
		"a replaced result, with deposits": replaceAResult,
		"lots":                             awardALot,
		"a corrected acceptance":           correctAnAcceptance,
	} {
		t.Run(name, func(t *testing.T) {
			sim.PlayReworded(t, m, func(t *testing.T, w *sim.World) {
				script(&ScriptedTender{T: t, W: w, Street: w.Streets[0].Code})
			})
		})
	}
	t.Run("grants", func(t *testing.T) { sim.PlayReworded(t, grantModel(), nil) })
}

// replaceAResult has a challenge give the contract to the second supplier.
func replaceAResult(s *ScriptedTender) {
	s.announce(nil)
	s.awardTo(s.C, 900_000_00)
	s.Answer(s.C, "bond_losers", "submit", nil).Must()
	s.Answer(s.challengeOnPaper("outcome"), "answer", "next", nil).Must()
	s.award(s.C)
	task := func(stage string) string { return string(s.Clerk().Get("/tasks/" + s.Task(s.C, stage).ID).Must().Body) }
	sim.RequireWords(s.T, task("bond_losers"), "原成交供应商示例-甲以外")
	s.Answer(s.C, "bond_losers", "submit", nil).Must()
	signAndPublish(s, 900_100_00)
	sim.RequireWords(s.T, task("bond_winner"), "请直接确认，勿重复退还")
	s.Answer(s.C, "bond_winner", "submit", nil).Must()
}

// awardALot awards one of two lots, and publishes its contract.
func awardALot(s *ScriptedTender) {
	s.announce(sim.Object{"lots": twoLots()})
	_, lots := s.lots()
	s.C = lots[0]
	s.awardTo(s.C, 650_000_00)
	s.Answer(s.C, "bond_losers", "submit", nil).Must()
	signAndPublish(s, 650_000_00)
}

func signAndPublish(s *ScriptedTender, fen int64) {
	s.Task(s.C, "signed")
	parts := []sim.Object{{"day": s.C.Form()["until"], "price": fen}}
	s.Answer(s.C, "signed", "submit", sim.Object{"signed_on": s.W.Today().String(), "parts": parts}).Must()
	s.Answer(s.C, "contract_notice", "publish", nil).Must()
}

// correctAnAcceptance publishes an acceptance, and corrects it twice.
func correctAnAcceptance(s *ScriptedTender) {
	s.open(nil)
	s.Answer(s.C, "report", "submit", scriptedReport(func(sim.Object, []sim.Object) {})).Must()
	s.award(s.C)
	s.Task(s.C, "signed")
	last := s.W.Today().AddDays(2)
	parts := []sim.Object{{"day": last.String(), "price": 239_000_000}}
	s.Answer(s.C, "signed", "submit", sim.Object{"from": s.W.Today().String(), "until": last.String(), "parts": parts}).
		Must()
	entries := s.entriesOf(s.C)
	s.Answer(s.C, "contract_notice", "publish", nil).Must()

	accept := func(verdict sim.Object) {
		s.Clerk().Post(entries, sim.Object{
			"acceptance": sim.Object{
				"milestone": 1,
				"day":       s.W.Today().String(),
				"items":     []sim.Object{verdict},
				"asked":     20,
				"satisfied": 18,
				"opinion":   "满意",
				"group":     []string{"示例-甲"},
			},
		}).Must()
	}

	s.W.Advance(last.End().Add(9 * time.Hour))
	s.Task(s.C, "accepted")
	accept(sim.Object{"item": 1, "verdict": "passed"})
	s.Clerk().Post(entries, sim.Object{"undo": sim.Object{"seq": 2, "why": "登记有误"}}).Must()
	s.Answer(s.C, "correction", "publish", sim.Object{}).Must()
	accept(sim.Object{"item": 1, "verdict": "reduced", "fen": 200_000_000, "why": "少做一个月"})
	s.Answer(s.C, "correction", "publish", sim.Object{}).Must()
}
