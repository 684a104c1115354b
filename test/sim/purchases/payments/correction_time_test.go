package payments

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/test/sim"
	"gongzhi/test/sim/definitions"
	"gongzhi/test/sim/purchases"
)

func TestADayOfTheRecordIsNotCorrectedToOneAfterItsEntry(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		c := s.File(3000, nil)
		s.Answer(c, "approval", "agree", nil).Must()
		s.W.Advance(s.W.Now().AddDate(0, 0, 3))
		s.Accept(c, 3000).Must()
		accepted := s.W.Today()
		s.W.Advance(s.W.Now().AddDate(0, 0, 45))
		due := *sim.OpenTask(c, "payment").Due

		s.Refused(sim.Correct(c, s.Clerk(), sim.Object{
			"accepted_on": accepted.AddDays(40).String(),
		}), "correction.after_entry")
		s.CorrectAndConfirm(c, sim.Object{"accepted_on": accepted.AddDays(-1).String()})
		require.False(t, sim.OpenTask(c, "payment").Due.After(due), "it is late by either day")

		due = *sim.OpenTask(c, "payment").Due
		sim.SendAnswer(c, "payment", "redo", sim.Reply{Opinion: "验收情况有误。"}).Must()
		s.Accept(c, 3000).Must()
		again := sim.OpenTask(c, "payment")
		require.Equal(t, due, *again.Due, "a second acceptance gains no time")
		require.Equal(t, "red", again.Card)
	})
}

func TestWorkThatWasDoneAndAMeetingTakeTheirDay(t *testing.T) {
	purchases.PlaySmall(t, func(s purchases.ScriptedSmall) {
		w := s.W
		start := sim.Object{
			"from":   w.Today().AddDays(60).String(),
			"until":  w.Today().AddDays(70).String(),
			"quotes": purchases.OtherQuotes(81_000, 82_000),
		}
		purchase := s.File(80_000, start)
		s.Answer(purchase, "approval", "agree", nil).Must()
		report, _ := definitions.FileReport(w, nil)
		sim.SendAnswer(report, "grid", "up", sim.Reply{Opinion: "办不了。"}).Must()
		day := w.Today().String()
		w.Advance(w.Now().AddDate(0, 0, 30))

		for c, answer := range map[*sim.Case]procedure.Answer{purchase: procedure.Agree, report: "solved"} {
			stage := c.OpenTasks()[0].Stage
			sim.SendAnswer(c, stage, answer, sim.Reply{Opinion: "已经办了。", Happened: day}).Must()
			require.False(t, sim.FindAnswered(t, c, stage).Late, stage)
		}
	})
}
