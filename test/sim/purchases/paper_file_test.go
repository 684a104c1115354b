package purchases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/test/sim"
)

// enterLate answers a stage with the real day of its step, as the console does.
func (s ScriptedSmall) enterLate(
	c *sim.Case, stage string, answer procedure.Answer, day calendar.Date, fields sim.Object,
) {
	s.Helper()
	s.Task(c, stage)
	reply := sim.Reply{Opinion: "抢修，事后补办。", Form: sim.WholeForm(c, fields), Happened: day.String()}
	sim.SendAnswer(c, stage, answer, reply).Must()
	s.W.Observe()
}

func TestSmall_ARepairIsEnteredAfterItWasPaidAndAccepted(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		done := s.W.Today().AddDays(-12)
		paid, accepted := done.AddDays(1), done.AddDays(5)
		for voucher, yuan := range map[string]int64{"P-1": 3000, "P-2": 12_000} {
			c := s.File(yuan, sim.Object{"from": done.String(), "why_few": "夜间抢修"})
			require.Equal(t, []string{"approval"}, sim.OpenStageNames(c))
			s.Answer(c, "approval", "agree", nil).Must()
			s.enterLate(c, "acceptance", "submit", accepted,
				sim.Object{"accepted_on": accepted.String(), "final": yuan * 100})
			s.enterLate(c, "payment", "paid", paid, sim.Object{"paid_on": paid.String(), "voucher": voucher})

			require.Equal(t, procedure.Completed, c.Case.State)
			require.True(t, hasDoubt(c, "small.prepaid"))

			rows := sim.PaymentsOf(c, sim.ApplicantOf(c))
			require.Len(t, rows, 1)
			require.Equal(t, []any{yuan * 100, paid, voucher}, []any{rows[0].Fen, rows[0].Day, rows[0].Voucher})
		}
	})
}

func TestSmall_ARepairWithAContractKeepsItsApprovalsAndItsDisplay(t *testing.T) {
	PlaySmall(t, func(s ScriptedSmall) {
		done := s.W.Today().AddDays(-12)
		signed := done.AddDays(1)
		c := s.File(40_000, sim.Object{
			"from":    done.String(),
			"until":   done.AddDays(2).String(),
			"why_few": "夜间抢修",
		})
		s.Answer(c, "approval", "agree", nil).Must()
		s.enterLate(c, "meeting", "agree", done.AddDays(3), nil)
		require.Empty(t, sim.OpenStageNames(c), "the purchase is on display")
		sim.RequireWords(t, sim.NoticeTexts(c, "choice")[0], "已先行实施")

		s.enterLate(c, "signing", "submit", signed,
			sim.Object{"signed_on": signed.String(), "provider_code": ScriptedFirms[0].Code})
		require.True(t, hasDoubt(c, purchases.CodeSignedUnapproved))
		require.True(t, hasDoubt(c, purchases.CodeBegunUnsigned))
	})
}
