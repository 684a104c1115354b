package elections

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

func TestTerm_FollowsAPostponement(t *testing.T) {
	t.Parallel()
	on := func(text string) calendar.Date {
		d, err := calendar.ParseDate(text)
		require.NoError(t, err)
		return d
	}
	rules := TermRules{Years: 5, Remind: 6}
	postponed := Term{
		Elected:   on("2021-11-30"),
		Told:      on("2026-10-01"),
		Postponed: Ruling{At: on("2026-10-10").Start(), Until: on("2027-06-30")},
	}
	term := postponed
	term.ComputeEnd(rules)
	require.Equal(t, on("2027-06-30"), term.Ends)
	require.False(t, term.NeedsReminder(rules, on("2026-12-29")))
	require.True(t, term.NeedsReminder(rules, on("2026-12-30")), "the new end has a reminder of its own")

	term = postponed
	term.Elected = on("2027-06-20")
	term.ComputeEnd(rules)
	require.Equal(t, on("2032-06-20"), term.Ends)

	term = postponed
	term.Entry = TermEntry{Ends: on("2027-07-31"), On: on("2026-10-11")}
	term.ComputeEnd(rules)
	require.Equal(t, on("2027-07-31"), term.Ends, "a later correction counts")
}
