package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// inSupervisedStreet plays a script in a street whose district has one supervisor.
func inSupervisedStreet(t *testing.T, script func(s auditedStreet, supervisor *Actor)) {
	Story(t, func(w *World) {
		s := auditedStreet{w: w, street: w.Streets[0].Code}
		AppointOnly(w, s.street, procedure.StreetOffice)
		AppointOnly(w, s.street, procedure.StreetHead)
		script(s, AppointOnly(w, DistrictCode+"-ZFB", procedure.Supervision))
	})
}

func TestEnding_EveryRouteIsAuditedAndTold(t *testing.T) {
	inSupervisedStreet(t, func(s auditedStreet, supervisor *Actor) {
		w, uses := s.w, 0
		requireReported := func(c *Case, what, confirmer string) {
			uses++
			told := MessagesOf(supervisor, notify.Update)
			require.Len(t, told, uses)
			RequireWords(t, told[0], c.Number, w.Operator.Name, what, confirmer)
			var log record.Page[record.AuditEntry]
			w.Auditor.Get("/deeds?kind=intervention").Into(&log)
			require.Len(t, log.Items, uses)
			last := log.Items[0]
			require.Equal(t, []string{w.Operator.User, what, c.Number}, []string{last.By.User, last.What, last.Thing})
			require.Contains(t, last.Changes[1].After, confirmer)
		}
		c := s.file(1000)
		s.answer(c, "approval", procedure.Agree, nil).Must()
		back := Object{"action": procedure.ActSendBack, "opinion": "材料有误", "return_to": "approval", "mode": procedure.Rerun}
		Act(w.Operator, OpenTask(c, "acceptance").ID, back).Must()
		requireReported(c, "退回到环节", "没有经过")
		c.Act(w.Operator, Object{"action": procedure.ActTerminate, "opinion": "重复（某人复核）"}).Must().Repeat().Must()
		requireReported(c, "终止办件", "没有经过")

		c = s.file(1000)
		s.answer(c, "approval", procedure.Agree, nil).Must()
		proposeAndConfirm := func(body Object) {
			var proposal struct{ Pending string }
			events := len(c.Events)
			w.Operator.Post("/cases/"+c.Number+"/remedies", body).Into(&proposal)
			c.reread()
			require.Len(t, c.Events, events)
			supervisor.Post("/remedies/"+proposal.Pending+"/confirm", Object{"reason": "属实"}).Must()
			c.reread()
		}
		proposeAndConfirm(Object{"remedy": "send_back", "reason": "材料有误", "task": OpenTask(c, "acceptance").ID, "return_to": "approval", "mode": procedure.Rerun})
		requireReported(c, "退回到环节", supervisor.Name)
		w.LoseEngine()
		proposeAndConfirm(Object{"remedy": "terminate", "reason": "重复"})
		require.Equal(t, procedure.Terminated, c.Case.State)
		requireReported(c, "终止办件", supervisor.Name)
		require.Len(t, MessagesOf(supervisor, notify.Review), 2)
	})
}

func TestEnding_TheApplicantNeitherEndsNorConfirms(t *testing.T) {
	inSupervisedStreet(t, func(s auditedStreet, supervisor *Actor) {
		w := s.w
		fileAs := func(officer *Actor) *Case {
			DismissAll(w, s.street, procedure.StreetOffice)
			w.Actors = append(w.Actors, w.GivePost(w.NewActor(officer.User, officer.Name, s.street, procedure.StreetOffice)))
			return s.file(1000)
		}
		end := Object{"remedy": "terminate", "reason": "重复"}
		c := fileAs(w.Operator)
		s.answer(c, "approval", procedure.Agree, nil).Must()
		back := Object{"action": procedure.ActSendBack, "opinion": "材料有误", "return_to": "approval", "mode": procedure.Rerun}
		require.True(t, c.Act(w.Operator, Object{"action": procedure.ActTerminate, "opinion": "重复"}).Says("case.recused"))
		require.True(t, Act(w.Operator, OpenTask(c, "acceptance").ID, back).Says("case.recused"))
		require.True(t, w.Operator.Post("/cases/"+c.Number+"/remedies", end).Says("case.recused"))

		var proposal struct{ Pending string }
		w.Operator.Post("/cases/"+fileAs(supervisor).Number+"/remedies", end).Into(&proposal)
		require.True(t, supervisor.Post("/remedies/"+proposal.Pending+"/confirm", Object{"reason": "属实"}).Says("case.recused"))
	})
}
