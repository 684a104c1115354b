package polls

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/voting"
)

func TestVotingLeavesADayAfterBothDisplays(t *testing.T) {
	t.Parallel()
	november := func(day int) calendar.Date { return calendar.Date{Year: 2026, Month: 11, Day: day} }
	days := func(first, last int) voting.VotingDays {
		return voting.VotingDays{First: november(first), Last: november(last)}
	}

	// The 2nd is a Monday, and the 6th a Friday.
	for name, c := range map[string]struct {
		published, rollEnds, earliest int
		chosen, want                  voting.VotingDays
	}{
		"on a Monday":    {published: 2, rollEnds: 9, earliest: 11, want: days(11, 17)},
		"a later roll":   {published: 2, rollEnds: 10, earliest: 12, want: days(12, 18)},
		"a later notice": {published: 3, rollEnds: 9, earliest: 12, want: days(12, 18)},
		"a weekend":      {published: 6, rollEnds: 13, earliest: 15, want: days(17, 23)},
		"on a Sunday":    {published: 6, rollEnds: 13, earliest: 15, chosen: days(15, 16), want: days(15, 16)},
		"too soon":       {published: 6, rollEnds: 13, earliest: 15, chosen: days(14, 16), want: days(17, 19)},
	} {
		schedule := voting.Schedule{Notice: calendar.Days(7), Voting: calendar.Days(7), Days: c.chosen}
		published := november(c.published).Start().Add(10 * time.Hour)
		dates, opening, err := DatesBesideRoll(schedule, calendar.Official(), published, november(c.rollEnds))
		require.NoError(t, err)
		require.Equal(t, c.want, VotingDaysOf(dates), name)
		require.Equal(t, november(c.earliest), opening.Earliest, name)
	}
}
