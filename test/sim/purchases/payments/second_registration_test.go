package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestAContractThatIsRegisteredAgainWithMoreTimeIsNotPaidAlone(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		s.SignYear(sim.Object{"pay_within": 30})
		page := s.ContractOf(s.C)
		s.Clerk().Post("/contracts/"+page.ID+"/entries", sim.Object{"void": sim.Object{"why": "登记错了"}}).Must()

		page.Terms.PayWithin = 60
		s.Clerk().Post("/contracts", page.Terms).Must()
		s.W.Observe()
		requireNotAlone(s, s.C, 1, 1, "60 日，长于签订时的 30 日")
	})
}

func TestASecondRegistrationEscapesNeitherTheListNorTheReview(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		from := s.W.Today()
		c := s.Approve(40_000, from, from.AddDays(2))
		signing := sim.Object{"from": from.String(), "until": from.AddMonths(9).String(), "advance": 10_000_00}
		s.Sign(c, signing)
		require.True(t, s.Clerk().Get("/tasks").Must().Mentions("查看复核进展"))

		void := func() {
			entry := sim.Object{"void": sim.Object{"why": "登记错了"}}
			s.Clerk().Post("/contracts/"+s.ContractOf(c).ID+"/entries", entry).Must()
			s.W.Observe()
		}
		advance := sim.Object{"milestone": 1, "fen": 10_000_00, "voucher": "P-1"}
		requireHeld := func() {
			t.Helper()
			require.True(t, s.W.Auditor.Get("/cases?altered=irregular").Must().Mentions(c.Number))
			isOnCasePage := s.W.Auditor.Get("/cases/" + c.Number).Must().Mentions("晚于原定的")
			isInReport := s.W.Auditor.Get("/reports/performance").Must().Mentions("晚于原定的")
			require.NotEqual(t, isOnCasePage, isInReport, "it is said once")
			require.Contains(t, s.ContractOf(c).Lines[0].Demands, "早于合同签订日期")
			s.Refused(s.Enter(s.Clerk(), c, "payment", advance), contracts.CodeSecond)
		}
		requireHeld()

		terms := s.ContractOf(c).Terms
		void()
		s.Clerk().Post("/contracts", terms).Must()
		s.W.Observe()
		requireHeld()

		head := s.W.Actor(s.Street, procedure.StreetHead)
		s.Enter(head, c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		s.W.RunPeriodicWork()
		require.Contains(t, string(sim.Encode(sim.MessagesOf(s.Clerk(), notify.Update))), "复核同意")
		s.Enter(s.Clerk(), c, "payment", advance).Must()
	})
}
