package admissions

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	wt "gongzhi/workflows/workflowtest"
)

var admin = wt.Person("水某", "XW-SJJ", procedure.Admin)

// until2026 is the calendar before the notice for 2027.
func until2026(c *wt.Harness) {
	var err error
	c.Cal, err = calendar.New(calendar.Official().Years()[:2]...)
	c.Must(err)
}

// loadYear puts a year into force: that of 2027 as published, with other days off and worked besides.
func loadYear(c *wt.Harness, off, work []string) {
	table := calendar.Official().Years()[2]
	table.Version = "test"
	for _, d := range off {
		table.Off = append(table.Off, wt.Date(d))
	}
	for _, d := range work {
		table.Work = append(table.Work, wt.Date(d))
	}
	var err error
	c.Cal, err = c.Cal.With(table)
	c.Must(err)
}

// movedDeadlines lists the deadlines that the record says were recomputed.
func movedDeadlines(c *wt.Harness, by procedure.Actor) []string {
	var moved []string
	for _, e := range c.Events {
		if e.Type == procedure.ClockRedated {
			p := wt.Payload[procedure.Clocked](e)
			require.False(c.T, p.Deadline.Provisional)
			require.Equal(c.T, by, e.Actor)
			moved = append(moved, p.Title+" "+p.Was+" → "+p.Deadline.Day.String())
		}
	}
	slices.Sort(moved)
	return moved
}

// A deadline that runs into a year without a published table is provisional; when the table is loaded it is recomputed,
// and recorded only if its day has moved.
func TestCalendar_ProvisionalDeadlineIsReckonedAnew(t *testing.T) {
	t.Parallel()
	invented := []string{"2027-01-04", "2027-01-05"}
	for name, tc := range map[string]struct {
		news      any
		off, work []string
		moved     []string
	}{
		"all move": {
			news: procedure.CalendarNews{Version: "v"},
			off:  invented,
			work: []string{"2027-01-09"},
			moved: []string{
				"听取社区意见 2027-01-05 → 2027-01-07",
				"听取街道意见 2027-01-05 → 2027-01-07",
				"审批时限 2027-01-19 → 2027-01-20",
			},
		},
		"one moves": {
			news:  procedure.CalendarNews{Version: "v"},
			off:   []string{"2027-01-08"},
			work:  nil,
			moved: []string{"审批时限 2027-01-19 → 2027-01-20"},
		},
		"none does": {news: procedure.CalendarNews{Version: "v"}, off: nil, work: nil, moved: nil},
		"as earlier programs asked": {
			news: 2027,
			off:  nil,
			work: nil,
			moved: []string{
				"听取社区意见 2027-01-05 → 2027-01-05",
				"听取街道意见 2027-01-05 → 2027-01-05",
				"审批时限 2027-01-19 → 2027-01-19",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := wt.New(t, "2026-12-28 09:00")
			until2026(c)
			c.At("2026-12-28 10:00", func() { c.Answer("formal-review", wt.Office, procedure.Accept) })
			c.At("2026-12-29 10:00", func() {
				require.True(t, c.Task("community-hearing", "0101").Provisional)
				loadYear(c, tc.off, tc.work)
				c.SignalWorkflow(procedure.CalendarSignal, tc.news)
			})
			c.At("2026-12-30 10:00", func() {
				c.Send(procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, c.Must)
			})
			c.Play(Admission, sample())
			require.Equal(t, tc.moved, movedDeadlines(c, procedure.SystemSchedule))
		})
	}
}

func TestCalendar_LoadedYearsNeverMoveByThemselves(t *testing.T) {
	t.Parallel()
	c := wt.New(t, "2026-12-28 09:00")
	c.At("2026-12-28 10:00", func() { c.Answer("formal-review", wt.Office, procedure.Accept) })
	c.At("2026-12-29 10:00", func() {
		loadYear(c, []string{"2027-01-04"}, nil)
		c.SignalWorkflow(procedure.CalendarSignal, procedure.CalendarNews{Version: "v"})
	})
	c.At("2026-12-30 10:00", func() {
		c.Send(procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, c.Must)
	})
	c.Play(Admission, sample())
	require.Zero(t, c.Count(procedure.ClockRedated))
}

// A mistake in a table is mended by decision of an administrator, in whose name it is recorded.
func TestRedate_MendsWhatAWrongTableDid(t *testing.T) {
	t.Parallel()
	c := wt.New(t, "2026-12-28 09:00")
	loadYear(c, []string{"2027-01-04", "2027-01-05", "2027-01-06"}, nil) // a mistake: these are worked
	c.At("2026-12-28 10:00", func() { c.Answer("formal-review", wt.Office, procedure.Accept) })
	redate := procedure.Command{Action: procedure.ActRedate, Actor: admin}
	c.At("2026-12-29 10:00", func() {
		require.Equal(t, "2027-01-08", c.Task("community-hearing", "0101").Day)
		c.Send(redate, c.Refused("redate.same"))
	})
	c.At("2026-12-29 11:00", func() {
		loadYear(c, nil, nil)
		c.Send(procedure.Command{Action: procedure.ActRedate, Actor: wt.Ops}, c.Refused("auth.forbidden"))
	})
	c.At("2026-12-29 12:00", func() { c.Send(redate, c.Must) })
	c.At("2026-12-29 13:00", func() { c.Send(redate, c.Refused("redate.same")) })
	c.At("2026-12-30 10:00", func() {
		c.Send(procedure.Command{Action: procedure.ActTerminate, Actor: wt.Ops}, c.Must)
	})

	c.Play(Admission, sample())
	require.Equal(t, []string{
		"听取社区意见 2027-01-08 → 2027-01-05",
		"听取街道意见 2027-01-08 → 2027-01-05",
		"审批时限 2027-01-22 → 2027-01-19",
	}, movedDeadlines(c, admin))

	for _, e := range c.Of(procedure.TaskRedated) {
		require.Equal(t, "2027-01-05", wt.Payload[procedure.Redated](e).Day, "every open task has the new day")
	}
	require.Len(t, c.Of(procedure.TaskRedated), 7, "five communities and two streets")
}
