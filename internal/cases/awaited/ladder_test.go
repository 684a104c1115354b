package awaited

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
)

// The deadline of the sample: accepted on 2026-09-07, due on 2026-09-28; 2026-09-20 is a Sunday on which people work.
func TestLadder(t *testing.T) {
	t.Parallel()
	at := func(s string) time.Time {
		m, err := time.ParseInLocation("01-02 15:04", s, calendar.Zone)
		require.NoError(t, err)
		return m.AddDate(2026, 0, 0)
	}
	cal := calendar.Official()
	deadline, err := cal.Deadline(at("09-07 10:00"), calendar.Within(calendar.Workdays(15)), nil)
	require.NoError(t, err)
	for name, test := range map[string]struct {
		now      string
		remind   int
		superior bool
		want     string
	}{
		"all of it": {
			now:      "09-07 10:00",
			remind:   5,
			superior: true,
			want:     "early 09-20 09:00, yellow 09-24 09:00, due 09-28 09:00, red 09-29 00:00, escalate 09-29 09:00",
		},
		"no early reminder": {
			now:      "09-07 10:00",
			remind:   0,
			superior: true,
			want:     "yellow 09-24 09:00, due 09-28 09:00, red 09-29 00:00, escalate 09-29 09:00",
		},
		"nobody above": {
			now:      "09-07 10:00",
			remind:   0,
			superior: false,
			want:     "yellow 09-24 09:00, due 09-28 09:00, red 09-29 00:00",
		},
		"entered late": {
			now:      "09-26 12:00",
			remind:   5,
			superior: true,
			want:     "yellow 09-26 12:00, due 09-28 09:00, red 09-29 00:00, escalate 09-29 09:00",
		},
		"on the due day": {
			now:      "09-28 11:00",
			remind:   5,
			superior: true,
			want:     "yellow 09-28 11:00, red 09-29 00:00, escalate 09-29 09:00",
		},
		"past it": {
			now:      "09-29 01:00",
			remind:   5,
			superior: true,
			want:     "red 09-29 01:00, escalate 09-29 09:00",
		},
		"past the report of it": {
			now:      "10-09 10:00",
			remind:   5,
			superior: true,
			want:     "red 10-09 10:00, escalate 10-09 10:00",
		},
		"a moment before yellow": {
			now:      "09-24 08:59",
			remind:   5,
			superior: false,
			want:     "yellow 09-24 09:00, due 09-28 09:00, red 09-29 00:00",
		},
	} {
		var got []string
		for _, a := range Ladder(cal, deadline, test.remind, test.superior, "", at(test.now)) {
			got = append(got, string(a.Rung)+" "+a.At.In(calendar.Zone).Format("01-02 15:04"))
		}
		require.Equal(t, test.want, strings.Join(got, ", "), name)
	}

	deadline.Open = true
	require.Empty(t, Ladder(cal, deadline, 5, true, "", at("09-07 10:00")), "a clock that stands rings no alarm")
}

// A period that is too short for a day's notice warns within itself, and never as the stage opens.
func TestLadder_ShortPeriods(t *testing.T) {
	t.Parallel()
	at := func(s string) time.Time {
		m, err := time.ParseInLocation("01-02 15:04", s, calendar.Zone)
		require.NoError(t, err)
		return m.AddDate(2026, 0, 0)
	}
	cal := calendar.Official()
	rungs := func(d calendar.Deadline, remind int, now time.Time) string {
		var got []string
		for _, a := range Ladder(cal, d, remind, true, "", now) {
			got = append(got, string(a.Rung)+" "+a.At.In(calendar.Zone).Format("01-02 15:04"))
		}
		return strings.Join(got, ", ")
	}
	for name, test := range map[string]struct { // 2026-09-07 is a Monday
		from   string
		period calendar.Period
		want   string
	}{
		"two hours": {
			from:   "09-07 10:00",
			period: calendar.Hours(2),
			want:   "yellow 09-07 11:00, due 09-07 11:30, red 09-07 12:00, escalate 09-08 09:00",
		},
		"a day in hours": {
			from:   "09-07 10:00",
			period: calendar.Hours(24),
			want:   "yellow 09-07 22:00, due 09-08 04:00, red 09-08 10:00, escalate 09-09 09:00",
		},
		"that ends in the night": {
			from:   "09-07 02:00",
			period: calendar.Hours(24),
			want:   "yellow 09-07 14:00, due 09-08 00:00, red 09-08 02:00, escalate 09-09 09:00",
		},
		"hours over the weekend": {
			from:   "09-11 17:00",
			period: calendar.Hours(48),
			want:   "yellow 09-12 17:00, due 09-13 05:00, red 09-13 17:00, escalate 09-14 09:00",
		},
		"one working day": {
			from:   "09-07 10:00",
			period: calendar.Workdays(1),
			want:   "yellow 09-08 09:00, due 09-08 14:00, red 09-09 00:00, escalate 09-09 09:00",
		},
		"begun before work": {
			from:   "09-07 08:00",
			period: calendar.Workdays(1),
			want:   "yellow 09-08 09:00, due 09-08 14:00, red 09-09 00:00, escalate 09-09 09:00",
		},
		"one day over the weekend": {
			from:   "09-11 10:00",
			period: calendar.Workdays(1),
			want:   "yellow 09-14 09:00, due 09-14 14:00, red 09-15 00:00, escalate 09-15 09:00",
		},
		"two days over the weekend": {
			from:   "09-11 10:00",
			period: calendar.Days(2),
			want:   "yellow 09-14 09:00, due 09-14 14:00, red 09-15 00:00, escalate 09-15 09:00",
		},
		"two working days have notice": {
			from:   "09-07 10:00",
			period: calendar.Workdays(2),
			want:   "yellow 09-08 09:00, due 09-09 09:00, red 09-10 00:00, escalate 09-10 09:00",
		},
	} {
		d, err := cal.Deadline(at(test.from), calendar.Within(test.period), nil)
		require.NoError(t, err)
		require.Equal(t, test.want, rungs(d, 2, at(test.from)), name)
	}

	today := calendar.DateOf(at("09-07 10:00")) // a day that the matter names
	named := calendar.Deadline{Anchor: at("09-07 10:00"), Day: today, Due: today.End()}
	require.Equal(t, "due 09-07 14:00, red 09-08 00:00, escalate 09-08 09:00", rungs(named, 0, named.Anchor))
	named.Day, named.Due = today.AddDays(-1), today.Start()
	require.Equal(t, "red 09-07 10:00, escalate 09-07 10:00", rungs(named, 0, named.Anchor),
		"it was over before anybody was asked")

	// A pause does not make a long period short: the card that he had before comes back at once.
	resumed := at("09-17 10:00")
	d, err := cal.Deadline(at("09-07 10:00"), calendar.Within(calendar.Workdays(5)), []calendar.Pause{
		{From: at("09-11 10:00"), To: &resumed},
	})
	require.NoError(t, err)
	require.Equal(t, "yellow 09-17 10:00, due 09-18 09:00, red 09-19 00:00, escalate 09-20 09:00", rungs(d, 0, resumed))
	d, err = cal.Deadline(at("09-07 10:00"), calendar.Within(calendar.Hours(2)), []calendar.Pause{
		{From: at("09-07 11:30"), To: &resumed},
	})
	require.NoError(t, err)
	require.Equal(t, "yellow 09-17 10:00, red 09-17 10:30, escalate 09-18 09:00", rungs(d, 0, resumed),
		"half an hour is left")
}

// Reminders of one morning lie apart, so that thousands of them do not come at once; the deadline itself
// stays where it is.
func TestSpread(t *testing.T) {
	t.Parallel()
	cal := calendar.Official()
	from := time.Date(2026, 9, 7, 10, 0, 0, 0, calendar.Zone)
	d, err := cal.Deadline(from, calendar.Within(calendar.Workdays(15)), nil)
	require.NoError(t, err)
	moments := map[time.Time]int{}
	for n := range 600 {
		number := fmt.Sprintf("XW-ZR-2026-%d", n)
		nominal := Ladder(cal, d, 5, true, "", from)
		for i := range nominal { // no number has a second of its own, too
			if nominal[i].Rung != procedure.RungRed {
				nominal[i].At = calendar.DateOf(nominal[i].At).Start().Add(morning)
			}
		}

		got := Ladder(cal, d, 5, true, number, from)
		require.Len(t, got, len(nominal))
		for i, a := range got {
			require.Equal(t, nominal[i].Rung, a.Rung)
			require.False(t, a.At.Before(nominal[i].At), "never early")
			require.Less(t, a.At.Sub(nominal[i].At), time.Minute, "the minute stays")
			if a.Rung == procedure.RungRed {
				require.Equal(t, nominal[i].At, a.At)
			}
		}

		require.Equal(t, got, Ladder(cal, d, 5, true, number, from), "a case keeps its moment")
		moments[got[1].At]++
	}
	require.Greater(t, len(moments), 45, "600 cases share few of the sixty seconds")

	late := time.Date(2026, 9, 28, 11, 0, 0, 0, calendar.Zone) // the card that holds is shown at once
	require.Equal(t, late, Ladder(cal, d, 5, true, "XW-ZR-2026-7", late)[0].At)

	// Reckoned anew within the minute: what is still to come is not lost, what has come does not come again.
	due := Ladder(cal, d, 0, false, "XW-ZR-2026-7", from)[1]
	require.Greater(t, due.At.Sub(d.Day.Start()), morning, "this number does not have the first second")
	require.Contains(t, Ladder(cal, d, 0, false, "XW-ZR-2026-7", due.At.Add(-time.Second)), due)
	require.NotContains(t, Ladder(cal, d, 0, false, "XW-ZR-2026-7", due.At), due)

	tight := []procedure.Alarm{
		{At: d.Day.Start().Add(morning), Rung: procedure.RungDue},
		{At: d.Day.Start().Add(morning), Rung: procedure.RungRed},
	}
	require.Equal(t, slices.Clone(tight), Spread(slices.Clone(tight), "XW-ZR-2026-7"), "no rung passes the next")
}
