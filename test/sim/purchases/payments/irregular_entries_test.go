package payments

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func requireInReport(t *testing.T, w *sim.World, words string) {
	t.Helper()
	require.Contains(t, string(w.Auditor.Get("/reports/performance").Must().Body), words)
}

func TestAlreadyPaid_ASmallPurchaseEndsWithItsAcceptance(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		head := s.W.Actor(s.Street, procedure.StreetHead)
		c, day := signForOneDay(s)
		money := sim.Object{"milestone": 1, "fen": 40_000_00, "voucher": "P-1"}
		s.Refused(s.Enter(s.Clerk(), c, "payment", money), contracts.CodeAbove)
		s.Enter(s.Clerk(), c, "already_paid", money).Must()
		requireInReport(t, s.W, "已付款补登 40,000.00 元")
		s.W.RunPeriodicWork()
		require.Len(t, sim.MessagesOf(head, notify.Funding), 1)
		require.Empty(t, sim.MessagesOf(head, notify.Payment))
		require.Contains(t, string(sim.Encode(sim.MessagesOf(head, notify.Funding))), "台账已如实记录")

		s.W.Advance(day.Start().Add(15 * time.Hour))
		acceptInBook(s, c)
		require.Equal(t, procedure.Completed, c.Case.State)
		require.Equal(t, []string{"复核财务先行支付的款项"}, dutyTitles(head))

		review := sim.Object{"seq": 2, "approved": true}
		require.False(t, s.Enter(s.Clerk(), c, "review", review).OK())
		s.Enter(head, c, "review", review).Must()
		require.True(t, s.ContractOf(c).Finished)
	})
}

func TestAlreadyPaid_APurchaseNeedsNoSecondPayment(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		first, _ := s.SignHalves()
		s.Enter(s.Clerk(), s.C, "already_paid", sim.Object{"milestone": 2, "fen": 270_000_00, "voucher": "P-1"}).Must()
		advance := sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-2"}
		s.Refused(s.Enter(s.Clerk(), s.C, "payment", advance), contracts.CodeSecond)

		s.Hear(first, procedure.Satisfied, "")
		s.Enter(s.Clerk(), s.C, "acceptance", purchases.AcceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		require.False(t, s.C.At("accepted") || s.C.At("payment"))
	})
}

func TestAlreadyPaid_AGrantsInstalmentIsSetOffByItsMidtermReview(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		c, _ := signGrant(s, false)
		s.Enter(s.Clerk(), c, "already_paid", sim.Object{"milestone": 2, "fen": 15_000_00, "voucher": "P-2"}).Must()
		s.Answer(c, "midterm", "agree", nil).Must()
		require.Empty(t, c.OpenTasks())
		require.EqualValues(t, 15_000_00, s.ContractOf(c).Stages[1].Accepted)
	})
}

func TestAProjectThatIsBeingSettledHasNoAcceptanceDue(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		c, _ := signGrant(s, false)
		s.W.Advance(sim.AtHour(sim.AddWorkingDays(s.W.Today(), 2), 10))
		sim.SendAnswer(c, "midterm", procedure.Revoke, sim.Reply{Opinion: "项目无法继续。"}).Must()
		s.Task(c, "settlement")
		require.Empty(t, dutyTitles(s.Clerk()))
		require.Empty(t, s.ContractOf(c).Dues)
		require.NotContains(t, string(s.Clerk().Get("/contracts").Must().Body), `"late":true`)
	})
}

// payAfterwards enters, four days after its deadline, a payment that was made on the last day.
func payAfterwards(s purchases.ScriptedSmall) *sim.Case {
	c, day := missPayment(s)
	payment := sim.Object{"milestone": 1, "fen": 40_000_00, "day": day.String(), "voucher": "P-1"}
	s.Clerk().Post("/contracts/"+s.ContractOf(c).ID+"/entries", sim.Object{"payment": payment}).Must()
	s.W.Observe()
	return c
}

func TestAPaymentThatIsEnteredAfterwardsWaitsForNobody(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		head := s.W.Actor(s.Street, procedure.StreetHead)
		c := payAfterwards(s)
		line := s.ContractOf(c).Lines[0]
		require.True(t, line.Backfilled && !line.Pending)
		require.Equal(t, procedure.Completed, c.Case.State)
		require.False(t, c.Case.WasLate, "the task has the day of the payment")
		require.Empty(t, dutyTitles(head))
		s.W.RunPeriodicWork()
		require.Len(t, sim.MessagesOf(head, notify.Payment), 1)
		requireInReport(t, s.W, "（事后补录）")
		requireBackfilled(s, c)
	})
}

// requireBackfilled requires that a case is on record as entered afterwards, and not as late.
func requireBackfilled(s purchases.ScriptedSmall, c *sim.Case) {
	s.Helper()
	require.False(s, s.Clerk().Get("/cases/"+c.Number+"/events").Must().Mentions("办理时已超期"))
	require.True(s, s.W.Auditor.Get("/cases?altered=backfilled").Must().Mentions(c.Number))
}

func TestAPaymentWithoutAContractThatIsEnteredAfterwardsIsNotLate(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		s.W.HasCorrections = true // the models reckon their periods from the time of typing
		c := s.File(1200, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 1200).Must()
		due, err := calendar.ParseDate(s.Task(c, "payment").Day)
		require.NoError(t, err)
		s.W.Advance(sim.AtHour(due.AddDays(3), 10))

		paid := due.AddDays(-4).String()
		sim.Act(s.Clerk(), s.Task(c, "payment").ID, sim.Object{
			"action":   procedure.ActAnswer,
			"answer":   procedure.Paid,
			"form":     sim.WholeForm(c, sim.Object{"paid_on": paid, "voucher": "记-0415"}),
			"happened": sim.Object{"day": paid, "reason": "凭证今日才送到"},
		}).Must()
		s.W.Observe()
		require.Equal(t, procedure.Completed, c.Case.State)
		require.False(t, c.Case.WasLate)
		requireBackfilled(s, c)
	})
}

func TestTheRecordSaysWhichEntryHasMovedTheCaseOn(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, day := signForOneDay(s)
		s.W.Advance(day.Start().Add(15 * time.Hour))
		acceptInBook(s, c)
		require.True(t, s.Clerk().Get("/cases/"+c.Number+"/events").Must().Mentions("第 2 笔：验收（“全部完成”）"))
	})
}
