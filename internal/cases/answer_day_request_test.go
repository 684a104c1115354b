package cases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow promise 27, and "The day of the act" in docs/corrections.md. A meeting was held on Tuesday
// the 13th, and li enters it on Thursday the 15th.

func newLateTypist() (*workplace, TaskAction) {
	w := newWorkplace()
	w.Stage("review").Options[0].OffPlatform = true
	answer := agreement()
	answer.Happened = &HappenedInput{Day: "2026-10-13", Reason: "出差"}
	return w, answer
}

func TestTheSuperiorIsToldOfAnEarlierDayThatMakesTheAnswerTimely(t *testing.T) {
	t.Parallel()
	endOf := func(day int) *time.Time { return new(casestest.InOctober(day).End()) }
	for _, c := range []struct {
		name     string
		deadline func(*workplace)
		isTold   bool
	}{
		{name: "he is not without a deadline", deadline: func(*workplace) {}, isTold: false},
		{
			name:     "he is not if the answer is timely today",
			deadline: func(w *workplace) { w.Review().Due = endOf(15) },
			isTold:   false,
		},
		{
			name:     "he is if the deadline has passed this moment",
			deadline: func(w *workplace) { w.Review().Due = &w.Now },
			isTold:   true,
		},
		{
			name:     "he is if the meeting was on the last day",
			deadline: func(w *workplace) { w.Review().Due = endOf(13) },
			isTold:   true,
		},
		{
			name:     "he is not if the meeting was late too",
			deadline: func(w *workplace) { w.Review().Due = endOf(12) },
			isTold:   false,
		},
		{
			name: "he is if a missed deadline was extended since",
			deadline: func(w *workplace) {
				w.Review().Due, w.Review().Missed = endOf(20), &record.Missed{Due: *endOf(13)}
			},
			isTold: true,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w, answer := newLateTypist()
			c.deadline(w)

			_, err := w.act(t, "li", w.Review(), answer)

			require.NoError(t, err)
			sent := w.Sent[0]
			assert.Equal(t, &procedure.Happened{Day: casestest.InOctober(13), Backfilled: c.isTold}, sent.Happened)
			assert.Equal(t, "出差", sent.LateReason)
			assert.Nil(t, sent.Confirmer)
			require.Equal(t, c.isTold, sent.BackfillCopy != nil)
			if c.isTold {
				assert.Equal(t, casestest.StreetHead(), sent.BackfillCopy.To)
			}
		})
	}
}

func TestAnEarlierDayNeedsAReasonOnlyIfTheSuperiorConfirmsIt(t *testing.T) {
	t.Parallel()
	dueOn := func(day int) func(*workplace) {
		return func(w *workplace) { w.Review().Due = new(casestest.InOctober(day).End()) }
	}
	expired := Blocker{Why: procedure.Conflictf("late", "已经过期"), LastDay: casestest.InOctober(13)}
	refused := func(w *workplace) { w.blockAgreement(expired) }
	for name, c := range map[string]struct {
		arrange     func(*workplace)
		needsReason bool
	}{
		"no deadline":                  {arrange: func(*workplace) {}},
		"a deadline that still runs":   {arrange: dueOn(20)},
		"a deadline that it misses":    {arrange: dueOn(12)},
		"a deadline that it meets":     {arrange: dueOn(13)},
		"a refusal that the day lifts": {arrange: refused, needsReason: true},
	} {
		t.Run(name, func(t *testing.T) {
			w, answer := newLateTypist()
			answer.Happened.Reason = " "
			c.arrange(w)

			_, err := w.act(t, "li", w.Review(), answer)

			if c.needsReason {
				assert.Equal(t, "happened.reason", casestest.RefusalCode(t, err))
				return
			}
			require.NoError(t, err)
			assert.Equal(t, casestest.InOctober(13), w.Sent[0].Happened.Day)
		})
	}
}

func TestADayThatLiftsARefusalWaitsForTheSuperior(t *testing.T) {
	t.Parallel()
	w, answer := newLateTypist()
	w.blockAnswer(procedure.Agree, Blocker{Why: procedure.Conflictf("late", "已经过期"), LastDay: casestest.InOctober(13)})

	_, err := w.act(t, "li", w.Review(), answer)

	require.NoError(t, err)
	require.NotNil(t, w.Sent[0].Confirmer)
	assert.Equal(t, casestest.StreetHead(), w.Sent[0].Confirmer.Holder)
}

func TestTheReasonForALateEntryIsAskedOnceInACase(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		hasDayField bool
		earlier     string
		want        string
	}{
		"the earlier reason is taken":       {earlier: "代理机构迟交材料", want: "代理机构迟交材料"},
		"the first entry may give none":     {},
		"a timely day in a form takes none": {hasDayField: true, earlier: "代理机构迟交材料"},
	} {
		t.Run(name, func(t *testing.T) {
			w, answer := newLateTypist()
			answer.Happened.Reason = ""
			if c.hasDayField {
				w.Stage("review").DayField = "held"
			} else {
				w.Review().Due = new(casestest.InOctober(13).End())
			}
			earlier := procedure.Answered{Happened: &procedure.Happened{Day: casestest.InOctober(9), Reason: c.earlier}}
			w.Events = append(w.Events, eventWithData(t, procedure.TaskAnswered, earlier))
			w.Tasks = append(
				w.Tasks,
				record.Task{ID: "earlier", State: record.TaskDone, HappenedOn: casestest.InOctober(9)},
			)

			_, err := w.act(t, "li", w.Review(), answer)

			require.NoError(t, err)
			assert.Equal(t, c.want, w.Sent[0].LateReason)
		})
	}
}
