package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
)

func TestAnAnswerIsDatedBetweenThePreviousStepAndToday(t *testing.T) {
	t.Parallel()
	dated := func(answer procedure.Answer, day string) sampleRule[string] {
		return ruleOf(t, func(s *sample) string {
			loaded, err := s.withEarlierDay(*s.task, answer, &HappenedInput{Day: day})
			if err != nil {
				return procedure.AsError(err).Code
			}
			return calendar.DateOf(loaded.actTime()).String()
		})
	}

	const refused = "happened.day"
	dated(procedure.Paid, "2026-10-11").gives(refused, "before the task opened")
	dated(procedure.Paid, "2026-10-12").gives("2026-10-12", "the day on which it opened")
	dated(procedure.Paid, "2026-10-14").gives("2026-10-14", "yesterday")
	dated(procedure.Paid, "2026-10-16").gives(refused, "tomorrow")
	dated(procedure.Paid, "昨天").gives(refused, "no date")
	dated(procedure.Agree, "2026-10-14").gives(refused, "a consent is given on the platform")
	dated(procedure.Agree, "2026-10-15").gives("2026-10-15", "any answer may name today")
	dated(procedure.NoAnswer, "2026-10-14").gives("2026-10-14", "the answer is not chosen yet")
}

func TestTheEarliestDayOfAnAnswer(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) calendar.Date { return s.StepDays().EarliestDayOfTask(*s.task, procedure.Paid) })
	rule.gives(
		casestest.InOctober(9),
		"the previous step was dated back",
		func(s *sample) { s.task.Reached = casestest.InOctober(9) },
	)
	rule.gives(
		casestest.InOctober(14),
		"reached yesterday",
		func(s *sample) { s.task.Reached = casestest.InOctober(14) },
	)
	rule.gives(calendar.Date{}, "reached today", func(s *sample) { s.task.Reached = casestest.InOctober(15) })
	rule.gives(calendar.Date{}, "an added signer", taskOfSigner)
	rule.gives(calendar.Date{}, "a periodic report", func(s *sample) { s.task.Set.Period = "2026-09" })
}

func TestAnEarlierDayLiftsOnlyABlockerWhoseLastDayItMeets(t *testing.T) {
	t.Parallel()
	october := casestest.InOctober
	var none calendar.Date
	for name, c := range map[string]struct {
		earliest, last, happened calendar.Date
		allowed, earlierOnly     bool
	}{
		"on the last day":         {october(12), october(13), october(13), true, true},
		"a day later":             {october(12), october(13), october(14), false, true},
		"no day is named":         {october(12), october(13), none, false, true},
		"reached on the last day": {october(13), october(13), october(13), true, true},
		"reached too late":        {october(14), october(13), none, false, false},
		"not to be dated back":    {none, october(13), none, false, false},
		"blocked on every day":    {october(12), none, october(12), false, false},
	} {
		var loaded Loaded
		if c.happened != none {
			loaded.happened = &procedure.Happened{Day: c.happened}
		}
		var o Action
		o.Allowed, o.Needs.EarliestDay = true, c.earliest
		o = loaded.withBlocker(o, Blocker{Why: procedure.Conflictf("late", "已经过期"), LastDay: c.last})
		require.Equal(t, c.allowed, o.Allowed, name)
		require.Equal(t, c.earlierOnly, o.Needs.EarlierOnly, name)
	}
}
