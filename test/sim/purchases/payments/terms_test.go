package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/contracts"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

// requireNotAlone has the clerk pay a milestone that departs from the approved terms with the entry seq. The page must
// give the reason beforehand. The payment must wait for the head.
func requireNotAlone(s purchases.ScriptedSmall, c *sim.Case, seq, milestone int, reason string) {
	s.Helper()
	page := s.ContractOf(c)
	line := page.Lines[len(page.Lines)-seq]
	payment := sim.Object{"milestone": milestone, "fen": page.Stages[milestone-1].Accepted, "voucher": "P-9"}
	require.Contains(s, string(sim.Encode(line)), reason)

	head := s.W.Actor(s.Street, procedure.StreetHead)
	review := sim.Object{"seq": seq, "approved": true}
	s.Refused(s.Enter(s.Clerk(), c, "payment", payment), contracts.CodeSecond)
	require.False(s, s.Enter(s.Clerk(), c, "review", review).OK())
	require.Len(s, append(dutyTitles(head), listTaskTitles(head, c)...), 1, "the head is asked once")

	s.Enter(head, c, "review", review).Must()
	s.Enter(s.Clerk(), c, "payment", payment).Must()
	require.Empty(s, sim.PaymentWarnings(c))
}

func listTaskTitles(holder *sim.Actor, c *sim.Case) (titles []string) {
	for _, row := range sim.DeskTasksOf(holder, c.Number) {
		titles = append(titles, row.Task.Title)
	}
	return titles
}

// approveYear returns a small purchase of a year's cleaning that is ready to be signed.
func approveYear(s purchases.ScriptedSmall) *sim.Case {
	from := s.W.Today().AddDays(20)
	return s.Approve(240_000, from, from.AddMonths(12).AddDays(-1))
}

// acceptInFull accepts a milestone in full today, and gives a reason.
func acceptInFull(s purchases.ScriptedSmall, c *sim.Case, milestone int) {
	acceptance := purchases.AcceptanceOf(milestone, sim.Object{"verdict": "passed"})
	acceptance["why_early"] = "约定的次数已经做完"
	s.Enter(s.Clerk(), c, "acceptance", acceptance).Must()
}

func advanceToService(s purchases.ScriptedSmall, c *sim.Case) {
	s.W.Advance(sim.AtHour(s.ContractOf(c).Terms.Signed.AddDays(1), 10))
	for s.W.Today().String() < s.ContractOf(c).Terms.Term.From {
		s.W.Advance(s.W.Now().AddDate(0, 0, 7))
	}
}

func TestALargerAdvanceIsNotPaidAlone(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		s.SignYear(sim.Object{"advance": 899_000_00})
		requireNotAlone(s, s.C, 1, 1, "预付款 899,000.00 元，超过批准的 270,000.00 元")
	})
}

func TestAReviewedContractFollowsACorrectionAndIsReviewedAgain(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		s.SignYear(sim.Object{"advance": 400_000_00})
		head := s.W.Actor(s.Street, procedure.StreetHead)
		s.Enter(head, s.C, "review", sim.Object{"seq": 1, "approved": true}).Must()

		sim.Correct(s.C, s.Clerk(), sim.Object{"advance": 450_000_00}).Must()
		sim.ConfirmCorrection(s.C)
		requireNotAlone(s, s.C, 1, 1, "预付款 450,000.00 元，超过批准的 270,000.00 元")
	})
}

func TestASupplementIsNotPaidAlone(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		s.SignYear(nil)
		s.Enter(s.Clerk(), s.C, "payment", sim.Object{"milestone": 1, "fen": 270_000_00, "voucher": "P-1"}).Must()
		require.Empty(s, sim.PaymentWarnings(s.C), "a contract that keeps the terms has no further step")

		advanceToService(s, s.C)
		today := s.W.Today().String()
		items := []sim.Object{{"name": "追加的服务", "fen": 40_000_00}}
		s.Clerk().Post("/contracts/"+s.ContractOf(s.C).ID+"/entries", sim.Object{"supplement": sim.Object{
			"number":    "B-1",
			"signed":    today,
			"why":       "服务对象增加",
			"milestone": sim.Object{"name": "追加", "due": today, "items": items},
		}}).Must()
		acceptInFull(s, s.C, 3)
		require.True(s, s.C.At("contract_change"), "its notice does not wait for the review")
		requireNotAlone(s, s.C, 3, 3, "补充合同 B-1 增加 40,000.00 元")
	})
}

func TestAShorterTermIsNotPaidAlone(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := approveYear(s)
		s.Sign(c, sim.Object{"from": s.W.Today().String(), "until": s.W.Today().String()})
		acceptInFull(s, c, 1)
		requireNotAlone(s, c, 1, 1, "短于批准的")
	})
}

func TestAYearThatIsAcceptedAtOnceIsNotPaidAlone(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := approveYear(s)
		s.Sign(c, nil)
		advanceToService(s, c)
		change := sim.Object{"milestone": 1, "due": s.W.Today().String(), "why": "提前完成"}
		s.Clerk().Post("/contracts/"+s.ContractOf(c).ID+"/entries", sim.Object{"change": change}).Must()
		acceptInFull(s, c, 1)
		requireNotAlone(s, c, 3, 1, "早于合同进度")
	})
}

func TestACorrectedSigningIsComparedWithTheApprovedTerm(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := approveYear(s)
		s.Sign(c, sim.Object{"from": s.W.Today().String(), "until": s.W.Today().String()})
		until := s.W.Today().AddDays(1).String()
		sim.CorrectAndConfirm(c, sim.Object{"until": until})
		require.Equal(t, until, s.ContractOf(c).Terms.Term.Until)
		require.Contains(t, s.ContractOf(c).Lines[0].Demands, "短于批准的")
	})
}

func TestAYearWithoutAContractThatIsPaidAtOnceIsListed(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := s.File(4000, sim.Object{"until": s.W.Today().AddDays(364).String()})
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 4000).Must()
		s.Pay(c, "0012").Must()
		require.Contains(t, sim.PaymentWarnings(c), "早于批准的进度")
	})
}

func TestAGrantThatIsEndedAndSettledInFullIsNotPaidAlone(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, _ := signGrant(s.ScriptedTender, false)
		require.Empty(s, sim.PaymentWarnings(c))

		s.Answer(c, "midterm", procedure.Revoke, nil).Must()
		s.Answer(c, "settlement", "submit", sim.Object{"spent": 50_000_00}).Must()
		requireNotAlone(s, c, 3, 3, "早于合同进度")
	})
}

func TestAReversedPaymentLeavesNoClaimThatAllIsPaid(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, day := signForOneDay(s)
		s.W.Advance(sim.AtHour(day, 15))
		acceptInBook(s, c)
		s.Enter(s.Clerk(), c, "payment", sim.Object{"milestone": 1, "fen": 40_000_00, "voucher": "P-1"}).Must()
		s.Enter(s.W.Actor(s.Street, procedure.StreetHead), c, "undo", sim.Object{"seq": 3, "why": "银行退回"}).Must()

		require.Equal(t, procedure.Completed, c.Case.State)
		require.NotContains(t, c.Case.Result+c.Sentence.Text, "付清")
	})
}
