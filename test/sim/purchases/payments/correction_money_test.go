package payments

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestAColleagueInTheSamePostConfirmsWhatHeHasApproved(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		filer := sim.AppointOnly(s.W, s.Street, procedure.StreetHead)
		colleague := s.W.Appoint(s.Street, procedure.StreetHead)
		c := sim.MustFile(filer, "small-purchase", s.Form(3000, nil))
		sim.SendAnswer(c, "approval", procedure.Agree, sim.Reply{By: colleague}).Must()

		raised := sim.Object{"amount": 4500_00, "supplier": "示例-别家"}
		preview := sim.PreviewCorrection(c, filer, raised)
		require.Len(t, preview.Confirmers, 1)
		require.Equal(t, []string{colleague.Name}, preview.Confirmers[0].People)
		sim.Correct(c, filer, raised).Must()
		s.Refused(sim.Say(filer, sim.OpenTask(c, procedure.ConfirmationStage).ID, procedure.Agree), "task.recused")
		require.EqualValues(t, 3000_00, c.Form()["amount"])
	})
}

func TestACorrectorDoesNotApproveHisOwnValues(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		head := sim.AppointOnly(s.W, s.Street, procedure.StreetHead)
		c := s.File(3000, nil)
		both := sim.SecondPost(s.W, head, s.Street, procedure.StreetOffice, s.W.Today().String())
		sim.Correct(c, both, sim.Object{"amount": 4900_00}).Must()

		task := sim.OpenTask(c, "approval")
		require.NotEqual(t, procedure.StreetHead, task.Holder.Role, "the task has gone to the post above")
		require.Contains(t, task.Recused.Why, "更正过")
		require.Contains(t, c.Sentence.Text, "代为办理「"+task.Title+"」")
		require.False(t, sim.Say(head, task.ID, procedure.Agree).OK())
	})
}

func TestTheSuperiorAndNotThePayerConfirmsInAClosedCase(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		cashier := s.AppointToFinance(s.Street, "出纳")
		c := s.File(4500, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 4000).Must()
		paid := sim.WholeForm(c, sim.Object{"paid_on": s.W.Today().String(), "voucher": "0012"})
		tasks := c.OpenTasks()
		own := tasks[slices.IndexFunc(tasks, func(t cases.TaskView) bool {
			return t.Holder.Role == procedure.StreetCashier
		})]
		sim.Act(cashier, own.ID, sim.Object{"action": "answer", "answer": "paid", "form": paid}).Must()
		s.CorrectAndConfirm(c, sim.Object{"final": 4400_00}, procedure.StreetHead)
	})
}

func TestASmallPurchaseIsNotPaidWhileItsSupplierIsCorrected(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		head := sim.AppointOnly(s.W, s.Street, procedure.StreetHead)
		c := s.File(3000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.Accept(c, 2900).Must()
		findings := sim.RequireWords(t, sim.PayersFindings(c, "payment"), head.Name, "负责人审批", "3,000.00 元")
		require.NotContains(t, findings, "payment.above_approval")

		sim.Correct(c, s.Clerk(), sim.Object{"supplier": "示例-别家"}).Must()
		s.Refused(s.Pay(c, "0012"), "correction.holds")
		sim.ConfirmCorrection(c)
		s.Pay(c, "0012").Must()
	})
}
