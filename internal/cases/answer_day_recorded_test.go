package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// paymentArrivesOverdue returns a workplace whose task is a payment that was reached on 8 October and due on the 12th.
// The task has opened today, on the 15th.
func paymentArrivesOverdue(paidOn calendar.Date) *workplace {
	w := newWorkplace()
	stage := w.Stage("review")
	stage.EndsWhenReady = true
	stage.Options = []procedure.Option{{Answer: procedure.Paid, Label: "已拨付", Effect: procedure.Forward}}

	task := w.Review()
	task.Options = stage.Options
	task.Reached = casestest.InOctober(8)
	task.OpenedAt = w.Now
	task.Due = new(casestest.InOctober(15).End())
	task.Overdue = &procedure.Overdue{Due: casestest.InOctober(12).End(), Counts: true}

	w.blockAnswer(procedure.Paid, Blocker{DoneOn: paidOn})
	return w
}

func TestAnOverdueTaskGetsTheRecordedDayOfItsWork(t *testing.T) {
	t.Parallel()
	on := func(day int) *procedure.Happened {
		return &procedure.Happened{Day: casestest.InOctober(day), Backfilled: true}
	}
	for name, test := range map[string]struct {
		paidOn calendar.Date
		change func(*record.Task)
		want   *procedure.Happened
	}{
		"paid on the last day":          {paidOn: casestest.InOctober(12), want: on(12)},
		"paid before the previous step": {paidOn: casestest.InOctober(7), want: on(8)},
		"paid late":                     {paidOn: casestest.InOctober(13)},
		"no day is on record":           {},
		"the version does not count the deadline": {
			paidOn: casestest.InOctober(12),
			change: func(task *record.Task) { task.Overdue.Counts = false },
		},
		"the task was open when the deadline passed": {
			paidOn: casestest.InOctober(12),
			change: func(task *record.Task) { task.OpenedAt = casestest.InOctober(9).Start() },
			want:   on(12),
		},
		"the holder has missed his own deadline": {
			paidOn: casestest.InOctober(12),
			change: func(task *record.Task) { task.Due = new(casestest.InOctober(14).End()) },
			want:   on(12),
		},
	} {
		t.Run(name, func(t *testing.T) {
			bySystem, byHolder := paymentArrivesOverdue(test.paidOn), paymentArrivesOverdue(test.paidOn)
			if test.change != nil {
				test.change(bySystem.Review())
				test.change(byHolder.Review())
			}

			bySystem.service.EndTasksUnprompted(t.Context(), casestest.GrantNumber)
			answer := TaskAction{Action: procedure.ActAnswer, Answer: procedure.Paid}
			_, err := byHolder.act(t, "li", byHolder.Review(), answer)
			require.NoError(t, err)

			for _, w := range []*workplace{bySystem, byHolder} {
				require.Len(t, w.Sent, 1)
				assert.Equal(t, test.want, w.Sent[0].Happened)
				assert.Nil(t, w.Sent[0].Confirmer)
				assert.Equal(t, test.want != nil, w.Sent[0].BackfillCopy != nil)
			}
		})
	}
}

func TestAnAnswerThatNamesTodayDoesNotGetTheRecordedDay(t *testing.T) {
	t.Parallel()
	w := paymentArrivesOverdue(casestest.InOctober(12))
	answer := TaskAction{
		Action:   procedure.ActAnswer,
		Answer:   procedure.Paid,
		Happened: &HappenedInput{Day: "2026-10-15"},
	}

	_, err := w.act(t, "li", w.Review(), answer)

	require.NoError(t, err)
	assert.Nil(t, w.Sent[0].Happened)
	assert.Nil(t, w.Sent[0].BackfillCopy)
}

func TestAnAnswerThatAsksForItsDayIsRefusedWithoutOne(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		known     calendar.Date
		named     *HappenedInput
		isRefused bool
	}{
		"no day":          {isRefused: true},
		"a day on record": {known: casestest.InOctober(12)},
		"an earlier day":  {named: &HappenedInput{Day: "2026-10-12"}},
		"today":           {named: &HappenedInput{Day: "2026-10-15"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := paymentArrivesOverdue(test.known)
			w.blockAnswer(procedure.Paid, Blocker{AsksDay: true, DoneOn: test.known, AlwaysDated: true})
			answer := TaskAction{Action: procedure.ActAnswer, Answer: procedure.Paid, Happened: test.named}

			_, err := w.act(t, "li", w.Review(), answer)

			if !test.isRefused {
				require.NoError(t, err)
				return
			}
			require.Error(t, err)
			assert.Equal(t, "happened.day", procedure.AsError(err).Code)
			assert.Empty(t, w.Sent)
		})
	}
}
