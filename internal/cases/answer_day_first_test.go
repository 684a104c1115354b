package cases

import (
	"testing"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// paymentAfterPublication makes the open task a payment that has opened today, on the 15th, when a clerk published a
// decision. The decision was entered today too, and made on the 9th. s.other is the publication.
func paymentAfterPublication(s *sample) {
	s.Proc.Stages = append(s.Proc.Stages, procedure.Stage{Name: "publish", Sign: procedure.Single})
	s.stage = &s.Proc.Stages[0]

	payment := *s.task
	payment.OpenedAt = s.Now
	decision := record.Task{
		ID:         "decide",
		Stage:      "decide",
		State:      record.TaskDone,
		Answer:     procedure.Agree,
		OpenedAt:   casestest.InOctober(5).Start(),
		ClosedAt:   new(s.Now),
		HappenedOn: casestest.InOctober(9),
	}
	publication := record.Task{
		ID:       "publish",
		Stage:    "publish",
		State:    record.TaskDone,
		Answer:   procedure.Publish,
		OpenedAt: s.Now,
		ClosedAt: new(s.Now),
		Reached:  casestest.InOctober(9),
	}

	s.Loaded.Tasks = []record.Task{decision, publication, payment}
	s.other, s.task = &s.Loaded.Tasks[1], &s.Loaded.Tasks[2]
}

func TestHowFarBeforeItsTaskAStepMayBeDated(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) calendar.Date { return s.StepDays().FirstDayOfAnswer(*s.task, procedure.Paid) },
		paymentAfterPublication)
	var none calendar.Date

	rule.gives(casestest.InOctober(9), "back to the decision")
	rule.gives(casestest.InOctober(12), "which was entered on its day", func(s *sample) {
		s.Loaded.Tasks[0].HappenedOn, s.Loaded.Tasks[0].ClosedAt = none, new(noonOf(12))
		s.other.Reached, s.other.OpenedAt = none, noonOf(12)
	})
	rule.gives(casestest.InOctober(9), "from a branch", func(s *sample) { s.other.Lane, s.task.Lane = "1", "1.2" })
	rule.gives(none, "not into a branch", func(s *sample) { s.other.Lane, s.task.Lane = "1.2", "1" })
	rule.gives(none, "not over an approval", func(s *sample) { s.other.Answer = procedure.Agree })
	rule.gives(none, "not over a wait", func(s *sample) { s.other.ClosedAt = new(s.Now.Add(-48 * time.Hour)) })
	rule.gives(none, "not over a hearing", func(s *sample) { s.Proc.Stages[2].Silence = procedure.Noted })
	rule.gives(none, "not over a day in a form", func(s *sample) { s.Proc.Stages[2].DayField = "signed_on" })
	rule.gives(none, "not over a stated day", func(s *sample) { s.other.HappenedOn = casestest.InOctober(14) })
	rule.gives(none, "not over a new application", func(s *sample) {
		s.Proc.Stages[2].Writes = []string{procedure.Application}
	})
	rule.gives(
		none,
		"not before the workflow's first day",
		func(s *sample) { s.task.Reached = casestest.InOctober(14) },
	)
	rule.gives(none, "not for a step that is done here", func(s *sample) { s.stage.NoEarlierDay = true })
}

func TestAnAnswerMayBeDatedBeforeItsTask(t *testing.T) {
	t.Parallel()
	dated := func(day string) sampleRule[string] {
		return ruleOf(t, func(s *sample) string {
			_, err := s.withEarlierDay(*s.task, procedure.Paid, &HappenedInput{Day: day})
			return codeOrNone(procedure.AsError(err))
		}, paymentAfterPublication)
	}

	dated("2026-10-09").gives("", "on the day of the decision")
	dated("2026-10-08").gives("happened.day", "before the decision")
}
