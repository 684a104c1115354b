package purchases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

// displayed returns a purchase of the third tier that is on display.
func (s ScriptedSmall) displayed(item string) *sim.Case {
	c := s.File(60_000, sim.Object{
		"item":     item,
		"supplier": s.W.Suppliers()[0].Name,
		"quotes":   OtherQuotes(61_000, 62_000),
		"until":    s.W.Today().AddDays(30).String(),
	})
	s.Answer(c, "approval", "agree", nil).Must()
	s.Answer(c, "meeting", "agree", nil).Must()
	return c
}

func TestSmallPurchase_EndsAfterItsDisplayWithANotice(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		withdrawn := s.displayed("演出")
		last := sim.AddWorkingDays(s.W.Today(), 3)
		until := "截至 " + last.Long()

		sim.RequireWords(t, s.Public(""), until)
		require.NotContains(t,
			sim.RequireWords(t,
				s.Public("/cg/"+withdrawn.Number),
				"项目编号："+withdrawn.Number,
				"公示期："+s.W.Today().Long()+"至 ",
			),
			"已作废",
		)

		s.Clerk().Post("/cases/"+withdrawn.Number+"/actions", sim.Object{"action": "withdraw", "opinion": "有异议，不买了"}).
			Must()
		require.NotContains(t, sim.RequireWords(t, s.Public(""), "小额采购公示（已作废）"), until)
		require.NotContains(t,
			sim.RequireWords(t, s.Public("/cg/"+withdrawn.Number), "已作废：本事项已于", "终止的理由：有异议，不买了。", "本次采购已终止"), "保证金")
		require.Regexp(t, "(?s)有异议，不买了.*"+s.Clerk().Name+".*采购公示.*中途停止", s.paper(withdrawn, "approval"))

		given := s.displayed("印刷")
		s.Task(given, "signing")
		require.NotContains(t, sim.RequireWords(t, s.paper(given, "approval"), "已届满"), "到期后结束")
		s.Answer(given, "signing", "abandon", nil).Must()
		require.NotContains(t, sim.RequireWords(t, s.Public("/cg/"+given.Number), "终止的理由："), "终止的理由：不再购买。")

		withdrawn.Refresh()
		require.Equal(t, procedure.Cancelled, withdrawn.Case.State)
		require.Contains(t, withdrawn.Case.Result, "批准后撤销")
		for _, c := range []*sim.Case{withdrawn, given} {
			require.Len(t, c.Notices, 2)
			require.Contains(t, c.Notices[0].Text+c.Notices[1].Text, "此前的公示不再有效")
		}
	})
}

func TestSmallPurchase_RevisionVoidsItsDisplay(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		c := s.displayed("演出")
		s.Answer(c, "signing", "revise", nil).Must()
		s.Answer(c, "revision", "submit", sim.Object{"from": s.W.Today().String()}).Must()
		s.Answer(c, "approval", "agree", nil).Must()
		s.Answer(c, "meeting", "agree", nil).Must()
		require.Len(t, c.Notices, 2)
		require.Equal(t, 1, strings.Count(s.Public("/cg/"+c.Number), "已作废：情况有变"))
	})
}

func TestSmallPurchase_KeepsTheNoteOfAnAbandonedAcceptance(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		c := s.File(3000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 4000).Must()
		require.NotContains(t, s.paper(c, "small.acceptance"), "作废")
		s.Answer(c, "overrun_approval", "object", nil).Must()
		s.Answer(c, "acceptance", "abandon", nil).Must()
		require.Regexp(t, "(?s)4,000.00 元.*本单已作废", s.paper(c, "small.acceptance"))
	})
}

// register begins the book of a signed purchase, with other milestones if any are given.
func (s ScriptedSmall) register(l *ledger, milestones []sim.Object) {
	terms := sim.Object{
		"number":     "HT-1",
		"pay_within": 30,
		"provider":   sim.Object{"name": l.provider.Name, "code": l.provider.Code},
	}
	if milestones != nil {
		terms["milestones"] = milestones
	}
	s.RegisterContract(terms).Into(&l.view)
}

func TestSmallPurchase_AdvanceIsReviewed(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		c := s.displayed("演出")
		s.Task(c, "signing")
		today := s.W.Today().String()
		s.Answer(c, "signing", "submit", sim.Object{"signed_on": today, "from": today, "until": today}).Must()
		l := &ledger{w: s.W, unit: s.Street, number: c.Number, provider: s.W.Suppliers()[0]}
		s.register(l, []sim.Object{
			{"name": "预付款", "due": today, "advance": true, "items": []sim.Object{{"name": "启动", "fen": 59_999_99}}},
			{"name": "全部完成", "due": today, "items": []sim.Object{{"name": "演出", "fen": 1}}},
		})
		payment := sim.Object{"milestone": 1, "fen": 59_999_99, "day": today, "voucher": "P-1"}
		require.False(t, l.write("payment", payment, true))
		l.review(1)
		require.True(t, l.write("payment", payment, true))
	})
}

func TestSmallPurchase_CountsWithWhatWasAccepted(t *testing.T) {
	for _, end := range []procedure.Answer{"paid", "ended"} {
		t.Run(string(end), func(t *testing.T) {
			PlaySmall(t, func(s ScriptedSmall) {
				c := s.displayed("演出")
				s.Task(c, "signing")
				today := s.W.Today()

				s.Answer(c, "signing", "submit", sim.Object{
					"signed_on": today.String(),
					"from":      today.String(),
					"until":     today.String(),
				}).Must()

				l := &ledger{
					w:        s.W,
					unit:     s.Street,
					number:   c.Number,
					channel:  "below_limit",
					provider: s.W.Suppliers()[0],
					price:    60_000_00,
					budget:   60_000_00,
					signed:   today,
					from:     today,
					until:    today,
				}

				s.register(l, nil)
				l.review(1) // its term is shorter than the approved one
				l.write("acceptance", sim.Object{
					"milestone": 1,
					"day":       today.String(),
					"group":     []string{"示例-甲", "示例-乙"},
					"asked":     0,
					"satisfied": 0,
					"opinion":   "",
					"items":     []sim.Object{{"item": 1, "verdict": "reduced", "fen": 3000_00, "why": "只做了一场就退出"}},
				}, false)

				// for the invariants
				l.acceptances, s.W.Memory["small book "+c.Number] = []movement{{milestone: 1, fen: 3000_00}}, l
				if end == "ended" {
					l.write("termination", sim.Object{"ground": "refusal", "day": today.String(), "why": "来函退出"}, false)
				}

				l.write("payment", sim.Object{
					"milestone": 1,
					"fen":       3000_00,
					"day":       today.String(),
					"voucher":   "P-1",
				}, false)

				s.W.Observe()
				require.Equal(t, end, sim.LastTaskOf(c, "performance").Answer)
				require.Contains(t, s.File(1000, sim.Object{"item": "演出"}).Form()["assessment"], "合计 4,000.00 元")
			})
		})
	}
}
