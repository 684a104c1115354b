package payments

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

// These stories play cases that are still running under an earlier version of the steps.

func playInVersion(t *testing.T, version int, script func(s *purchases.ScriptedTender)) {
	t.Helper()
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		s.W.AllowEarlierSteps()
		s.Filing = sim.Object{"version": version}
		script(s)
	})
}

func TestSecondVersion_AnEarlyAcceptanceIsConfirmedByHand(t *testing.T) {
	playInVersion(t, 2, func(s *purchases.ScriptedTender) {
		acceptEarlyInSilence(s)
		require.Equal(t, []string{"accepted"}, sim.OpenStageNames(s.C))
	})
}

func TestSecondVersion_AnotherUsersEntryClosesNoTask(t *testing.T) {
	playInVersion(t, 2, func(s *purchases.ScriptedTender) {
		first, _ := s.SignHalves()
		s.W.Advance(first.End().Add(9 * time.Hour))
		s.Task(s.C, "opinion")
		s.Enter(s.Clerk(), s.C, "acceptance", purchases.AcceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		sim.SendAnswer(s.C, "opinion", procedure.Dissatisfied, sim.Reply{Opinion: "常常晚到"}).Must()
		colleague := s.W.Appoint(s.Street, procedure.StreetOffice)
		s.Enter(colleague, s.C, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		require.True(t, s.C.At("accepted"))

		s.Enter(colleague, s.C, "payment", sim.Object{"milestone": 2, "fen": 270_000_00, "voucher": "P-2"}).Must()
		other := s.W.Appoint(s.Street, procedure.StreetOffice)
		form := sim.WholeForm(s.C, sim.Object{
			"checked": []sim.Object{{"item": s.ContractOf(s.C).Stages[1].Items[0].Name, "passed": true}},
		})
		other.Post("/tasks/"+s.Task(s.C, "accepted").ID+"/actions", sim.Object{
			"action": "answer",
			"answer": "submit",
			"form":   form,
		}).Must()
		s.W.Observe()
		require.True(t, s.C.At("payment"), "the colleague has entered the payment")
	})
}

func TestThirdVersion_ADepartureIsPaidAndListed(t *testing.T) {
	playInVersion(t, 3, func(s *purchases.ScriptedTender) {
		const reason = "预付款 899,000.00 元，超过批准的 270,000.00 元"
		head := s.W.Actor(s.Street, procedure.StreetHead)
		s.SignYear(sim.Object{"advance": 899_000_00})
		require.Contains(t, string(sim.Encode(s.ContractOf(s.C).Lines[0])), reason)

		s.Enter(s.Clerk(), s.C, "payment", sim.Object{"milestone": 1, "fen": 899_000_00, "voucher": "P-1"}).Must()
		require.Contains(t, sim.PaymentWarnings(s.C), reason)
		require.NotEmpty(t, sim.MessagesOf(head, "payment"))
	})
}
