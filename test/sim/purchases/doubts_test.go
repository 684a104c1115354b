package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/test/sim"
)

func TestAContractIsRegisteredUnderTheOfficesOwnNumber(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(sim.Object{"deposit": 0})
		s.awardTo(s.C, 500_000_00)
		s.Task(s.C, "signed")
		s.Answer(s.C, "signed", "submit", sim.Object{
			"signed_on":   s.W.Today().String(),
			"contract_no": s.C.Number,
			"pay_within":  30,
			"parts":       []sim.Object{{"day": s.C.Form()["until"], "price": 500_000_00}},
		}).Must()
		page := string(s.registerAgain(s.C, sim.Object{"number": "望街合〔2026〕7号", "pay_within": 15}).Must().Body)
		require.Contains(t, page, "办件中的合同编号为 "+s.C.Number+"，台账登记为 望街合〔2026〕7号")
		require.Contains(t, page, "办件中约定验收后 30 日内付款")
	})
}
