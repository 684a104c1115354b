package payments

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func TestDuties_ANewCashierGetsAPaymentOfTheVacancy(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		c, _ := signGrant(s, false)
		s.Answer(c, "midterm", "agree", nil).Must()
		require.Empty(t, s.W.ReadPage(c.Number).Duties)
		task := sim.DeskTasksOf(s.Clerk(), c.Number)[0].Task
		cashier := s.AppointToFinance(s.Street, "出纳")
		duties := sim.DutiesOf(cashier)
		require.Len(t, duties, 1)
		require.EqualValues(t, 15_000_00, duties[0].Payment.Fen)
		require.Equal(t, task.Day, duties[0].Day)

		s.W.Advance(task.Due.AddDate(0, 0, 1))
		s.W.RunPeriodicWork()
		require.False(t, s.W.Operator.Get("/incidents?kind=overdue").Mentions(duties[0].Title), "the task is reported")
		s.Enter(cashier, c, "payment", sim.Object{"milestone": 2, "fen": 15_000_00, "voucher": "P-2"}).Must()
		require.Empty(t, sim.DutiesOf(cashier))
		require.False(t, c.At(task.Stage))
	})
}

func TestDuties_MoreTimeForATaskHidesNoDayOfTheContract(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		cashier := s.AppointToFinance(s.Street, "出纳")
		c, _ := signGrant(s, false)
		s.Answer(c, "midterm", "agree", nil).Must()
		require.Empty(t, sim.DutiesOf(cashier))
		task := sim.DeskTasksOf(cashier, c.Number)[0].Task
		sim.Act(s.W.Operator, task.ID, sim.Object{"action": procedure.ActExtend, "days": 2, "opinion": "等待拨款。"}).Must()
		duties := sim.DutiesOf(cashier)
		require.Len(t, duties, 1)
		require.Equal(t, []string{task.Day, task.ID}, []string{duties[0].Day, duties[0].Task})
	})
}

func TestDuties_ASuccessorIsToldTheDayOfThePayment(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w, cashier := s.W, s.AppointToFinance(s.Street, "出纳")
		c := s.File(3000, sim.Object{"supplier": "示例-东风商行"})
		s.Answer(c, "approval", "agree", nil).Must()
		s.Answer(c, "acceptance", "submit", sim.Object{"accepted_on": w.Today().String(), "final": 2800_00}).Must()
		first := sim.DeskTasksOf(cashier, c.Number)[0].Task
		w.Advance(first.Due.AddDate(0, 0, 6))
		w.Dismiss(cashier)
		w.RunPeriodicWork()
		require.False(t, w.Operator.Get("/incidents").Must().Mentions("出纳"), "the office can pay")
		require.NotContains(t, w.ReadPage(c.Number).Sentence.Text, "无人可办")
		require.False(t, w.ReadPage(c.Number).Case.Unmanned)
		successor := w.Appoint(s.Street, procedure.StreetCashier)
		w.RunPeriodicWork()

		row := sim.DeskTasksOf(successor, c.Number)[0]
		require.Equal(t, sim.AddWorkingDays(w.Today(), 1).String(), row.Task.Day, "he is not late himself")
		require.Equal(t, first.Day, row.PayBy.Day)
		require.Equal(t, sim.DeskTasksOf(s.Clerk(), c.Number)[0].Task.Left, row.PayBy.Left)
		require.Contains(t, strings.Join(sim.MessagesOf(successor, notify.Opened), ""), w.Today().AddDays(-7).Long())
	})
}

func TestDuties_NobodyIsBlamedForAPaymentThatWasLateBeforeHisTurn(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w := s.W
		cashier := s.AppointToFinance(s.Street, "出纳")
		head := s.W.Actor(s.Street, procedure.StreetHead)
		s.W.Actor(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice) // a late review is reported to it
		c := signWithAdvance(s)
		w.Advance(sim.AtHour(sim.AddWorkingDays(s.ContractOf(c).Stages[0].PayBy, 3), 10))
		s.Enter(head, c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), 2), 10))
		requireNoBlame := func(title string) {
			w.RunPeriodicWork()
			report := slicex.First(sim.MessagesOf(head, notify.Escalated), func(m string) bool {
				return strings.Contains(m, title)
			})
			require.Contains(t, report, "到达本环节时已超期")
			require.NotContains(t, report, "没有按期办理")
			require.Regexp(t, title+`」?超期[^"]*流转至[^"]*出纳）时已超期`,
				string(w.Operator.Get("/incidents?kind=overdue").Must().Body))
		}
		requireNoBlame("「支付」")

		s.Enter(cashier, c, "payment", sim.Object{"milestone": 1, "fen": 10_000_00, "voucher": "P-1"}).Must()
		s.Enter(s.Clerk(), c, "acceptance", purchases.AcceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		s.Enter(cashier, c, "payment", sim.Object{"milestone": 2, "fen": 30_000_00, "voucher": "P-2"}).Must()
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), 50), 10))
		s.Enter(head, c, "undo", sim.Object{"seq": s.ContractOf(c).Lines[0].Seq, "why": "银行退回，账号有误"}).Must()
		requireNoBlame("支付“全部完成”")
	})
}

func TestDuties_APaymentBeginsWithTheReviewThatAllowsIt(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		s.W.Actor(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice) // a late review is reported to it
		c := signWithAdvance(s)
		s.W.Advance(s.W.Now().AddDate(0, 0, 50))
		require.Equal(t, []string{"验收“全部完成”"}, dutyTitles(s.Clerk()))
		s.Enter(s.W.Actor(s.Street, procedure.StreetHead), c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		advance := sim.DutiesOf(s.AppointToFinance(s.Street, "出纳"))[0]
		require.Equal(t, s.W.Today(), calendar.DateOf(advance.Since))
	})
}
