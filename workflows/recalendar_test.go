package workflows

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

var admin = person("水某", "XW-SJJ", procedure.Admin)

// until2026 is the calendar before the notice for 2027.
func (c *harness) until2026() {
	var err error
	c.cal, err = calendar.New(calendar.Official().Years()[:2]...)
	c.must(err)
}

// load puts a year into force: that of 2027 as published, with other days off and worked besides.
func (c *harness) load(off, work []string) {
	table := calendar.Official().Years()[2]
	table.Version = "test"
	for _, d := range off {
		table.Off = append(table.Off, date(d))
	}
	for _, d := range work {
		table.Work = append(table.Work, date(d))
	}
	var err error
	c.cal, err = c.cal.With(table)
	c.must(err)
}

// moved lists the deadlines that the record says were recomputed.
func (c *harness) moved(by procedure.Actor) []string {
	var moved []string
	for _, e := range c.events {
		if e.Type == procedure.ClockRedated {
			p := payload[procedure.Clocked](e)
			require.False(c.t, p.Deadline.Provisional)
			require.Equal(c.t, by, e.Actor)
			moved = append(moved, p.Title+" "+p.Was+" → "+p.Deadline.Day.String())
		}
	}
	slices.Sort(moved)
	return moved
}

// A deadline that runs into a year without a published table is provisional; when the table is loaded it is recomputed, and
// recorded only if its day has moved.
func TestCalendar_ProvisionalDeadlineIsReckonedAnew(t *testing.T) {
	t.Parallel()
	invented := []string{"2027-01-04", "2027-01-05"}
	for name, tc := range map[string]struct {
		news      any
		off, work []string
		moved     []string
	}{
		"all move": {procedure.CalendarNews{Version: "v"}, invented, []string{"2027-01-09"}, []string{
			"听取社区意见 2027-01-05 → 2027-01-07", "听取街道意见 2027-01-05 → 2027-01-07", "审批时限 2027-01-19 → 2027-01-20"}},
		"one moves": {procedure.CalendarNews{Version: "v"}, []string{"2027-01-08"}, nil, []string{"审批时限 2027-01-19 → 2027-01-20"}},
		"none does": {procedure.CalendarNews{Version: "v"}, nil, nil, nil},
		"as earlier programs asked": {2027, nil, nil, []string{
			"听取社区意见 2027-01-05 → 2027-01-05", "听取街道意见 2027-01-05 → 2027-01-05", "审批时限 2027-01-19 → 2027-01-19"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newHarness(t, "2026-12-28 09:00")
			c.until2026()
			c.at("2026-12-28 10:00", func() { c.answer("formal-review", office, procedure.Accept) })
			c.at("2026-12-29 10:00", func() {
				require.True(t, c.task("community-hearing", "0101").Provisional)
				c.load(tc.off, tc.work)
				c.SignalWorkflow(procedure.CalendarSignal, tc.news)
			})
			c.at("2026-12-30 10:00", func() {
				c.send(procedure.Command{Action: procedure.ActTerminate, Actor: ops}, c.must)
			})
			c.play(Admission, e6())
			require.Equal(t, tc.moved, c.moved(procedure.SystemSchedule))
		})
	}
}

func TestCalendar_LoadedYearsNeverMoveByThemselves(t *testing.T) {
	t.Parallel()
	c := newHarness(t, "2026-12-28 09:00")
	c.at("2026-12-28 10:00", func() { c.answer("formal-review", office, procedure.Accept) })
	c.at("2026-12-29 10:00", func() {
		c.load([]string{"2027-01-04"}, nil)
		c.SignalWorkflow(procedure.CalendarSignal, procedure.CalendarNews{Version: "v"})
	})
	c.at("2026-12-30 10:00", func() { c.send(procedure.Command{Action: procedure.ActTerminate, Actor: ops}, c.must) })
	c.play(Admission, e6())
	require.Zero(t, c.count(procedure.ClockRedated))
}

// A mistake in a table is mended by decision of an administrator, in whose name it is recorded.
func TestRedate_MendsWhatAWrongTableDid(t *testing.T) {
	t.Parallel()
	c := newHarness(t, "2026-12-28 09:00")
	c.load([]string{"2027-01-04", "2027-01-05", "2027-01-06"}, nil) // a mistake: these are worked
	c.at("2026-12-28 10:00", func() { c.answer("formal-review", office, procedure.Accept) })
	redate := procedure.Command{Action: procedure.ActRedate, Actor: admin}
	c.at("2026-12-29 10:00", func() {
		require.Equal(t, "2027-01-08", c.task("community-hearing", "0101").Day)
		c.send(redate, c.refused("redate.same"))
	})
	c.at("2026-12-29 11:00", func() {
		c.load(nil, nil)
		c.send(procedure.Command{Action: procedure.ActRedate, Actor: ops}, c.refused("auth.forbidden"))
	})
	c.at("2026-12-29 12:00", func() { c.send(redate, c.must) })
	c.at("2026-12-29 13:00", func() { c.send(redate, c.refused("redate.same")) })
	c.at("2026-12-30 10:00", func() { c.send(procedure.Command{Action: procedure.ActTerminate, Actor: ops}, c.must) })
	c.play(Admission, e6())
	require.Equal(t, []string{"听取社区意见 2027-01-08 → 2027-01-05", "听取街道意见 2027-01-08 → 2027-01-05", "审批时限 2027-01-22 → 2027-01-19"},
		c.moved(admin))
	for _, e := range c.of(procedure.TaskRedated) {
		require.Equal(t, "2027-01-05", payload[procedure.Redated](e).Day, "every open task has the new day")
	}
	require.Len(t, c.of(procedure.TaskRedated), 7, "five communities and two streets")
}
