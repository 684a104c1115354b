package cases

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/rules"
)

func TestWhoElseIsUrgedWithATask(t *testing.T) {
	t.Parallel()
	beside := func(s *sample) { s.other.Stage, s.other.State = "review", record.TaskOpen }
	rule := ruleOf(t, func(s *sample) string {
		return strings.Join(s.WithSnapshot().otherTasksToUrge(*s.task), " ")
	}, asFiler, beside)
	rule.gives("decide", "the stage's other task")
	rule.gives("", "another stage", func(s *sample) { s.other.Stage = "decide" })
	rule.gives("", "it waits for a signer", func(s *sample) { s.other.State = record.TaskBlocked })
	rule.gives("", "it was just urged", func(s *sample) { s.other.UrgedAt = &s.Now })
}

func TestOnlyPlainDecisionsAreGivenInBulk(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool { return s.answerAction(*s.task, s.task.Options[0]).AllowsBatch })
	many := func(s *sample) { s.stage.AllowsBatch = true }
	rule.gives(true, "a consent", many)
	rule.gives(false, "the stage does not allow it")
	rule.gives(false, "a refusal", many, func(s *sample) { s.task.Options = s.task.Options[1:] })
	rule.gives(false, "an added signer", many, taskOfSigner)
}

func TestOnlyOperatorsAreOfferedAnExtension(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		_, err := FindAction(removeOperatorActions(s.TaskActions(*s.task), s.Who), procedure.ActExtend,
			procedure.NoAnswer)
		return err == nil
	})
	rule.gives(true, "an operator", asOperator)
	rule.gives(false, "the holder")
}

func TestAnExtensionOfALegalPeriodIsAtMostItsLength(t *testing.T) {
	t.Parallel()
	timed := func(s *sample) {
		s.task.Clock = "review"
		s.deadlines = []record.Deadline{{Clock: "review", State: "running"}}
		s.deadlines[0].Deadline.Rule = calendar.Within(calendar.Workdays(5))
	}
	rule := ruleOf(t, func(s *sample) int {
		return s.WithSnapshot().extendAction(*s.task).Needs.Days
	}, asOperator, timed)
	rule.gives(5, "its clock")
	rule.gives(procedure.MaxExtension, "a default", func(s *sample) { s.deadlines[0].Basis.Tag = rules.Default })
	rule.gives(0, "another clock", func(s *sample) { s.task.Clock = "other" })
	rule.gives(0, "paused", func(s *sample) { s.deadlines[0].State = "paused" })
}

func TestWhatAnAnswerAsksOfItsHolder(t *testing.T) {
	t.Parallel()
	needsOf := func(answer procedure.Answer) sampleRule[Needs] {
		return ruleOf(t, func(s *sample) Needs {
			option := procedure.Option{Answer: answer, Effect: procedure.Forward, Told: true}
			needs := s.answerAction(*s.task, option).Needs
			return Needs{Told: needs.Told, Form: needs.Form, PublicOpinion: needs.PublicOpinion}
		})
	}
	publishes := func(s *sample) { s.stage.Options[0].Publishes.Opinion = true }
	consent := needsOf(procedure.Agree)

	consent.gives(Needs{Told: true, Form: true}, "the form of its stage", stageAsks("amount"))
	consent.gives(Needs{Told: true}, "unless it skips it", stageAsks("amount"), func(s *sample) {
		s.stage.Options[0].SkipsForm = true
	})
	consent.gives(Needs{Told: true, PublicOpinion: true}, "his opinion will be published", publishes)
	consent.gives(Needs{Told: true}, "that of an added signer will not", publishes, taskOfSigner)
	needsOf(unreported).gives(Needs{}, "no resident is told of a case that none has reported")
	needsOf(unreported).gives(Needs{Told: true}, "except those of joined cases", func(s *sample) {
		s.Case.Joined = []string{"G-2"}
	})
}

func TestWhatIsRecordedIfAnAnswerHasItsOwnReason(t *testing.T) {
	t.Parallel()
	answer := func(code procedure.Answer, reason string) Action {
		return Action{ActionView: ActionView{Answer: code}, defaultOpinion: reason}
	}

	assert.Equal(t, "期满", answer(procedure.Agree, "期满").opinionToRecord(" "), "the reason, if nothing is typed")
	assert.Equal(t, "属实", answer(procedure.Agree, "期满").opinionToRecord("属实"), "else what is typed")
	assert.Equal(t, "期满\n属实", answer(procedure.Publish, "期满").opinionToRecord("属实"), "both, if it publishes")
	assert.Equal(t, "属实", answer(procedure.Publish, "").opinionToRecord("属实"), "it has no reason")
}
