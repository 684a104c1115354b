package purchases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestDeposits_KeepTheirDayAfterAWithdrawalUntilTheyAreSettled(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		w, head := s.w, s.w.Actor(s.street, procedure.StreetHead)
		s.announce(nil)
		s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
		due := s.task(s.c, "bond_losers").Day
		s.refused(sim.SettleDebt(s.clerk(), s.c.Number), "settlement.nothing_owed")
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), 2), 10))
		s.withdraw(s.c).Must()
		require.Equal(t, due, sim.DebtsOf(s.clerk())[0].Day)

		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), 5), 10))
		w.RunPeriodicWork()
		require.Contains(t, strings.Join(sim.MessagesOf(head, notify.Escalated), ""), "退还保证金")
		require.True(t, w.Operator.Get("/incidents?kind=overdue").Mentions("退还保证金"))
		require.Len(t, w.ReadPage(s.c.Number).Duties, 1)

		s.refused(sim.SettleDebt(head, s.c.Number), "settlement.forbidden")
		s.refused(s.clerk().Post("/cases/"+s.c.Number+"/settlement", sim.Object{"note": " "}), "settlement.note")
		sim.SettleDebt(s.clerk(), s.c.Number).Must()
		require.Empty(t, sim.DebtsOf(s.clerk()))
		page := w.ReadPage(s.c.Number)
		require.Empty(t, page.Duties)
		require.Equal(t, procedure.StreetOffice, page.Settlement.By.Role)
	})
}

func TestDeposits_AreOwedAfterATerminationAsFarAsTheyAreHeld(t *testing.T) {
	t.Parallel()
	award := func(s *scriptedTender) {
		s.announce(nil)
		s.evaluateOnPaper()
		s.award(s.c)
	}
	for name, c := range map[string]struct {
		whose string
		play  func(s *scriptedTender)
	}{
		"unpublished": {"", func(s *scriptedTender) { s.prepare(s.talksForm(nil)) }},
		"no deposit":  {"", func(s *scriptedTender) { s.announce(sim.Object{"deposit": 0}) }},
		"published":   {"各家", func(s *scriptedTender) { s.announce(nil) }},
		"awarded":     {"各家", award},
		"losers refunded": {
			"原成交",
			func(s *scriptedTender) {
				award(s)
				s.answer(s.c, "bond_losers", "submit", nil).Must()
			},
		},
		"winner declined": {
			"未成交",
			func(s *scriptedTender) {
				award(s)
				s.answer(s.c, "signed", "declined", nil).Must()
			},
		},
		"failed and refunded": {
			"",
			func(s *scriptedTender) {
				s.announce(nil)
				s.answer(s.c, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
				s.answer(s.c, "bond_losers", "submit", nil).Must()
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			playTender(t, func(s *scriptedTender) {
				c.play(s)
				s.c.Act(s.w.Operator, sim.Object{"action": procedure.ActTerminate, "opinion": "预算已经收回。"}).Must()
				debts := sim.DebtsOf(s.clerk())
				if c.whose == "" {
					require.Empty(t, debts)
					return
				}
				require.Len(t, debts, 1)
				require.Contains(t, debts[0].Note, c.whose)
			})
		})
	}
}

func TestDeposits_OfAWithdrawnProjectAreOwedByEachLot(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.announce(sim.Object{"lots": twoLots()})
		_, lots := s.lots()
		s.withdraw(s.c).Must()
		s.w.Observe()
		debts := sim.DebtsOf(s.clerk())
		require.Len(t, debts, 2)
		for i, lot := range lots {
			require.Equal(t, lot.Number, debts[i].Case)
			require.Equal(t, sim.AddWorkingDays(s.w.Today(), 5).String(), debts[i].Day)
		}
	})
}
