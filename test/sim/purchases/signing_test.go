package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/sampleform"
	"gongzhi/test/sim"
)

func TestSigningStatesHowTheContractIsPaid(t *testing.T) {
	PlayTender(t, func(script *ScriptedTender) {
		sign := func(fields sim.Object) *sim.Response {
			script.Task(script.C, "signed")
			signing := sim.Object{
				"signed_on": script.W.Today().String(),
				"parts":     []sim.Object{{"day": script.C.Form()["until"], "price": 500_000_00}},
			}
			return script.Answer(script.C, "signed", "submit", sampleform.Override(signing, fields))
		}
		payAdvance := func() *sim.Response {
			return script.Clerk().Post(script.entriesOf(script.C), sim.Object{
				"payment": sim.Object{
					"milestone": 1,
					"fen":       1_00,
					"day":       script.W.Today().String(),
					"voucher":   script.C.Number,
				},
			})
		}
		script.announce(sim.Object{"deposit": 0})
		script.awardTo(script.C, 500_000_00)
		from, _ := calendar.ParseDate(script.C.Form()["from"].(string))
		parts := []sim.Object{
			{"day": from.AddDays(10).String(), "price": 100_000_00},
			{"day": script.C.Form()["until"], "price": 400_000_00},
		}
		sign(sim.Object{
			"contract_no":      "HT-1",
			"parts":            parts,
			"advance":          300_000_00,
			"pay_within":       15,
			"performance_bond": 20_000_00,
		}).Must()
		signed := script.paper(script.C, "contract", "", "预付款 300,000.00", "40,000.00", "160,000.00", "15 日内",
			"履约保证金 20,000.00")

		bond := []sim.Object{{"kind": "performance", "fen": 20_000_00, "due": script.C.Form()["until"]}}
		script.Refused(script.registerAgain(script.C, sim.Object{"bonds": []sim.Object{}}), "contract.purchase")
		script.RegisterContract(sim.Object{"bonds": bond}).Must()
		script.Refused(payAdvance(), "contract.second") // the documents have announced no advance
		script.reviewContract(script.C)
		payAdvance().Must()
		require.Equal(t, signed, script.paper(script.C, "contract", ""))

		script.W.Advance(from.AddDays(11).Start())
		entries, today := script.entriesOf(script.C), script.W.Today().String()
		script.Clerk().Post(entries, sim.Object{
			"acceptance": sim.Object{
				"milestone": 2,
				"day":       today,
				"asked":     20,
				"satisfied": 18,
				"opinion":   "满意",
				"items":     []sim.Object{{"item": 1, "verdict": "passed"}},
			},
		}).Must()
		end := func(earned int64) *sim.Response {
			return script.Clerk().Post(entries, sim.Object{
				"termination": sim.Object{"ground": "refusal", "day": today, "why": "来函停业", "earned": earned},
			})
		}
		script.Refused(end(59_999_99), "contract.above")
		require.Contains(t, string(end(60_000_00).Must().Body), "结算 100,000.00 元")

		script.announce(sim.Object{"deposit": 0, "title": "助浴服务", "item": "助浴"})
		script.awardTo(script.C, 500_000_00)
		sign(sim.Object{"contract_no": "HT-2"}).Must()
		item := func(fen int64) []sim.Object { return []sim.Object{{"name": "助浴", "fen": fen}} }
		script.registerAgain(script.C, sim.Object{
			"pay_within": 30,
			"milestones": []sim.Object{
				{"name": "预付款", "due": script.C.Form()["from"], "advance": true, "items": item(300_000_00)},
				{"name": "全年", "due": script.C.Form()["until"], "items": item(200_000_00)},
			},
		}).Must()
		script.Refused(payAdvance(), "contract.second")
	})
}
