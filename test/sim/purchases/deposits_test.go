package purchases

import (
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
)

func TestDeposits_KeepTheirDayAfterAWithdrawalUntilTheyAreSettled(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		w, head := s.W, s.W.Actor(s.Street, procedure.StreetHead)
		s.announce(nil)
		s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
		due := s.Task(s.C, "bond_losers").Day
		s.Refused(sim.SettleDebt(s.Clerk(), s.C.Number), "settlement.nothing_owed")
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), 2), 10))
		s.withdraw(s.C).Must()
		require.Equal(t, due, sim.DebtsOf(s.Clerk())[0].Day)

		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), 5), 10))
		w.RunPeriodicWork()
		require.Contains(t, strings.Join(sim.MessagesOf(head, notify.Escalated), ""), "退还保证金")
		require.True(t, w.Operator.Get("/incidents?kind=overdue").Mentions("退还保证金"))
		require.Len(t, w.ReadPage(s.C.Number).Duties, 1)

		s.Refused(sim.SettleDebt(head, s.C.Number), "settlement.forbidden")
		s.Refused(s.Clerk().Post("/cases/"+s.C.Number+"/settlement", sim.Object{"note": " "}), "settlement.note")
		sim.SettleDebt(s.Clerk(), s.C.Number).Must()
		require.Empty(t, sim.DebtsOf(s.Clerk()))
		page := w.ReadPage(s.C.Number)
		require.Empty(t, page.Duties)
		require.Equal(t, procedure.StreetOffice, page.Settlement.By.Role)
	})
}

func TestDeposits_ASupplierReadsOfTheirRefundAndCanAskAboutIt(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(nil)
		s.bidOnline(0, "900000")
		sim.Terminate(s.C, "预算已经收回。").Must()
		sim.SettleDebt(s.Clerk(), s.C.Number).Must()

		page, bidder := "//gys/cg/"+s.C.Number, s.firms[0]
		require.True(t, bidder.Get(page).Mentions("已登记保证金结清"))
		require.True(t, s.Clerk().Get("/cases/"+s.C.Number).Mentions("凭证 P-9"))
		require.False(t, bidder.Get(page).Mentions("凭证 P-9"), "the note is the buyer's own")

		require.True(t, bidder.Get(page).Mentions(`name="points"`))
		mustPage(bidder.PostForm(page+"/letter", url.Values{"about": {"question"}, "points": {"保证金未到账。"}}))
		s.W.Observe()
		require.True(t, s.Clerk().Get("/tasks").Mentions("询问"))
	})
}

func TestDeposits_AreOwedAfterATerminationAsFarAsTheyAreHeld(t *testing.T) {
	t.Parallel()
	award := func(s *ScriptedTender) {
		s.announce(nil)
		s.evaluateOnPaper()
		s.award(s.C)
	}
	for name, c := range map[string]struct {
		whose string
		play  func(s *ScriptedTender)
	}{
		"unpublished": {"", func(s *ScriptedTender) { s.prepare(s.talksForm(nil)) }},
		"no deposit":  {"", func(s *ScriptedTender) { s.announce(sim.Object{"deposit": 0}) }},
		"published":   {"各家", func(s *ScriptedTender) { s.announce(nil) }},
		"awarded":     {"各家", award},
		"losers refunded": {
			"原成交",
			func(s *ScriptedTender) {
				award(s)
				s.Answer(s.C, "bond_losers", "submit", nil).Must()
			},
		},
		"winner declined": {
			"未成交",
			func(s *ScriptedTender) {
				award(s)
				s.Answer(s.C, "signed", "declined", nil).Must()
				s.Answer(s.C, "bond_declined", procedure.Keep, nil).Must()
			},
		},
		"failed and refunded": {
			"",
			func(s *ScriptedTender) {
				s.announce(nil)
				s.Answer(s.C, "open", "submit", sim.Object{"bidders": qualified(1)}).Must()
				s.Answer(s.C, "bond_losers", "submit", nil).Must()
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			PlayTender(t, func(s *ScriptedTender) {
				c.play(s)
				sim.Terminate(s.C, "预算已经收回。").Must()
				debts := sim.DebtsOf(s.Clerk())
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
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(sim.Object{"lots": twoLots()})
		_, lots := s.lots()
		s.withdraw(s.C).Must()
		s.W.Observe()
		debts := sim.DebtsOf(s.Clerk())
		require.Len(t, debts, 2)
		for i, lot := range lots {
			require.Equal(t, lot.Number, debts[i].Case)
			require.Equal(t, sim.AddWorkingDays(s.W.Today(), 5).String(), debts[i].Day)
		}
	})
}
