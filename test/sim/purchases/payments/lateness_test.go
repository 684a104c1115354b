package payments

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
	"gongzhi/test/sim/purchases"
)

// signForOneDay returns a purchase with a contract for one day's work, and that day.
func signForOneDay(s purchases.ScriptedSmall) (*sim.Case, calendar.Date) {
	s.W.Model.Mixed = true // so that the rules on time are checked
	from := s.W.Today().AddDays(20)
	c := s.File(40_000, sim.Object{
		"quotes": purchases.OtherQuotes(41_000, 42_000),
		"from":   from.String(),
		"until":  from.String(),
	})
	s.Answer(c, "approval", "agree", nil).Must()
	s.Answer(c, "meeting", "agree", nil).Must()
	s.Task(c, "signing")
	s.Answer(c, "signing", "submit", sim.Object{"signed_on": s.W.Today().String(), "contract_no": "HT-7"}).Must()
	return c, from
}

// missPayment returns a purchase with a contract whose payment is four days overdue, and the day of that payment.
func missPayment(s purchases.ScriptedSmall) (*sim.Case, calendar.Date) {
	c, from := signForOneDay(s)
	s.W.Advance(from.Start().Add(15 * time.Hour))
	acceptInBook(s, c)
	day := s.ContractOf(c).Stages[0].PayBy
	s.W.Advance(day.AddDays(4).Start().Add(9 * time.Hour))
	return c, day
}

func acceptInBook(s purchases.ScriptedSmall, c *sim.Case) {
	s.Enter(s.Clerk(), c, "acceptance", purchases.AcceptanceOf(1, sim.Object{"verdict": "passed"})).Must()
}

func TestLateness_APaymentKeepsItsDayUntilTheHeadAgrees(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, day := missPayment(s)
		s.Enter(s.Clerk(), c, "undo", sim.Object{"seq": 2, "why": "日期有误"}).Must()
		acceptInBook(s, c)
		require.Equal(t, day.String(), s.Task(c, "performance").Day)
		require.Equal(t, procedure.CardRed, c.Case.Card)
		require.Contains(t, s.ContractOf(c).Dues[0].Note, "已逾期 4 日")
		require.Contains(t, string(s.W.Auditor.Get("/cases?altered=deadline_moved").Must().Body), c.Number)

		head, review := s.W.Actor(s.Street, procedure.StreetHead), sim.Object{"seq": 4, "approved": true}
		require.Equal(t, []string{"复核延后的付款期限"}, dutyTitles(head))
		require.Contains(t, string(head.Get("/contracts/reviews").Must().Body), "HT-7")
		require.Equal(t, 403, s.Enter(s.W.Appoint(s.Street, procedure.StreetOffice), c, "review", review).Status)
		s.Enter(head, c, "review", review).Must()
		book := s.ContractOf(c)
		require.False(t, book.Dues[0].Late)
		require.Len(t, book.Missed, 1)
		require.Contains(t, book.Missed[0], "完成并验收", "by the new day the work was late, and the payment is not")
		s.Answer(c, "performance", "booked", sim.Object{}).Must()
		require.Equal(t, book.Stages[0].PayBy.String(), s.Task(c, "performance").Day)
	})
}

func TestLateness_APaymentKeepsItsDayInANewBook(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, day := missPayment(s)
		book := s.ContractOf(c)
		s.Clerk().Post("/contracts/"+book.ID+"/entries", sim.Object{"void": sim.Object{"why": "登记有误"}}).Must()
		book.Terms.Provider.Code = purchases.ScriptedFirms[0].Code
		s.Clerk().Post("/contracts", book.Terms).Must()
		acceptInBook(s, c)
		require.Equal(t, day, s.ContractOf(c).Stages[0].PayBy)
	})
}

func TestLateness_AMovedDayOfPaymentIsNoticed(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c, _ := missPayment(s)
		s.Enter(s.Clerk(), c, "undo", sim.Object{"seq": 2, "why": "日期有误"}).Must()
		sim.PlantedFault{On: "GET /contracts/", From: `"pay_by":"\d+`, To: `"pay_by":"2040`}.Plant(c)
		require.Contains(t, sim.ViolationsOf(s.W, func() { acceptInBook(s, c) }), "time.payment")
	})
}

func TestLateness_SurvivesAnotherTopicAndTakingBack(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w := s.W
		w.Model.Mixed = true // so that the rules on time are checked
		c, hotline := definitions.FileReport(w, sim.Object{"topic": "井盖缺失等安全隐患"})
		w.Advance(w.Now().Add(25 * time.Hour))
		revision := sim.Reply{Opinion: "类别选错了。", Form: sim.WholeForm(c, sim.Object{"topic": "其他"})}
		sim.SendAnswer(c, c.OpenTasks()[0].Stage, "revise", revision).Must()
		total := slicex.First(c.Deadlines, func(d cases.DeadlineView) bool { return d.Clock == "total" })
		require.True(t, total.Deadline.Deadline.Due.After(w.Now()), "the remaining work has a new period")
		require.Equal(t, "已超期", total.StateName)

		for !c.At("dispatch") {
			sim.SendAnswer(c, c.OpenTasks()[0].Stage, "up", sim.Reply{Opinion: "办不了。"}).Must()
		}
		handler := w.Actor(sim.StatisticsBureau, procedure.DepartmentClerk)
		target := sim.Object{"unit": handler.Unit, "role": handler.Role}
		sim.Act(hotline, c.OpenTasks()[0].ID, sim.Object{"action": "answer", "answer": "assign", "target": target}).
			Must()
		receipt := c.OpenTasks()[0]
		sim.Say(handler, receipt.ID, "sign").Must()
		work := c.OpenTasks()[0]
		w.Advance(work.Due.Add(9 * time.Hour))
		sim.Act(handler, receipt.ID, sim.Object{"action": procedure.ActTakeBack, "opinion": "再看看。"}).Must()
		require.True(t, c.TaskByID(work.ID).Late)
		require.False(t, c.TaskByID(receipt.ID).Late)
	})
}

func TestLateness_InAPauseIsTakenBackByTheRealDay(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w := s.W
		c, hotline := definitions.FileReport(w, nil)
		sim.SendAnswer(c, "grid", "up", sim.Reply{Opinion: "办不了。"}).Must()
		day := w.Today().String()
		w.Advance(w.Now().AddDate(0, 0, 30))
		task := c.OpenTasks()[0]
		c.Act(hotline, sim.Object{"action": procedure.ActPause, "ground": "review", "opinion": "请专家评审。"}).Must()
		w.Observe()
		require.NotNil(t, c.TaskByID(task.ID).Missed)
		sim.SendAnswer(c, task.Stage, "solved", sim.Reply{Opinion: "已经办了。", Happened: day}).Must()
		require.Nil(t, c.TaskByID(task.ID).Missed)
	})
}
