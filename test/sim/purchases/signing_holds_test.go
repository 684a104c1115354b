package purchases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases"
	"gongzhi/test/sim"
)

// signWithAdvance signs a contract of 900,000 yuan with an advance of 200,000, whose service begins on a day.
func (s *ScriptedTender) signWithAdvance(c *sim.Case, signed, from, until calendar.Date) {
	s.Helper()
	s.Answer(c, "signed", "submit", sim.Object{
		"signed_on":     signed.String(),
		"from":          from.String(),
		"until":         until.String(),
		"contract_no":   "HT-" + c.Number,
		"provider_code": ScriptedFirms[0].Code,
		"advance":       200_000_00,
		"parts":         []sim.Object{{"day": until.String(), "price": 900_000_00}},
	}).Must()
	s.Answer(c, "contract_notice", "publish", nil).Must()
}

// findAdvanceDuty returns the duty to pay the advance of a case, or nil if nobody is asked for it.
func (s *ScriptedTender) findAdvanceDuty(c *sim.Case) *awaited.DutyView {
	duties := sim.DutiesOf(s.Clerk())
	for _, cashier := range s.W.Holders(s.Street, procedure.StreetCashier) {
		duties = append(duties, sim.DutiesOf(cashier)...)
	}
	at := slices.IndexFunc(duties, func(d awaited.DutyView) bool { return d.Case == c.Number && d.Payment != nil })
	if at < 0 {
		return nil
	}
	return &duties[at]
}

// reviewContract has the head approve the terms of a case's contract, if they await that.
func (s *ScriptedTender) reviewContract(c *sim.Case) {
	s.Helper()
	lines := s.ContractOf(c).Lines
	if lines[len(lines)-1].Pending {
		head := s.W.Actor(s.Street, procedure.StreetHead)
		s.Enter(head, c, "review", sim.Object{"seq": 1, "approved": true}).Must()
	}
}

func TestAChallengeStopsAContractThatIsBeingPerformed(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(withoutDeposit(nil))
		s.evaluateOnPaper()
		s.award(s.C)
		announced := s.W.Today()
		require.True(t, s.C.At("signed"), "the task opens with the result")
		brief := sim.TaskAs(s.C, s.Clerk(), "signed").Brief
		require.Contains(t, brief.Note, "质疑期截至"+sim.AddWorkingDays(announced, 8).Long())

		s.Refused(s.Answer(s.C, "signed", "submit", s.contractOf(announced.AddDays(-1))), "purchase.signed_on")
		s.signWithAdvance(s.C, announced, announced, announced.AddDays(90))
		s.reviewContract(s.C)
		require.Equal(t, procedure.Executing, s.C.Case.State)
		require.NotNil(t, s.findAdvanceDuty(s.C))

		entries := "/contracts/" + s.ContractOf(s.C).ID + "/entries"
		pay := func(day calendar.Date, voucher string) *sim.Response {
			payment := sim.Object{"milestone": 1, "fen": 50_000_00, "day": day.String(), "voucher": voucher}
			return s.Clerk().Post(entries, sim.Object{"payment": payment})
		}

		received := sim.AddWorkingDays(announced, 2)
		s.advanceTo(received)
		challenge := s.challengeOnPaper("outcome")
		s.Refused(pay(received, "P-1"), purchases.CodeHeld)
		pay(announced, "P-1").Must()
		require.Nil(t, s.findAdvanceDuty(s.C))
		sim.RequireWords(t, s.ContractOf(s.C).Cautions[0], "暂停履行和支付")

		s.advanceTo(sim.AddWorkingDays(received, 3))
		s.Answer(challenge, "answer", "compensate", nil).Must()
		s.Refused(pay(received.AddDays(1), "P-2"), purchases.CodeHeld)
		require.Contains(t, s.findAdvanceDuty(s.C).Note, "解除合同")

		s.advanceTo(sim.AddWorkingDays(announced, 9))
		late := s.challengeOnPaper("outcome")
		require.True(t, late.At("dismissal"))
		pay(s.W.Today(), "P-2").Must()
		s.Answer(late, "dismissal", "refuse", nil).Must()

		sim.RequireWords(t, s.ContractOf(s.C).Cautions[0], challenge.Number, "解除合同")
		s.Enter(s.Clerk(), s.C, "termination", sim.Object{"ground": "upheld", "why": "质疑答复函"}).Must()
		require.Empty(t, s.ContractOf(s.C).Cautions)
		s.Answer(s.C, "termination", "publish", sim.Object{}).Must()
	})
}

func TestAHoldReachesThePayerAndMakesNobodyLate(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		cashier := s.AppointToFinance(s.Street, "出纳")
		s.announce(withoutDeposit(nil))
		s.evaluateOnPaper()
		s.award(s.C)
		signed := s.W.Today()
		s.signWithAdvance(s.C, signed, signed, signed.AddDays(90))
		s.reviewContract(s.C)
		due := s.ContractOf(s.C).Stages[0].PayBy
		pay := func(fen int, voucher string) {
			payment := sim.Object{"milestone": 1, "fen": fen, "day": s.W.Today().String(), "voucher": voucher}
			cashier.Post(s.entriesOf(s.C), sim.Object{"payment": payment}).Must()
		}

		received := sim.AddWorkingDays(signed, 1)
		s.advanceTo(sim.AddWorkingDays(received, 2))
		pay(50_000_00, "P-1")
		letter := paperChallenge(s.C, "outcome")
		letter["received"] = received.String()
		challenge := sim.MustFile(s.Clerk(), "purchase-challenge", letter)
		s.W.Observe()
		require.Contains(t, sim.MessagesOf(cashier, notify.Copied)[0], received.Long()+"起暂停履行和支付")
		sim.RequireDoubt(t, challenge, s.W.Actor(s.Street, procedure.StreetHead), "remedy.paid_meanwhile", "暂停支付")
		require.Equal(t, purchases.CodeHeld, s.ContractOf(s.C).Lines[0].Warnings[0].Code)

		released := sim.AddWorkingDays(due, 2)
		s.advanceTo(released)
		require.False(t, s.ContractOf(s.C).Dues[0].Late)
		finance := s.W.Actor(sim.DistrictCode+"-CZJ", procedure.PurchaseOffice)
		require.Contains(t, string(finance.Get("/contracts").Must().Body), `"late":false`)

		s.Answer(challenge, "answer", "compensate", nil).Must()
		s.W.Observe()
		require.Contains(t, sim.MessagesOf(cashier, notify.Copied)[0], released.Long()+"结束")
		moved := sim.AddWorkingDays(due.AddDays(received.DaysUntil(released)-1), 1)
		require.Equal(t, moved, s.ContractOf(s.C).Stages[0].PayBy)
		require.Empty(t, s.findAdvanceDuty(s.C).Card)

		pay(100_000_00, "P-2")
		require.Empty(t, s.ContractOf(s.C).Missed)
		s.advanceTo(sim.AddWorkingDays(moved, 1))
		pay(10_000_00, "P-3")
		require.Contains(t, s.ContractOf(s.C).Missed[0], moved.Long())

		require.Empty(t, sim.MessagesOf(cashier, notify.Update))
		s.Enter(s.Clerk(), s.C, "termination", sim.Object{"ground": "upheld", "why": "质疑答复函", "earned": 0}).Must()
		require.Contains(t, sim.MessagesOf(cashier, notify.Update)[0], "请停止支付")
	})
}

func TestALetterAboutAnEndedPurchaseIsAnswered(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(withoutDeposit(nil))
		s.withdraw(s.C).Must()

		timely := s.challengeOnPaper("outcome")
		require.True(t, timely.At("answer"), "the cancellation can be challenged")

		s.advanceTo(sim.AddWorkingDays(s.W.Today(), 9))
		late := s.challengeOnPaper("outcome")
		s.Answer(late, "dismissal", "refuse", nil).Must()
		require.Contains(t, late.Case.Result, "不予受理")

		letter := paperChallenge(s.C, "")
		delete(letter, "about")
		finance := s.W.Actor(sim.DistrictCode+"-CZJ", procedure.PurchaseOffice)
		complaint := sim.MustFile(finance, "purchase-complaint", letter)
		s.Answer(complaint, "admission", "refuse", nil).Must()
		s.Answer(complaint, "refusal", "submit", nil).Must()
		require.Equal(t, procedure.Refused, complaint.Case.State)
	})
}

func TestARenewalIsEnteredAfterItsServiceHasBegun(t *testing.T) {
	PlayTender(t, func(s *ScriptedTender) {
		s.announce(withoutDeposit(sim.Object{"renewals": 2, "steady": true}))
		s.evaluateOnPaper()
		s.award(s.C)
		s.Answer(s.C, "signed", "submit", s.contractOf(s.W.Today())).Must()
		s.Answer(s.C, "contract_notice", "publish", nil).Must()

		until, err := calendar.ParseDate(s.C.Form()["until"].(string))
		require.NoError(t, err)
		from := until.AddDays(1)
		s.advanceTo(from.AddDays(40))
		s.Answer(s.C, "renewal_appraisal", "agree", nil).Must()
		next := s.W.Cases[len(s.W.Cases)-1]
		s.Answer(next, "renewal_terms", "submit", sim.Object{"budget_line": "下一年度的居家养老"}).Must()
		s.Answer(next, "renewal_funding", "accept", nil).Must()

		signed := s.W.Today().AddDays(-2)
		s.signWithAdvance(next, signed, from, from.AddMonths(12).AddDays(-1))
		terms := s.ContractOf(next).Terms
		require.Equal(t, signed, terms.Signed)
		require.Equal(t, from.String(), terms.Term.From)

		s.reviewContract(next)
		require.Empty(t, s.findAdvanceDuty(next).Note)
		quit := sim.Object{"ground": "refusal", "day": until.String(), "why": "来函停业"}
		s.Clerk().Post("/contracts/"+s.ContractOf(s.C).ID+"/entries", sim.Object{"termination": quit}).Must()
		require.Contains(t, s.findAdvanceDuty(next).Note, s.C.Number)
		sim.RequireWords(t, s.ContractOf(next).Cautions[0], s.C.Number, "提前解除")
	})
}
