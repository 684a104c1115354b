package cases

import (
	"testing"

	"gongzhi/internal/procedure"
)

// reviewIsAskedAgain lets the head return the office's answer. The office gets a new task, the last of the case.
func reviewIsAskedAgain(s *sample) {
	again := *s.task
	again.ID = "again"
	again.Round = 2
	again.OpenedAt = noonOf(14)
	officeAgreed(s)
	headAgreed(s)
	s.task.ClosedAt = new(noonOf(13))
	s.other.Answer, s.other.ClosedAt = procedure.Return, new(noonOf(14))
	s.Loaded.Tasks = append(s.Loaded.Tasks, again)
	s.task, s.other = &s.Loaded.Tasks[0], &s.Loaded.Tasks[1]
}

func TestWhichAnswerAReturnedTaskStartsFrom(t *testing.T) {
	t.Parallel()
	headHasAgreed := func(s *sample) { s.other.Answer = procedure.Agree }
	rule := ruleOf(t, func(s *sample) string {
		if returned := s.findReturnedTask(s.Loaded.Tasks[2]); returned != nil {
			return returned.ID
		}
		return ""
	}, reviewIsAskedAgain)

	rule.gives("review", "the one that was sent back")
	rule.gives("", "nothing was sent back", headHasAgreed)
	rule.gives("review", "the answer is declared as a return", headHasAgreed, func(s *sample) {
		s.Proc.Stages[1].Options[0].Returns = true
	})
	rule.gives("", "no answer came before it", func(s *sample) { s.Loaded.Tasks[2].OpenedAt = noonOf(12) })
	rule.gives("", "not that of another unit", func(s *sample) { s.task.Holder.Unit = "next street" })
	rule.gives("", "nor that for another period", func(s *sample) { s.task.Set.Period = "2026-09" })
	rule.gives("", "nor that of another stage", func(s *sample) { s.task.Stage = "check" })
}

func TestAReturnedTaskGetsBackTheFieldsThatItWouldAskAnew(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (string, error) {
		loaded := w.load(t, "li")
		fields, err := w.service.loadReturnedFields(t.Context(), loaded, *w.Review())
		return string(fields), err
	}, func(w *workplace) {
		w.Stage("review").Editing = procedure.Editing{EditsForm: true, Asks: []string{"amount"}, Anew: true}
	})

	rule.gives(`{"amount":200000}`, "those of its stage")
	rule.gives("", "the stage keeps its values anyway", func(w *workplace) { w.Stage("review").Anew = false })
}
