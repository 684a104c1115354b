package contracts

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestAnAdvanceIsDueOnAWorkingDay(t *testing.T) {
	t.Parallel()
	for agreed, last := range map[string]string{"2026-11-20": "2026-11-20", "2026-11-21": "2026-11-23", "2026-10-01": "2026-10-08"} {
		terms := care(t)
		terms.Milestones[0].Advance = true
		terms.Milestones[0].Due = day(t, agreed)
		registration := Entry{Seq: 1, Agreed: &terms}
		registration.DaysOff = registration.FindDaysOff(terms, calendar.Official())
		part := on(day(t, last), paid(t, 1, 100, "P1"))
		part.Seq = 2
		b, err := Fold([]Entry{registration, part})
		require.NoError(t, err)
		require.Equal(t, last, b.Stages[0].PayBy.String())
		require.Empty(t, b.DescribeMissed())
	}
}
