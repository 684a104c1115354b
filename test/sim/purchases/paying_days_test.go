package purchases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
	"gongzhi/test/sim"
)

func TestDuties_ANewCashierGetsAPaymentOfTheVacancy(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.filing = sim.Object{"version": 3}
		c, _ := s.signGrant(false)
		s.answer(c, "midterm", "agree", nil).Must()
		require.Empty(t, s.w.ReadPage(c.Number).Duties)
		task := sim.DeskTasksOf(s.clerk(), c.Number)[0].Task
		cashier := s.appointToFinance(s.street, "出纳")
		duties := sim.DutiesOf(cashier)
		require.Len(t, duties, 1)
		require.EqualValues(t, 15_000_00, duties[0].Payment.Fen)
		require.Equal(t, task.Day, duties[0].Day)

		s.w.Advance(task.Due.AddDate(0, 0, 1))
		s.w.RunPeriodicWork()
		require.False(t, s.w.Operator.Get("/incidents?kind=overdue").Mentions(duties[0].Title), "the task is reported")
		s.enter(cashier, c, "payment", sim.Object{"milestone": 2, "fen": 15_000_00, "voucher": "P-2"}).Must()
		require.Empty(t, sim.DutiesOf(cashier))
		require.False(t, c.At(task.Stage))
	})
}

func TestDuties_MoreTimeForATaskHidesNoDayOfTheContract(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		cashier := s.appointToFinance(s.street, "出纳")
		c, _ := s.signGrant(false)
		s.answer(c, "midterm", "agree", nil).Must()
		require.Empty(t, sim.DutiesOf(cashier))
		task := sim.DeskTasksOf(cashier, c.Number)[0].Task
		sim.Act(s.w.Operator, task.ID, sim.Object{"action": procedure.ActExtend, "days": 2, "opinion": "等待拨款。"}).Must()
		duties := sim.DutiesOf(cashier)
		require.Len(t, duties, 1)
		require.Equal(t, []string{task.Day, task.ID}, []string{duties[0].Day, duties[0].Task})
	})
}

func TestDuties_ASuccessorIsToldTheDayOfThePayment(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		w, cashier := s.w, s.appointToFinance(s.street, "出纳")
		c := s.file(3000, sim.Object{"version": 2, "supplier": "示例-东风商行"})
		s.answer(c, "approval", "agree", nil).Must()
		s.answer(c, "acceptance", "submit", sim.Object{"accepted_on": w.Today().String(), "final": 2800_00}).Must()
		first := sim.DeskTasksOf(cashier, c.Number)[0].Task
		w.Advance(first.Due.AddDate(0, 0, 6))
		w.Dismiss(cashier)
		w.RunPeriodicWork()
		require.False(t, w.Operator.Get("/incidents").Must().Mentions("出纳"), "the office can pay")
		require.NotContains(t, w.ReadPage(c.Number).Sentence.Text, "无人可办")
		require.False(t, w.ReadPage(c.Number).Case.Unmanned)
		successor := w.Appoint(s.street, procedure.StreetCashier)
		w.RunPeriodicWork()

		row := sim.DeskTasksOf(successor, c.Number)[0]
		require.Equal(t, w.Today().String(), row.Task.Day, "he is not late himself")
		require.Equal(t, first.Day, row.PayBy.Day)
		require.Equal(t, sim.DeskTasksOf(s.clerk(), c.Number)[0].Task.Left, row.PayBy.Left)
		require.Contains(t, strings.Join(sim.MessagesOf(successor, notify.Opened), ""), w.Today().AddDays(-7).Long())
	})
}

func TestDuties_NobodyIsBlamedForAPaymentThatWasLateBeforeHisTurn(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		w, cashier, head := s.w, s.appointToFinance(s.street, "出纳"), s.w.Actor(s.street, procedure.StreetHead)
		s.w.Actor(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice) // a late review is reported to it
		c := s.signWithAdvance()
		w.Advance(sim.AtHour(sim.AddWorkingDays(s.contractOf(c).Stages[0].PayBy, 3), 10))
		s.enter(head, c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), 2), 10))
		requireNoBlame := func(title string) {
			w.RunPeriodicWork()
			report := slicex.First(sim.MessagesOf(head, notify.Escalated), func(m string) bool {
				return strings.Contains(m, title)
			})
			require.Contains(t, report, "轮到这一步时已经超期")
			require.NotContains(t, report, "没有按期办理")
			require.Regexp(t, title+`」?超期[^"]*轮到[^"]*出纳）时已经超期`,
				string(w.Operator.Get("/incidents?kind=overdue").Must().Body))
		}
		requireNoBlame("「支付」")

		s.enter(cashier, c, "payment", sim.Object{"milestone": 1, "fen": 10_000_00, "voucher": "P-1"}).Must()
		s.enter(s.clerk(), c, "acceptance", acceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		s.enter(cashier, c, "payment", sim.Object{"milestone": 2, "fen": 30_000_00, "voucher": "P-2"}).Must()
		w.Advance(sim.AtHour(sim.AddWorkingDays(w.Today(), 50), 10))
		s.enter(head, c, "undo", sim.Object{"seq": s.contractOf(c).Lines[0].Seq, "why": "银行退回，账号有误"}).Must()
		requireNoBlame("支付“全部完成”")
	})
}

func TestDuties_APaymentBeginsWithTheReviewThatAllowsIt(t *testing.T) {
	playSmall(t, func(s scriptedSmall) {
		s.w.Actor(sim.DistrictCode+"-ZFB", procedure.GovernmentOffice) // a late review is reported to it
		c := s.signWithAdvance()
		s.w.Advance(s.w.Now().AddDate(0, 0, 50))
		require.Equal(t, []string{"验收“全部完成”"}, dutyTitles(s.clerk()))
		s.enter(s.w.Actor(s.street, procedure.StreetHead), c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		advance := sim.DutiesOf(s.appointToFinance(s.street, "出纳"))[0]
		require.Equal(t, s.w.Today(), calendar.DateOf(advance.Since))
	})
}
