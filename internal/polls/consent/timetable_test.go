package consent

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure/schedule"
)

func TestTheTimetableShowsBothDisplaysTogetherAndAWorkingDayAfterThem(t *testing.T) {
	t.Parallel()
	table := schedule.Timetable{
		Calendar: calendar.Official(),
		Figures:  map[string]int64{ResidentsRoll: 7, SchemePublicity: 7, VotingPeriod: 7},
	}
	facts := Facts{Version: versions.Latest(), LegalKind: Resident}
	friday := day("2026-11-06").Start().Add(9 * time.Hour)
	facts.planVoting(&table, facts.planDisplays(&table, friday))
	require.NoError(t, table.Err)

	var days []string
	for _, step := range table.Plan {
		days = append(days, step.From+" "+step.DueDay)
	}
	require.Equal(t, []string{
		"2026-11-06 2026-11-13", "2026-11-06 2026-11-13", "2026-11-14 2026-11-16", "2026-11-17 2026-11-23",
	}, days)
}
