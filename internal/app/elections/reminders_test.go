package elections

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
)

// tenures are terms in memory. What was told is kept with the messages.
type tenures struct {
	terms    []elections.Term
	messages []notify.Message
}

func (s *tenures) Terms(context.Context) ([]elections.Term, error) {
	terms := append([]elections.Term{}, s.terms...)
	for i := range terms {
		terms[i].Rules = elections.TermRules{Years: 5, Remind: 6, Listed: 12}
	}
	return terms, nil
}

func (s *tenures) RemindTerms(_ context.Context, today calendar.Date, list []notify.Message) error {
	s.messages = append(s.messages, list...)
	for _, m := range list {
		for _, e := range m.Ending {
			for i := range s.terms {
				if s.terms[i].Community == e.Community {
					s.terms[i].Told = today
				}
			}
		}
	}
	return nil
}

// TestRemindTerms: a street hears of all its communities at once, and of none of them twice.
func TestRemindTerms(t *testing.T) {
	t.Parallel()
	ends := func(year int, month time.Month) calendar.Date { return calendar.Date{Year: year, Month: month, Day: 1} }
	s := &tenures{
		terms: []elections.Term{
			{Community: "0101", Name: "甲社区", Street: "01", Ends: ends(2027, 2)},
			{Community: "0102", Name: "乙社区", Street: "01", Ends: ends(2027, 1)},
			{Community: "0103", Name: "丙社区", Street: "01", Ends: ends(2027, 6)},
			{Community: "0201", Name: "丁社区", Street: "02", Ends: ends(2027, 2)},
			{Community: "0202", Name: "戊社区", Street: "02"},
		},
	}

	now := time.Date(2026, 9, 7, 9, 0, 0, 0, calendar.Zone)
	for range 3 {
		require.NoError(t, remindTerms(t.Context(), s, now))
	}

	require.Len(t, s.messages, 2)
	require.Equal(t, notify.Message{
		Source: "term.0102.2026-09-07",
		Kind:   notify.TermEnds,
		At:     now,
		To:     procedure.Holder{Unit: "01", Role: procedure.StreetOffice},
		Ending: []notify.Ending{
			{Community: "0102", Name: "乙社区", Day: "2027-01-01"},
			{Community: "0101", Name: "甲社区", Day: "2027-02-01"},
		},
	}, s.messages[0])
	require.Equal(t, "02", s.messages[1].To.Unit)

	now = now.AddDate(0, 3, 0)
	require.NoError(t, remindTerms(t.Context(), s, now))
	require.Len(t, s.messages, 3, "the next one is due")
	require.Equal(t, "0103", s.messages[2].Ending[0].Community)
}
