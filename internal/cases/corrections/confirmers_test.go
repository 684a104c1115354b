package corrections

import (
	"testing"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
)

func TestWhenTheSuperiorAlwaysConfirms(t *testing.T) {
	t.Parallel()
	confirms := func(moved []string, isKnown bool) sampleRule[bool] {
		return ruleOf(t, func(s *sample) bool { return s.whySuperiorConfirms(moved, isKnown) != "" })
	}
	confirms(nil, true).gives(false, "an open case")
	confirms(nil, true).gives(true, "a closed case", caseEnded)
	confirms([]string{"审核"}, true).gives(true, "a passed deadline moves")
	confirms(nil, false).gives(true, "the effects are unknown")

	noticeRedated := func(day int) func(*sample) {
		return func(s *sample) {
			s.stage.Options = []procedure.Option{{Answer: procedure.Publish, OffPlatform: true}}
			backdatedReview(s)
			s.task.Answer = procedure.Publish
			s.slip.entry.Task, s.slip.day = *s.task, &procedure.CorrectedDay{Is: casestest.InOctober(day)}
		}
	}
	confirms(nil, true).gives(true, "a notice has appeared earlier", noticeRedated(13))
	confirms(nil, true).gives(false, "it has appeared later", noticeRedated(15))
}

func TestACorrectionNeedsASecondPersonOnceOthersHaveRelied(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool { return s.describeReliance(s.weightySlips()) != "" })
	goesBack := func(s *sample) { s.Rework, s.Since = &procedure.Rework{}, 1 }
	followedBy := func(kind procedure.EventType) func(*sample) {
		return func(s *sample) { s.Stored = []procedure.Event{{Type: procedure.TaskAnswered}, {Type: kind}} }
	}
	consults := func(s *sample) { s.stage.Sign = procedure.Collect }
	reviewsNothing := func(s *sample) { s.stage.Reviews = []string{} }
	rule.gives(false, "nothing has followed")
	rule.gives(true, "the procedure names a risk", func(s *sample) { s.risk = "影响结果" })
	rule.gives(true, "a stage is repeated", func(s *sample) {
		s.Rework = &procedure.Rework{Stages: []string{"review"}}
	})
	rule.gives(false, "going back drops only open tasks", goesBack, followedBy(procedure.TaskOpened))
	rule.gives(true, "going back passes a notice", goesBack, followedBy(procedure.NoticePosted))
	rule.gives(true, "a notice changes", func(s *sample) { s.Correction.Notices = []procedure.Posted{{}} })
	rule.gives(true, "a letter changes", func(s *sample) { s.Letters = []procedure.IssuedLetter{{}} })
	rule.gives(true, "a resident has entered it", func(s *sample) { s.slip.entry.Actor.Role = procedure.Resident })
	rule.gives(true, "another post has answered", officeAgreed)
	rule.gives(false, "only his own post has", officeAgreed, func(s *sample) { s.by = s.Who.Actor() })
	rule.gives(false, "a clerical field", officeAgreed, func(s *sample) {
		s.Intake.Corrections.Clerical = []string{"amount"}
	})
	rule.gives(true, "a consultation", officeAgreed, consults)
	rule.gives(true, "one that reviews a field", officeAgreed, consults, func(s *sample) {
		s.stage.Reviews = []string{"amount"}
	})
	rule.gives(false, "one that reviews nothing", officeAgreed, consults, reviewsNothing)
	rule.gives(true, "a decision that reviews nothing", officeAgreed, reviewsNothing)
}

func TestWhichCorrectionsOfOnesOwnAnswerNeedASecondPerson(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool { return s.describeReliance(s.weightySlips()) != "" }, officeAgreed)
	opinion, paid := slipInReview(""), answerIs(procedure.Paid)
	told := func(s *sample) { s.task.Options[0].Told = true }
	wrongFile := func(s *sample) { s.slip.wrongFiles = []string{"scan"} }
	onlyDay := func(s *sample) { s.slip.day = &procedure.CorrectedDay{SameText: true} }
	rule.gives(false, "an opinion", opinion)
	rule.gives(true, "one that a resident reads", told, opinion)
	rule.gives(false, "a value beside it", told, slipInReview("amount"))
	rule.gives(false, "only its day", told, opinion, onlyDay)
	rule.gives(true, "its day and text", told, opinion, func(s *sample) { s.slip.day = &procedure.CorrectedDay{} })
	rule.gives(true, "its day and a file", told, opinion, onlyDay, wrongFile)
	rule.gives(false, "an optional file", opinion, wrongFile)
	rule.gives(true, "a required file", paid, opinion, wrongFile)
	rule.gives(false, "the text beside it", paid, opinion)

	payee := func(s *sample) { s.Proc.Payees = []string{"payee"} }
	rule.gives(true, "an approved payee", payee, slipInReview("payee"))
	rule.gives(false, "a payee that was left empty", payee, slipInReview("payee"), func(s *sample) {
		s.casePast.Form = []byte(`{}`)
	})
	rule.gives(false, "a payee before any approval", payee, answerIs(procedure.Submit), slipInReview("payee"))

	amount := func(s *sample) { s.Proc.Amounts = []string{"amount"} }
	factor := func(s *sample) { s.Proc.MoneyInputs = []string{"amount"} }
	paysLater := func(s *sample) { s.other.Holder, s.other.Answer = s.task.Holder, procedure.Paid }
	rule.gives(true, "an amount that an approval has set", amount, slipInReview("amount"))
	rule.gives(false, "one that was only entered", amount, answerIs(procedure.Submit), slipInReview("amount"))
	rule.gives(true, "a paid amount", amount, paid, slipInReview("amount"))
	rule.gives(false, "a factor of an amount", factor, slipInReview("amount"))
	rule.gives(true, "one by which he has paid since", factor, headAgreed, paysLater, slipInReview("amount"))
}
