package purchases

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

func TestAColleagueInTheSamePostConfirmsWhatHeHasApproved(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		filer := sim.AppointOnly(s.w, s.street, procedure.StreetHead)
		colleague := s.w.Appoint(s.street, procedure.StreetHead)
		c := sim.MustFile(filer, "small-purchase", s.form(3000, nil))
		sim.SendAnswer(c, "approval", procedure.Agree, sim.Reply{By: colleague}).Must()

		raised := sim.Object{"amount": 4500_00, "supplier": "示例-别家"}
		preview := sim.PreviewCorrection(c, filer, raised)
		require.Len(t, preview.Confirmers, 1)
		require.Equal(t, []string{colleague.Name}, preview.Confirmers[0].People)
		sim.Correct(c, filer, raised).Must()
		s.refused(sim.Say(filer, sim.OpenTask(c, procedure.ConfirmationStage).ID, procedure.Agree), "task.recused")
		require.EqualValues(t, 3000_00, c.Form()["amount"])
	})
}

func TestACorrectorDoesNotApproveHisOwnValues(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		head := sim.AppointOnly(s.w, s.street, procedure.StreetHead)
		c := s.file(3000, nil)
		both := sim.SecondPost(s.w, head, s.street, procedure.StreetOffice, s.w.Today().String())
		sim.Correct(c, both, sim.Object{"amount": 4900_00}).Must()

		task := sim.OpenTask(c, "approval")
		require.NotEqual(t, procedure.StreetHead, task.Holder.Role, "the task has gone to the post above")
		require.Contains(t, task.Recused.Why, "更正过")
		require.Contains(t, c.Sentence.Text, "代为办理「"+task.Title+"」")
		require.False(t, sim.Say(head, task.ID, procedure.Agree).OK())
	})
}

func TestTheSuperiorAndNotThePayerConfirmsInAClosedCase(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		cashier := s.appointToFinance(s.street, "出纳")
		c := s.file(4500, sim.Object{"version": 2})
		s.answer(c, "approval", "agree", nil).Must()
		s.accept(c, 4000).Must()
		paid := sim.WholeForm(c, sim.Object{"paid_on": s.w.Today().String(), "voucher": "0012"})
		tasks := c.OpenTasks()
		own := tasks[slices.IndexFunc(tasks, func(t cases.TaskView) bool {
			return t.Holder.Role == procedure.StreetCashier
		})]
		sim.Act(cashier, own.ID, sim.Object{"action": "answer", "answer": "paid", "form": paid}).Must()
		s.correctAndConfirm(c, sim.Object{"final": 4400_00}, procedure.StreetHead)
	})
}

func TestASmallPurchaseIsNotPaidWhileItsSupplierIsCorrected(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		head := sim.AppointOnly(s.w, s.street, procedure.StreetHead)
		c := s.file(3000, nil)
		s.answer(c, "approval", "agree", nil).Must()
		s.accept(c, 2900).Must()
		findings := sim.RequireWords(t, sim.PayersFindings(c, "payment"), head.Name, "负责人审批", "3,000.00 元")
		require.NotContains(t, findings, "payment.above_approval")

		sim.Correct(c, s.clerk(), sim.Object{"supplier": "示例-别家"}).Must()
		s.refused(s.pay(c, "0012"), "correction.holds")
		sim.ConfirmCorrection(c)
		s.pay(c, "0012").Must()
	})
}
