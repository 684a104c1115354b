package cases

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure/wording"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

// threeWorkdays returns a running clock that began on Monday, 12 October. Its last day is Thursday, the 15th.
func threeWorkdays(t *testing.T) record.Deadline {
	t.Helper()
	rule := calendar.Rule{Period: calendar.Period{N: 3, Unit: calendar.Workday}}
	deadline, err := calendar.Official().Deadline(noonOf(12), rule, nil)
	require.NoError(t, err)
	require.Equal(t, casestest.InOctober(15), deadline.Day)
	return record.Deadline{Clock: "review", State: "running", Deadline: deadline}
}

func TestADeadlineIsShownFirmOnceItsHolidaysAreKnown(t *testing.T) {
	t.Parallel()
	lastDayIs := func(day calendar.Date) func(*workplace) {
		return func(w *workplace) { w.Deadlines[0].Deadline.Day = day }
	}
	hasNoPeriod := func(w *workplace) { w.Deadlines[0].Deadline.Rule.Period.N = 0 }
	rule := serviceRuleOf(t, func(w *workplace) (bool, error) {
		stored := w.Deadlines[0].Deadline.Day
		shown, err := w.service.Deadlines(t.Context(), casestest.GrantNumber)
		require.NoError(t, err)
		assert.Equal(t, stored, shown[0].Deadline.Day, "the last day never moves")
		return !shown[0].Deadline.Provisional, nil
	}, func(w *workplace) {
		w.Deadlines = []record.Deadline{threeWorkdays(t)}
		w.Deadlines[0].Deadline.Provisional = true
	})

	rule.gives(true, "the holidays confirm the day")
	rule.gives(false, "they would move it", lastDayIs(casestest.InOctober(16)))
	rule.gives(false, "the clock has stopped", func(w *workplace) { w.Deadlines[0].State = "stopped" })
	rule.gives(true, "a fixed day in a known year", hasNoPeriod, lastDayIs(casestest.InOctober(16)))
	rule.gives(false, "a fixed day in an unknown year", hasNoPeriod,
		lastDayIs(calendar.Date{Year: 2060, Month: 3, Day: 1}))
}

func TestAPausedDeadlineIsShownWithItsPause(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (bool, error) {
		shown, err := w.service.Deadlines(t.Context(), casestest.GrantNumber)
		return err == nil && shown[0].Deadline.Open, err
	}, func(w *workplace) {
		paused := threeWorkdays(t)
		paused.State, paused.Deadline.Pauses = "paused", []calendar.Pause{{From: noonOf(14)}}
		w.Deadlines = []record.Deadline{paused}
	})

	rule.gives(true, "a paused period has no last day yet")
	rule.gives(false, "a clock that has stopped", func(w *workplace) { w.Deadlines[0].State = "stopped" })
	rule.gives(false, "one that never began", func(w *workplace) { w.Deadlines[0].Deadline.Anchor = time.Time{} })
	rule.gives(false, "a fixed day", func(w *workplace) { w.Deadlines[0].Deadline.Rule.Period.N = 0 })
}

func TestOnlyARunningClockShowsTheTimeLeft(t *testing.T) {
	t.Parallel()
	rule := serviceRuleOf(t, func(w *workplace) (*wording.TimeLeft, error) {
		return w.service.deadlineView(w.Deadlines[0], calendar.Official()).Left, nil
	}, func(w *workplace) { w.Deadlines = []record.Deadline{threeWorkdays(t)} })

	rule.gives(&wording.TimeLeft{Text: "今天到期", Tone: wording.ToneYellow}, "on its last day")
	rule.gives(nil, "it has stopped", func(w *workplace) { w.Deadlines[0].State = "stopped" })
	rule.gives(nil, "its end is open", func(w *workplace) { w.Deadlines[0].Deadline.Open = true })
	rule.gives(nil, "it has no last day", func(w *workplace) { w.Deadlines[0].Deadline.Day = calendar.Date{} })
}

func TestTheTimeLeftIsCountedFromADayOrAMoment(t *testing.T) {
	t.Parallel()
	service, monday := newWorkplace().service, new(casestest.InOctober(19).End())
	left := func(unit calendar.Unit, day string, due *time.Time, isProvisional bool) *calendar.Left {
		return service.timeLeft(unit, day, due, isProvisional, calendar.Official())
	}
	twoWorkdays := &calendar.Left{Unit: calendar.Workday, N: 2}

	assert.Nil(t, left(calendar.Workday, "", nil, false), "without a deadline")
	assert.Equal(t, twoWorkdays, left(calendar.Workday, "2026-10-19", nil, false), "from Thursday to Monday")
	assert.Equal(t, twoWorkdays, left(calendar.Workday, "", monday, false), "midnight belongs to the day before")
	assert.Equal(t, &calendar.Left{Unit: calendar.Day, N: 4}, left(calendar.Day, "2026-10-19", monday, false))
	assert.True(t, left(calendar.Day, "2026-10-19", nil, true).Provisional, "a provisional deadline stays so")
	assert.True(t, left(calendar.Workday, "2060-03-01", nil, false).Provisional, "working days need the holidays")
	assert.False(t, left(calendar.Day, "2060-03-01", nil, false).Provisional, "calendar days do not")
}

// waitingLists has the open waits and the incidents of cases.
type waitingLists struct {
	Lists
	waits []record.Wait
	stuck []record.Focus // of every case that is asked for
}

func (l waitingLists) OpenWaits(_ context.Context, numbers []string) ([]record.Wait, error) {
	return slicex.Filter(l.waits, func(w record.Wait) bool { return slices.Contains(numbers, w.Case) }), nil
}

func (l waitingLists) StuckCauses(_ context.Context, numbers []string) (map[string][]record.Focus, error) {
	causes := map[string][]record.Focus{}
	for _, number := range numbers {
		causes[number] = l.stuck
	}
	return causes, nil
}
