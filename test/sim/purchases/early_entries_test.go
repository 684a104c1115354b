package purchases

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
	"gongzhi/test/sim"
)

// acceptEarly accepts the milestone that ends on a day, while the community is still asked for its opinion.
func (s *scriptedTender) acceptEarly(c *sim.Case, end calendar.Date, milestone int, verdict sim.Object) {
	s.w.Advance(end.End().Add(9 * time.Hour))
	s.task(c, "opinion")
	s.enter(s.clerk(), c, "acceptance", acceptanceOf(milestone, verdict)).Must()
}

func TestEarlyAcceptance_EndsItsTaskAfterSilence(t *testing.T) {
	for version, next := range map[int]string{2: "accepted", 3: "payment"} {
		t.Run(fmt.Sprint("version ", version), func(t *testing.T) {
			playTender(t, func(s *scriptedTender) {
				s.filing = sim.Object{"version": version}
				first, _ := s.signHalves()
				s.acceptEarly(s.c, first, 2, sim.Object{"verdict": "passed"})
				s.task(s.c, "accepted")
				s.w.Housekeep()
				s.w.Observe()
				require.Equal(t, []string{next}, sim.OpenStageNames(s.c))
				if next == "payment" {
					require.Equal(t, s.contractOf(s.c).Stages[1].PayBy.String(), s.task(s.c, next).Day)
					sim.RequireWords(t, s.public("/cg/"+s.c.Number), "服务对象 20 人参加验收")
				}
			})
		})
	}
}

func TestEarlyEntries_EndTheirTasksUnlessTheCommunityObjects(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.filing = sim.Object{"version": 3}
		first, last := s.signHalves()
		cashier := s.appointToFinance(s.street, "出纳")
		s.enter(cashier, s.c, "payment", sim.Object{"milestone": 1, "fen": 360_000_00, "voucher": "P-1"}).Must()
		s.acceptEarly(s.c, first, 2, sim.Object{"verdict": "passed"})
		s.enter(cashier, s.c, "payment", sim.Object{"milestone": 2, "fen": 270_000_00, "voucher": "P-2"}).Must()
		before := s.c.Form()
		s.answer(s.c, "opinion", procedure.Satisfied, nil).Must()
		require.Empty(t, s.c.OpenTasks())
		require.Subset(t, s.c.Form(), before, "the system's answer keeps the private fields")
		answers := sim.EventsOf[procedure.Answered](s.c, procedure.TaskAnswered)
		paid := answers[len(answers)-1]
		require.True(t, paid.Actor.IsSystem())
		require.Contains(t, paid.Note, "P-2")
		s.correctAndConfirm(s.c, sim.Object{"place": "302 室"}, procedure.StreetHead)

		s.acceptEarly(s.c, last, 3, sim.Object{"verdict": "passed"})
		s.answer(s.c, "opinion", procedure.Dissatisfied, nil).Must()
		s.w.Housekeep()
		s.w.Observe()
		require.True(t, s.c.At("accepted"))
	})
}

func TestGrant_AnEarlyOrRepeatedAcceptanceEndsItsTask(t *testing.T) {
	playTender(t, func(s *scriptedTender) {
		s.filing = sim.Object{"version": 3}
		c, until := s.signGrant(false)
		s.answer(c, "midterm", "agree", nil).Must()
		s.enter(s.clerk(), c, "payment", sim.Object{"milestone": 2, "fen": 15_000_00, "voucher": "P-2"}).Must()
		s.acceptEarly(c, until, 3, sim.Object{"verdict": "rework", "why": "少办一场"})
		s.answer(c, "opinion", procedure.Satisfied, nil).Must()
		require.Equal(t, []string{"rework"}, sim.OpenStageNames(c))
		s.enter(s.clerk(), c, "acceptance", acceptanceOf(3, sim.Object{"verdict": "passed"})).Must()
		require.Equal(t, []string{"settlement"}, sim.OpenStageNames(c))
	})
}
