package contracts

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/rules"
)

func TestAnAdvanceIsDueOnAWorkingDay(t *testing.T) {
	t.Parallel()
	for agreed, last := range map[string]string{
		"2026-11-20": "2026-11-20",
		"2026-11-21": "2026-11-23",
		"2026-10-01": "2026-10-08",
	} {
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

// A reduction leaves more paid in advance than the contract is worth. The excess must come back within 30 days.
func TestARepaymentIsDueOnAWorkingDay(t *testing.T) {
	t.Parallel()
	for signed, last := range map[string]string{"2026-11-25": "2026-12-25", "2026-11-26": "2026-12-28"} {
		p, e := advanced(t), cutBy(t, Cut{2, 1, 255_000_00}, Cut{3, 1, 100_000_00})
		e.Reduction.Signed = day(t, signed)
		e.DaysOff = e.FindDaysOff(p.book.Terms, calendar.Official())
		back := p.after(e).obligation(ToRecover)
		require.Equal(t, last, back.Day.String())
		require.Equal(t, int64(49_000_00), back.Fen)
	}
}

func TestOnlyTheAdvancesOfAPurchaseMoveOffADayOff(t *testing.T) {
	t.Parallel()
	saturday := day(t, "2026-12-26")
	for name, c := range map[string]struct {
		milestone Milestone
		want      []DayOff
	}{
		"an advance": {Milestone{Due: saturday, Advance: true}, []DayOff{{saturday, saturday.AddDays(2)}}},
		"work":       {Milestone{Due: saturday}, nil},
		"no day":     {Milestone{Advance: true}, nil},
	} {
		terms := Terms{Milestones: []Milestone{c.milestone}}
		assert.Equal(t, c.want, Entry{Agreed: &terms}.FindDaysOff(terms, calendar.Official()), name)
		assert.Equal(t, c.want,
			Entry{Supplement: &Supplement{Milestone: c.milestone}}.FindDaysOff(terms, calendar.Official()), name)
		terms.Channel = rules.Grant
		assert.Empty(t, Entry{Agreed: &terms}.FindDaysOff(terms, calendar.Official()), name)
	}
}
