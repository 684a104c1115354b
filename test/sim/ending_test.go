package sim

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// withSupervisor plays a script in a district that has one supervisor.
func withSupervisor(t *testing.T, script func(w *World, supervisor *Actor)) {
	Story(t, func(w *World) {
		StaffDepartments(w)
		script(w, AppointOnly(w, GovernmentOffice, procedure.Supervision))
	})
}

// fileAndAccept returns an admission that has passed its formal review.
func fileAndAccept(w *World) *Case {
	c := Apply(w, w.Actor(StatisticsBureau, procedure.DepartmentClerk))
	SendAnswer(c, "formal-review", procedure.Accept, Reply{}).Must()
	return c
}

func TestEnding_NeedsASecondPersonAndIsAuditedAndTold(t *testing.T) {
	withSupervisor(t, func(w *World, supervisor *Actor) {
		uses := 0
		requireReported := func(c *Case, what string) {
			uses++
			told := MessagesOf(supervisor, notify.Update)
			require.Len(t, told, uses)
			RequireWords(t, told[0], c.Number, w.Operator.Name, what, supervisor.Name)
			var log record.Page[record.AuditEntry]
			w.Auditor.Get("/deeds?kind=intervention").Into(&log)
			require.Len(t, log.Items, uses)
			last := log.Items[0]
			require.Equal(t, []string{w.Operator.User, what, c.Number}, []string{last.By.User, last.What, last.Thing})
			require.Contains(t, last.Changes[1].After, supervisor.Name)
		}
		c := fileAndAccept(w)
		back := Object{
			"action":    procedure.ActSendBack,
			"opinion":   "材料有误",
			"return_to": "formal-review",
			"mode":      procedure.Rerun,
		}
		require.True(t, Act(w.Operator, c.OpenTasks()[0].ID, back).Says("action.needs_review"))
		require.True(t,
			c.Act(w.Operator, Object{"action": procedure.ActTerminate, "opinion": "重复"}).Says("action.needs_review"))

		proposeAndConfirm := func(body Object) {
			var proposal struct{ Pending string }
			events := len(c.Events)
			w.Operator.Post("/cases/"+c.Number+"/remedies", body).Into(&proposal)
			c.reread()
			require.Len(t, c.Events, events)
			supervisor.Post("/remedies/"+proposal.Pending+"/confirm", Object{"reason": "属实"}).Must()
			c.reread()
		}
		proposeAndConfirm(Object{
			"remedy":    "send_back",
			"reason":    "材料有误",
			"task":      c.OpenTasks()[0].ID,
			"return_to": "formal-review",
			"mode":      procedure.Rerun,
		})
		requireReported(c, "退回到环节")
		w.LoseEngine()
		proposeAndConfirm(Object{"remedy": "terminate", "reason": "重复"})
		require.Equal(t, procedure.Terminated, c.Case.State)
		requireReported(c, "终止办件")
		require.Len(t, MessagesOf(supervisor, notify.Review), 2)
	})
}

func TestEnding_AReturnIsToldToEveryHolder(t *testing.T) {
	withSupervisor(t, func(w *World, _ *Actor) {
		c := fileAndAccept(w)
		tasks := c.OpenTasks()
		require.Greater(t, len(tasks), 1)
		w.Advance(w.Now().Add(time.Hour))
		back := Object{
			"action":    procedure.ActSendBack,
			"opinion":   "材料有误",
			"return_to": "formal-review",
			"mode":      procedure.Rerun,
		}
		c.intervene(w.Operator, remedyOf(tasks[len(tasks)-1].ID, back)).Must()
		for _, task := range tasks {
			told := strings.Join(MessagesOf(w.Actor(task.Holder.Unit, task.Holder.Role), notify.Update), "")
			require.Equal(t, 1, strings.Count(told, "「"+task.Title+"」无需继续办理（已由运行监控退回重办）"), task.Holder)
		}
	})
}

func TestEnding_TheApplicantNeitherEndsNorConfirms(t *testing.T) {
	withSupervisor(t, func(w *World, supervisor *Actor) {
		fileAs := func(officer *Actor) *Case {
			DismissAll(w, StatisticsBureau, procedure.DepartmentClerk)
			w.Actors = append(w.Actors,
				w.GivePost(w.NewActor(officer.User, officer.Name, StatisticsBureau, procedure.DepartmentClerk)))
			return fileAndAccept(w)
		}
		end := Object{"remedy": "terminate", "reason": "重复"}
		c := fileAs(w.Operator)
		back := Object{
			"action":    procedure.ActSendBack,
			"opinion":   "材料有误",
			"return_to": "formal-review",
			"mode":      procedure.Rerun,
		}
		require.True(t,
			c.Act(w.Operator, Object{"action": procedure.ActTerminate, "opinion": "重复"}).Says("case.recused"))
		RequireWords(t, Act(w.Operator, c.OpenTasks()[0].ID, back).String(), "403", "应当回避")
		require.True(t, w.Operator.Post("/cases/"+c.Number+"/remedies", end).Says("case.recused"))

		var proposal struct{ Pending string }
		w.Operator.Post("/cases/"+fileAs(supervisor).Number+"/remedies", end).Into(&proposal)
		require.True(t,
			supervisor.Post("/remedies/"+proposal.Pending+"/confirm", Object{"reason": "属实"}).Says("case.recused"))
	})
}
