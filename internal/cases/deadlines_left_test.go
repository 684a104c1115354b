package cases

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// These tests follow promise 27: once a deadline has passed, the task says so.

func TestATaskIsLateFromTheEndOfItsLastDay(t *testing.T) {
	t.Parallel()
	friday := casestest.InOctober(16)
	for _, c := range []struct {
		name     string
		now      time.Time
		isLate   bool
		daysLeft int
	}{
		{"on Thursday one day is left", casestest.InOctober(15).Start(), false, 1},
		{"in the last second of Friday it is on time", friday.End().Add(-time.Second), false, 0},
		{"at midnight it is late", friday.End(), true, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.Now = c.now
			w.Review().Day, w.Review().Due = friday.String(), new(friday.End())

			left := w.service.TaskLeft(*w.Review(), calendar.Official())

			require.NotNil(t, left)
			assert.Equal(t, c.isLate, left.Late)
			assert.Equal(t, c.daysLeft, left.N)
		})
	}
}

func TestANewHolderHasTimeButTheDelayOfHisStageStays(t *testing.T) {
	t.Parallel()
	w := newWorkplace()
	task := w.Review()
	task.Day, task.Due = "2026-10-16", new(casestest.InOctober(16).End())
	task.Overdue = &procedure.Overdue{
		Day: "2026-10-13",
		Due: casestest.InOctober(13).End(),
		By:  new(casestest.StreetHead()),
	}

	own := w.service.TaskLeft(*task, calendar.Official())
	inherited := w.service.inheritedDelay(*task, calendar.Official())

	assert.False(t, own.Late)
	assert.True(t, inherited.Left.Late)
	assert.Equal(t, task.Overdue.By, inherited.By)
}

func TestAVoteStoredUnderAFormerStageTitleStillCountsCalendarDays(t *testing.T) {
	t.Parallel()
	w := newWorkplace() // on Thursday the 15th
	w.service.Catalog = func() []procedure.Procedure { return []procedure.Procedure{consent.Procedure()} }
	monday := casestest.InOctober(19)
	for _, title := range []string{consent.Settle.Title, "处理询异"} {
		vote := record.Case{Kind: consent.Kind, NextTitle: title, NextDay: monday.String(), NextDue: new(monday.End())}

		left := w.service.CaseLeft(vote, calendar.Official())

		require.NotNil(t, left)
		assert.Equal(t, "剩余 4 日", left.Text, title)
	}
}
