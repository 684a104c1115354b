package honest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/server/purchases/contracts"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

// The models answer tasks as soon as they open, but keep no days of a contract's book. These stories do.

func TestAnEventOnSundayIsAcceptedWithinTenWorkingDays(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, sunday := signForSunday(s)
		s.W.Advance(sim.AtHour(sim.AddWorkingDays(sunday, 10), 10))
		require.False(t, readContractRow(s).Late)
		require.False(t, s.ContractOf(c).Dues[0].Late)

		acceptAndPay(s, c)
		require.False(t, readContractRow(s).WasLate)
		assertNoSuspicion(t, s.W)
		assertNobodyLate(t, s.W)
	})
}

func TestASlowAcceptanceIsLateAndNotSuspected(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, sunday := signForSunday(s)
		s.W.Advance(sim.AtHour(sim.AddWorkingDays(sunday, 11), 10))
		require.True(t, readContractRow(s).Late)

		acceptAndPay(s, c)
		require.True(t, readContractRow(s).WasLate)
		assertNoSuspicion(t, s.W)
	})
}

// signForSunday returns a small purchase with a contract for an event, and the Sunday of that event.
func signForSunday(s purchases.ScriptedSmall) (*sim.Case, calendar.Date) {
	sunday := s.W.Today().AddDays(20)
	for sunday.Start().Weekday() != time.Sunday {
		sunday = sunday.AddDays(1)
	}
	c := s.Approve(46_000, sunday, sunday)
	s.Sign(c, nil)
	return c, sunday
}

func acceptAndPay(s purchases.ScriptedSmall, c *sim.Case) {
	s.Enter(s.Clerk(), c, "acceptance", purchases.AcceptanceOf(1, sim.Object{"verdict": "passed"})).Must()
	s.Enter(s.Clerk(), c, "payment", sim.Object{"milestone": 1, "fen": 46_000_00, "voucher": "P-1"}).Must()
}

func readContractRow(s purchases.ScriptedSmall) contracts.ContractRow {
	var list struct{ Items []contracts.ContractRow }
	s.W.Auditor.Get("/contracts").Must().Into(&list)
	return list.Items[0]
}
