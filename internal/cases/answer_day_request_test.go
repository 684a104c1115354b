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

func TestTheSuperiorConfirmsAnEarlierDayOnlyIfItMakesTheAnswerTimely(t *testing.T) {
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
			assert.Equal(t, &procedure.Happened{Day: inOctober(13)}, sent.Happened)
			assert.Equal(t, "出差", sent.LateReason)
			require.Equal(t, c.confirms, sent.Confirmer != nil)
			if c.confirms {
				assert.Equal(t, streetHead(), sent.Confirmer.Holder)
			}
		})
	}
}

func TestAnEarlierDayNeedsAReason(t *testing.T) {
	t.Parallel()
	w, answer := newLateTypist()
	answer.Happened.Reason = " "

	_, err := w.act(t, "li", w.review(), answer)

	assert.Equal(t, "happened.reason", refusalCode(t, err))
}
