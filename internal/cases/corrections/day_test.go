package corrections

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestOnlyAnotherDayCorrectsTheDayOfAnAnswer(t *testing.T) {
	t.Parallel()
	noon := func(day int) time.Time { return time.Date(2026, time.October, day, 12, 0, 0, 0, calendar.Zone) }
	task := record.Task{OpenedAt: noon(19), HappenedOn: calendar.DateOf(noon(21)), ClosedAt: new(noon(23))}
	for typed, want := range map[string]*procedure.CorrectedDay{
		"":           nil,
		"2026-10-21": nil,
		"2026-10-20": {Was: task.HappenedOn, Is: calendar.DateOf(noon(20))},
	} {
		got, err := casePast{}.correctDay(task, typed)
		require.NoError(t, err, typed)
		require.Equal(t, want, got, typed)
	}
}

// backdatedReview lets the review, which opened on the 12th, be entered on the 16th as done on the 14th.
func backdatedReview(s *sample) {
	officeAgreed(s)
	s.task.HappenedOn, s.task.ClosedAt = casestest.InOctober(14), new(noonOf(16))
}

// dayProposed adds an event of the 15th with a proposal about a task.
func dayProposed(t *testing.T, kind procedure.EventType, task string) func(*sample) {
	t.Helper()
	event := eventWithData(t, kind, procedure.Proposal{Task: task})
	event.At = noonOf(15)
	return func(s *sample) { s.Stored = append(s.Stored, event) }
}

func TestToWhichDaysAnEarlierDayCanBeCorrected(t *testing.T) {
	t.Parallel()
	between := func(earliest, latest int) *CorrectableDay {
		return &CorrectableDay{
			Is:       casestest.InOctober(14),
			Earliest: casestest.InOctober(earliest),
			Latest:   casestest.InOctober(latest),
		}
	}
	nextStepOn := func(day calendar.Date) func(*sample) {
		return func(s *sample) {
			headAgreed(s)
			s.other.Reached, s.other.HappenedOn = casestest.InOctober(14), day
		}
	}
	followed := nextStepOn(casestest.InOctober(15))
	rule := ruleOf(t, func(s *sample) *CorrectableDay { return s.correctableDay(*s.task) }, backdatedReview)

	rule.gives(between(12, 16), "from the opening of the task to the entry")
	rule.gives(nil, "the answer has named no day", func(s *sample) { s.task.HappenedOn = calendar.Date{} })
	rule.gives(between(9, 16), "from the previous step", func(s *sample) { s.task.Reached = casestest.InOctober(9) })
	rule.gives(between(12, 15), "to its proposal", dayProposed(t, procedure.CorrectionProposed, "review"))
	rule.gives(between(12, 16), "not to that of another task", dayProposed(t, procedure.CorrectionProposed, "decide"))
	rule.gives(between(12, 16), "nor to a reminder", dayProposed(t, procedure.TaskReminded, "review"))
	rule.gives(between(12, 15), "to the next step", followed)
	rule.gives(between(12, 16), "which came after the entry", nextStepOn(casestest.InOctober(17)))
	rule.gives(between(12, 16), "which has named no day", nextStepOn(calendar.Date{}))
	rule.gives(between(12, 16), "not to a step before it", followed, func(s *sample) { s.other.Seq = 1 })
	rule.gives(
		between(12, 16),
		"nor to one beside it",
		followed,
		func(s *sample) { s.other.Reached = casestest.InOctober(12) },
	)
}

func TestACorrectedDayStaysWithinItsBounds(t *testing.T) {
	t.Parallel()
	for typed, refusal := range map[string]string{
		"2026-10-11": "不能早于2026年10月12日",
		"2026-10-12": "",
		"2026-10-16": "",
		"2026-10-17": "不能晚于2026年10月16日",
		"上周":         "格式有误，格式如 2026-10-26",
	} {
		s := newSample()
		backdatedReview(s)

		_, err := s.correctDay(*s.task, typed)

		if refusal == "" {
			assert.NoError(t, err, typed)
		} else {
			assert.ErrorContains(t, err, refusal, typed)
		}
	}

	_, err := casePast{}.correctDay(record.Task{}, "2026-10-12")
	assert.Equal(t, "correction.not_entered", casestest.RefusalCode(t, err), "a day that was never entered")
}

func TestWhetherAnAnswerIsLateOnItsCorrectedDay(t *testing.T) {
	t.Parallel()
	dueAt := func(due time.Time) func(*sample) { return func(s *sample) { s.task.Due = &due } }
	missedThe14th := func(s *sample) { s.task.Missed = &record.Missed{Due: casestest.InOctober(14).End()} }
	rule := ruleOf(t, func(s *sample) bool {
		day, err := s.correctDay(*s.task, "2026-10-15")
		require.NoError(t, err)
		return day.Late
	}, backdatedReview, dueAt(casestest.InOctober(15).End()))

	rule.gives(false, "on the last day")
	rule.gives(true, "a day after it", dueAt(casestest.InOctober(14).End()))
	rule.gives(false, "without a deadline", func(s *sample) { s.task.Due = nil })
	rule.gives(true, "an extension excuses no late answer", missedThe14th, func(s *sample) { s.task.Late = true })
	rule.gives(false, "a timely answer keeps its extension", missedThe14th)
	rule.gives(false, "it was entered before the hour at which it was due", dueAt(noonOf(15)), func(s *sample) {
		s.task.ClosedAt = new(noonOf(15).Add(-time.Minute))
	})
}

func TestWhichCorrectedDaysDecideWhetherAnAnswerWasLate(t *testing.T) {
	t.Parallel()
	wasLate := func(s *sample) { s.slip.entry.Task.Late = true }
	isFormer := func(s *sample) { s.sparesNobody = true }
	rule := ruleOf(t, func(s *sample) bool { return s.decidesLateness(*s.slip) }, func(s *sample) {
		s.slip.entry.Task, s.slip.day = *s.task, &procedure.CorrectedDay{}
	})

	rule.gives(false, "a timely answer stays timely")
	rule.gives(false, "a late one becomes timely", wasLate)
	rule.gives(true, "in a proposal of an earlier release", wasLate, isFormer)
	rule.gives(false, "a late one stays late", wasLate, isFormer, func(s *sample) { s.slip.day.Late = true })
	rule.gives(true, "the superior has confirmed the day", dayProposed(t, procedure.CorrectionProposed, "review"))
	rule.gives(false, "no day is corrected", wasLate, isFormer, func(s *sample) { s.slip.day = nil })
}

func TestTheSuperiorIsToldOfACorrectedDayThatMakesAnAnswerTimely(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		typed      string
		confirmers []procedure.Confirmer
		copies     int
	}{
		"it becomes timely": {typed: "2026-10-13", copies: 1},
		"it stays late":     {typed: "2026-10-15"},
		"he confirms it anyway": {
			typed:      "2026-10-13",
			confirmers: []procedure.Confirmer{{Holder: casestest.StreetHead()}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, s := newWorkplace(), newSample()
			backdatedReview(s)
			s.task.Late, s.task.Due = true, new(casestest.InOctober(13).End())
			day, err := s.correctDay(*s.task, c.typed)
			require.NoError(t, err)

			a := assessment{Service: w.service}
			a.Case, a.Proc = w.Case, w.Grant
			a.by = procedure.Actor{User: "li", Unit: w.Review().Holder.Unit, Role: w.Review().Holder.Role}
			a.slips = []slip{{day: day, entry: cases.Entry{Task: *s.task}}}
			a.Confirmers = c.confirmers

			require.NoError(t, a.copyBackfilledDays(t.Context()))
			assert.Len(t, a.Copies, c.copies)
		})
	}
}
