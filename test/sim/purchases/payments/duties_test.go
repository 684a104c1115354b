package payments

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

func countsOf(a *sim.Actor) (counts record.Counts) {
	a.Get("/tasks/counts").Must().Into(&counts)
	return counts
}

func dutyTitles(a *sim.Actor) []string {
	return slicex.Map(sim.DutiesOf(a), func(d awaited.DutyView) string { return d.Title })
}

func TestDuties_AnAdvanceIsListedRemindedAndEscalatedUntilItIsPaid(t *testing.T) {
	purchases.PlayTender(t, func(script *purchases.ScriptedTender) {
		world, cashier := script.W, script.AppointToFinance(script.Street, "出纳")
		first, _ := script.SignHalves()
		require.Len(t, sim.DutiesOf(cashier), 1)
		advance := sim.DutiesOf(cashier)[0]
		payee := script.ContractOf(script.C).Terms.Provider.Name
		require.Equal(t, &awaited.Payment{Fen: 360_000_00, Payee: payee}, advance.Payment)
		require.Equal(t, []int{0, 1}, []int{countsOf(cashier).Todo, countsOf(cashier).Duties})
		require.Equal(t, []string{"登记公告的发布情况"}, dutyTitles(script.Clerk()))
		require.Empty(t, sim.ViolationsOf(world, world.CheckDesks))
		hidden := sim.PlantedFault{On: "GET /duties", From: `(?s).+`, To: "[]"}
		require.Contains(t, sim.ViolationsWithFault(script.C, hidden, world.CheckDesks), "desk.payment")
		require.Contains(t, sim.ViolationsWithFault(script.C, hidden, func() {
			world.CheckDutyShown(advance.Page, cashier)
		}), "desk.duty")

		script.Hear(first, procedure.Satisfied, "按时上门")
		script.Enter(script.Clerk(), script.C, "acceptance",
			purchases.AcceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		require.Equal(t, &awaited.Payment{Fen: 270_000_00, Payee: payee},
			sim.DeskTasksOf(cashier, script.C.Number)[0].Payment)
		require.Equal(t, []string{advance.Title}, dutyTitles(cashier),
			"the task asks for the period, and not for the advance")
		noTasks := sim.PlantedFault{On: "GET /tasks ", From: `(?s).+`, To: "{}"}
		require.Contains(t, sim.ViolationsWithFault(script.C, noTasks, world.CheckDesks), "desk.task")

		for n := range 3 {
			world.Advance(sim.AtHour(sim.AddWorkingDays(script.ContractOf(script.C).Stages[0].PayBy, 3+n), 10))
			world.RunPeriodicWork()
		}
		head := world.Actor(script.Street, procedure.StreetHead)
		told := func(a *sim.Actor, kind notify.Kind) int {
			return strings.Count(strings.Join(sim.MessagesOf(a, kind), ""), advance.Title)
		}
		require.Equal(t, []int{1, 3}, []int{told(cashier, notify.Red), told(cashier, notify.Daily)})
		require.Equal(t, 1, told(head, notify.Escalated))
		for _, digest := range sim.MessagesOf(head, notify.Weekly) {
			require.Greater(t, strings.Count(digest, "· "), strings.Count(digest, advance.Title),
				"the advance alone causes no digest: %s", digest)
		}
		require.True(t, head.Get("/duties?box=overdue").Mentions(advance.Title))
		require.False(t, world.Auditor.Get("/duties?box=overdue").Mentions(advance.Title))
		require.True(t, world.Operator.Get("/incidents?kind=overdue").Mentions(advance.Title))
		onPage := slicex.First(world.ReadPage(script.C.Number).Duties, func(d awaited.DutyView) bool {
			return d.Title == advance.Title
		})
		require.Equal(t, []string{advance.ID, procedure.CardRed}, []string{onPage.ID, onPage.Card})
		require.Nil(t, onPage.Payment, "the reader does not hold it")

		world.Dismiss(cashier)
		require.Contains(t, dutyTitles(script.Clerk()), advance.Title)
		script.Enter(script.Clerk(), script.C, "payment", sim.Object{
			"milestone": 1,
			"fen":       360_000_00,
			"voucher":   "P-1",
		}).Must()
		world.RunPeriodicWork()
		require.NotContains(t, dutyTitles(script.Clerk()), advance.Title)
		require.False(t, world.Operator.Get("/incidents?kind=overdue").Mentions(advance.Title))
	})
}

func TestDuties_ALateAcceptanceAndAPaymentThatCameBackAreListed(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w := s.W
		cashier := s.AppointToFinance(s.Street, "出纳")
		head := s.W.Actor(s.Street, procedure.StreetHead)
		c := signWithAdvance(s)
		require.Empty(t, w.ReadPage(c.Number).Duties, "a task asks for the review")
		w.RunPeriodicWork()
		require.Empty(t, sim.MessagesOf(head, notify.Funding), "the task has its own message")
		s.Enter(head, c, "review", sim.Object{"seq": 1, "approved": true}).Must()
		require.Empty(t, w.ReadPage(c.Number).Duties, "a task asks for the advance")
		s.Enter(cashier, c, "payment", sim.Object{"milestone": 1, "fen": 10_000_00, "voucher": "P-1"}).Must()

		w.Advance(w.Now().AddDate(0, 0, 50))
		acceptance := sim.DutiesOf(s.Clerk())[0]
		require.Equal(t, []string{
			procedure.CardRed,
			s.Task(c, "performance").ID,
		}, []string{acceptance.Card, acceptance.Task})
		require.Zero(t, countsOf(s.Clerk()).Duties, "it is counted as its task")

		s.Enter(s.Clerk(), c, "acceptance", purchases.AcceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		s.Enter(cashier, c, "payment", sim.Object{"milestone": 2, "fen": 30_000_00, "voucher": "P-2"}).Must()
		require.False(t, c.Open())
		s.Enter(head, c, "undo", sim.Object{"seq": s.ContractOf(c).Lines[0].Seq, "why": "银行退回，账号有误"}).Must()
		w.RunPeriodicWork()
		require.EqualValues(t, 30_000_00, sim.DutiesOf(cashier)[0].Payment.Fen)
		require.Len(t, w.ReadPage(c.Number).Duties, 1)
		require.Contains(t, sim.MessagesOf(cashier, notify.Opened)[0], "支付“全部完成”")

		w.Dismiss(cashier)
		sim.DismissAll(w, s.Street, procedure.StreetOffice)
		w.RunPeriodicWork()
		require.Contains(t, strings.Join(sim.MessagesOf(w.Operator, notify.Incident), ""), "「支付“全部完成”」无人可办")
	})
}

func TestDuties_TheRowOfABillShowsItsSumAndPayee(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		cashier := s.AppointToFinance(s.Street, "出纳")
		c := s.File(3000, sim.Object{"supplier": "示例-东风商行"})
		s.Answer(c, "approval", "agree", nil).Must()
		require.Nil(t, sim.DeskTasksOf(s.Clerk(), c.Number)[0].Payment)
		s.Answer(c, "acceptance", "submit", sim.Object{"accepted_on": s.W.Today().String(), "final": 2800_00}).Must()
		payment := sim.DeskTasksOf(cashier, c.Number)[0].Payment
		require.EqualValues(t, 2800_00, payment.Fen)
		require.Equal(t, "示例-东风商行", payment.Payee)
	})
}

func TestDuties_AFinalAccountHidesNoEarlierPayment(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		cashier := s.AppointToFinance(s.Street, "出纳")
		first, _ := s.SignHalves()
		s.Enter(cashier, s.C, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		s.Hear(first, procedure.Satisfied, "按时上门")
		s.Enter(s.Clerk(), s.C, "acceptance", purchases.AcceptanceOf(2, sim.Object{"verdict": "passed"})).Must()
		due := s.ContractOf(s.C).Stages[1].PayBy
		s.W.Advance(sim.AtHour(due.AddDays(3), 10))
		s.Enter(s.Clerk(), s.C, "termination", sim.Object{
			"ground": "agreement",
			"why":    "对方已经停业",
			"earned": 180_000_00,
		}).Must()
		s.Answer(s.C, "termination", "publish", sim.Object{}).Must()
		require.Greater(t, s.Task(s.C, "final_account").Day, due.String())
		require.Equal(t, []string{due.String()},
			slicex.Map(sim.DutiesOf(cashier), func(d awaited.DutyView) string { return d.Day }))
	})
}

func TestDuties_ATaskWhoseDayHasMovedKeepsItsSum(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		c, _ := signGrant(s, false)
		firstPayment := s.ContractOf(c).Lines[0].Seq
		s.Answer(c, "midterm", "agree", nil).Must()
		task := sim.DeskTasksOf(s.Clerk(), c.Number)[0].Task
		s.Enter(s.Clerk(), c, "undo", sim.Object{"seq": firstPayment, "why": "银行退回，账号有误"}).Must()
		sim.Act(s.W.Operator, task.ID, sim.Object{"action": procedure.ActExtend, "days": 2, "opinion": "等待拨款。"}).Must()
		row := slicex.First(sim.DeskTasksOf(s.Clerk(), c.Number), func(r cases.TaskRow) bool {
			return r.Task.ID == task.ID
		})
		require.EqualValues(t, 15_000_00, row.Payment.Fen)
		require.Contains(t, dutyTitles(s.Clerk()), "支付“"+s.ContractOf(c).Stages[0].Name+"”")
	})
}
