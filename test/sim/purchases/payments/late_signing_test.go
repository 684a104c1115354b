package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestASigningThatIsEnteredLateRegistersItsContractWithItsDay(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		from := s.W.Today().AddDays(60)
		c := s.Approve(240_000, from, from.AddMonths(12).AddDays(-1))
		due, err := calendar.ParseDate(s.Task(c, "signing").Day)
		require.NoError(t, err)
		s.W.Advance(sim.AtHour(due.AddDays(3), 10))

		signing := sim.Object{"signed_on": due.String(), "provider_code": purchases.ScriptedFirms[0].Code}
		sim.SendAnswer(c, "signing", procedure.Submit, sim.Reply{
			By:       s.Clerk(),
			Form:     sim.WholeForm(c, signing),
			Happened: due.String(),
			Attach:   true,
		}).Must()
		s.W.Observe()

		page := s.ContractOf(c)
		require.Equal(t, due, page.Terms.Signed)
		require.Contains(t, string(sim.Encode(page.Lines[0])), s.Clerk().Name, "the clerk is its author")
	})
}
