package purchases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/procedure"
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
		successor := w.Appoint(s.street, procedure.StreetCashier)
		w.RunPeriodicWork()

		row := sim.DeskTasksOf(successor, c.Number)[0]
		require.Equal(t, w.Today().String(), row.Task.Day, "he is not late himself")
		require.Equal(t, first.Day, row.PayBy.Day)
		require.Equal(t, sim.DeskTasksOf(s.clerk(), c.Number)[0].Task.Left, row.PayBy.Left)
		require.Contains(t, strings.Join(sim.MessagesOf(successor, notify.Opened), ""), w.Today().AddDays(-7).Long())
	})
}
