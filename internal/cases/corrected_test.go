package cases

import (
	"testing"

	"gongzhi/internal/procedure"
)

func TestWhoReadsAPendingCorrectionAsItsConfirmer(t *testing.T) {
	t.Parallel()
	pending := func(s *sample) {
		s.Case.Correction = &procedure.PendingCorrection{By: s.Case.Filer()}
		s.task.Stage = procedure.ConfirmationStage
	}
	rule := ruleOf(t, func(s *sample) bool { return s.IsConfirming() }, pending)
	rule.gives(true, "the confirmer")
	rule.gives(false, "none is pending", func(s *sample) { s.Case.Correction = nil })
	rule.gives(false, "he confirms the day of an answer", func(s *sample) { s.Case.Correction.Task = "decide" })
	rule.gives(false, "he has another task", func(s *sample) { s.task.Stage = "review" })
	rule.gives(false, "he has confirmed", officeAgreed)
	rule.gives(false, "a helper", taskOfHelper)
	rule.gives(false, "another post", asHead)
	rule.gives(false, "he has proposed it", func(s *sample) { s.Case.Correction.By.User = "li" })
	rule.gives(false, "his deputy has", func(s *sample) { s.Case.Correction.By.For = "li" })
}
