package payments

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/purchases"
)

// acceptEarly accepts the milestone that ends on a day, while the community is still asked for its opinion.
func acceptEarly(s *purchases.ScriptedTender, c *sim.Case, end calendar.Date, milestone int, verdict sim.Object) {
	s.W.Advance(end.End().Add(9 * time.Hour))
	s.Task(c, "opinion")
	s.Enter(s.Clerk(), c, "acceptance", purchases.AcceptanceOf(milestone, verdict)).Must()
}

// acceptEarlyInSilence accepts the first half of a contract early, and lets the community's time run out.
func acceptEarlyInSilence(s *purchases.ScriptedTender) {
	first, _ := s.SignHalves()
	acceptEarly(s, s.C, first, 2, sim.Object{"verdict": "passed"})
	s.Task(s.C, "accepted")
	s.W.Housekeep()
	s.W.Observe()
}

func TestEarlyAcceptance_EndsItsTaskAfterSilence(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		acceptEarlyInSilence(s)
		require.Equal(t, []string{"payment"}, sim.OpenStageNames(s.C))
		require.Equal(t, s.ContractOf(s.C).Stages[1].PayBy.String(), s.Task(s.C, "payment").Day)
		sim.RequireWords(t, s.Public("/cg/"+s.C.Number), "服务对象 20 人参加验收")
	})
}

func TestEarlyEntries_EndTheirTasksUnlessTheCommunityObjects(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		first, last := s.SignHalves()
		cashier := s.AppointToFinance(s.Street, "出纳")
		s.Enter(cashier, s.C, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		acceptEarly(s, s.C, first, 2, sim.Object{"verdict": "passed"})
		s.Enter(cashier, s.C, "payment", sim.Object{"milestone": 2, "fen": 270_000_00, "voucher": "P-2"}).Must()
		before := s.C.Form()
		s.Answer(s.C, "opinion", procedure.Satisfied, nil).Must()
		require.Empty(t, s.C.OpenTasks())
		require.Subset(t, s.C.Form(), before, "the system's answer keeps the private fields")
		answers := sim.EventsOf[procedure.Answered](s.C, procedure.TaskAnswered)
		paid := answers[len(answers)-1]
		require.True(t, paid.Actor.IsSystem())
		require.Contains(t, paid.Note, "P-2")
		s.CorrectAndConfirm(s.C, sim.Object{"place": "302 室"}, procedure.StreetHead)

		acceptEarly(s, s.C, last, 3, sim.Object{"verdict": "passed"})
		s.Answer(s.C, "opinion", procedure.Dissatisfied, nil).Must()
		s.W.Housekeep()
		s.W.Observe()
		require.True(t, s.C.At("accepted"))
	})
}

func TestGrant_AnEarlyOrRepeatedAcceptanceEndsItsTask(t *testing.T) {
	purchases.PlayTender(t, func(s *purchases.ScriptedTender) {
		c, until := signGrant(s, false)
		s.Answer(c, "midterm", "agree", nil).Must()
		s.Enter(s.Clerk(), c, "payment", sim.Object{"milestone": 2, "fen": 15_000_00, "voucher": "P-2"}).Must()
		acceptEarly(s, c, until, 3, sim.Object{"verdict": "rework", "why": "少办一场"})
		s.Answer(c, "opinion", procedure.Satisfied, nil).Must()
		require.Equal(t, []string{"rework"}, sim.OpenStageNames(c))
		s.Enter(s.Clerk(), c, "acceptance", purchases.AcceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
		require.Equal(t, []string{"settlement"}, sim.OpenStageNames(c))
	})
}
