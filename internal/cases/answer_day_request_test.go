package cases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// These tests follow promise 27, and "The day of the act" in docs/corrections.md. A meeting was held on Tuesday
// the 13th, and li enters it on Thursday the 15th.

func newLateTypist() (*workplace, TaskAction) {
	w := newWorkplace()
	w.stage("review").Options[0].OffPlatform = true
	answer := agreement()
	answer.Happened = &HappenedInput{Day: "2026-10-13", Reason: "出差"}
	return w, answer
}

func TestTheSuperiorConfirmsOrIsToldOfAnEarlierDayThatMakesTheAnswerTimely(t *testing.T) {
	t.Parallel()
	endOf := func(day int) *time.Time { return new(inOctober(day).End()) }
	for _, c := range []struct {
		name     string
		deadline func(*workplace)
		confirms bool
	}{
		{name: "he does not without a deadline", deadline: func(*workplace) {}, confirms: false},
		{
			name:     "he does not if the answer is timely today",
			deadline: func(w *workplace) { w.review().Due = endOf(15) },
			confirms: false,
		},
		{
			name:     "he does if the deadline has passed this moment",
			deadline: func(w *workplace) { w.review().Due = &w.now },
			confirms: true,
		},
		{
			name:     "he does if the meeting was on the last day",
			deadline: func(w *workplace) { w.review().Due = endOf(13) },
			confirms: true,
		},
		{
			name:     "he does not if the meeting was late too",
			deadline: func(w *workplace) { w.review().Due = endOf(12) },
			confirms: false,
		},
		{
			name: "he does if a missed deadline was extended since",
			deadline: func(w *workplace) {
				w.review().Due, w.review().Missed = endOf(20), &record.Missed{Due: *endOf(13)}
			},
			confirms: true,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w, answer := newLateTypist()
			c.deadline(w)

			_, err := w.act(t, "li", w.review(), answer)

			require.NoError(t, err)
			sent := w.sent[0]
			assert.Equal(t, &procedure.Happened{Day: inOctober(13), Backfilled: c.confirms}, sent.Happened)
			assert.Equal(t, "出差", sent.LateReason)
			require.Equal(t, c.confirms, sent.Confirmer != nil)
			if c.confirms {
				assert.Equal(t, streetHead(), sent.Confirmer.Holder)
			}
			assert.Nil(t, sent.BackfillCopy)
		})

		t.Run(c.name+", and with at_once gets a copy instead", func(t *testing.T) {
			w, answer := newLateTypist()
			answer.Happened.AtOnce = true
			c.deadline(w)

			_, err := w.act(t, "li", w.review(), answer)

			require.NoError(t, err)
			sent := w.sent[0]
			assert.Equal(t, &procedure.Happened{Day: inOctober(13), Backfilled: c.confirms}, sent.Happened)
			assert.Nil(t, sent.Confirmer)
			require.Equal(t, c.confirms, sent.BackfillCopy != nil)
			if c.confirms {
				assert.Equal(t, streetHead(), sent.BackfillCopy.To)
			}
		})
	}
}

func TestAnEarlierDayNeedsAReasonOnlyIfTheSuperiorConfirmsIt(t *testing.T) {
	t.Parallel()
	dueOn := func(day int) func(*workplace) {
		return func(w *workplace) { w.review().Due = new(inOctober(day).End()) }
	}
	expired := Blocker{Why: procedure.Conflictf("late", "已经过期"), LastDay: inOctober(13)}
	refused := func(w *workplace) { w.blockAgreement(expired) }
	for name, c := range map[string]struct {
		arrange     func(*workplace)
		atOnce      bool
		needsReason bool
	}{
		"no deadline":                  {arrange: func(*workplace) {}},
		"a deadline that still runs":   {arrange: dueOn(20)},
		"a deadline that it misses":    {arrange: dueOn(12)},
		"a deadline that it meets":     {arrange: dueOn(13), needsReason: true},
		"the same with at_once":        {arrange: dueOn(13), atOnce: true},
		"a refusal that the day lifts": {arrange: refused, needsReason: true},
		"a refusal with at_once":       {arrange: refused, atOnce: true, needsReason: true},
	} {
		t.Run(name, func(t *testing.T) {
			w, answer := newLateTypist()
			answer.Happened.Reason, answer.Happened.AtOnce = " ", c.atOnce
			c.arrange(w)

			_, err := w.act(t, "li", w.review(), answer)

			if c.needsReason {
				assert.Equal(t, "happened.reason", refusalCode(t, err))
				return
			}
			require.NoError(t, err)
			assert.Equal(t, inOctober(13), w.sent[0].Happened.Day)
		})
	}
}

func TestADayThatLiftsARefusalWaitsForTheSuperiorDespiteAtOnce(t *testing.T) {
	t.Parallel()
	w, answer := newLateTypist()
	answer.Happened.AtOnce = true
	w.blockAnswer(procedure.Agree, Blocker{Why: procedure.Conflictf("late", "已经过期"), LastDay: inOctober(13)})

	_, err := w.act(t, "li", w.review(), answer)

	require.NoError(t, err)
	require.NotNil(t, w.sent[0].Confirmer)
	assert.Equal(t, streetHead(), w.sent[0].Confirmer.Holder)
}

func TestTheReasonForALateEntryIsAskedOnceInACase(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		atOnce, hasDayField bool
		earlier             string
		want, refusal       string
	}{
		"the earlier reason is taken":       {atOnce: true, earlier: "代理机构迟交材料", want: "代理机构迟交材料"},
		"the first entry may give none":     {atOnce: true},
		"a released client takes none":      {earlier: "代理机构迟交材料", refusal: "happened.reason"},
		"a timely day in a form takes none": {atOnce: true, hasDayField: true, earlier: "代理机构迟交材料"},
	} {
		t.Run(name, func(t *testing.T) {
			w, answer := newLateTypist()
			answer.Happened.Reason, answer.Happened.AtOnce = "", c.atOnce
			if c.hasDayField {
				w.stage("review").DayField = "held"
			} else {
				w.review().Due = new(inOctober(13).End())
			}
			earlier := procedure.Answered{Happened: &procedure.Happened{Day: inOctober(9), Reason: c.earlier}}
			w.events = append(w.events, eventWithData(t, procedure.TaskAnswered, earlier))
			w.tasks = append(w.tasks, record.Task{ID: "earlier", State: record.TaskDone, HappenedOn: inOctober(9)})

			_, err := w.act(t, "li", w.review(), answer)

			if c.refusal != "" {
				assert.Equal(t, c.refusal, refusalCode(t, err))
				return
			}
			require.NoError(t, err)
			assert.Equal(t, c.want, w.sent[0].LateReason)
		})
	}
}
