package elections_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections"
)

func day(t *testing.T, s string) calendar.Date {
	t.Helper()
	if s == "" {
		return calendar.Date{}
	}
	d, err := calendar.ParseDate(s)
	require.NoError(t, err)
	return d
}

// TestTermEnds: five years after the election, unless somebody has entered another day since.
func TestTermEnds(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ elected, entered, on, ends string }{
		"nobody knows":              {"", "", "", ""},
		"elected here":              {"2026-11-22", "", "", "2031-11-22"},
		"on a leap day":             {"2028-02-29", "", "", "2033-02-28"},
		"entered":                   {"", "2027-03-01", "2026-09-07", "2027-03-01"},
		"entered, then elected":     {"2026-11-22", "2026-12-01", "2026-09-07", "2031-11-22"},
		"elected, then put off":     {"2026-11-22", "2032-05-01", "2031-06-01", "2032-05-01"},
		"entered, then taken back":  {"2026-11-22", "", "2031-06-01", "2031-11-22"},
		"entered on the day itself": {"2026-11-22", "2031-12-01", "2026-11-22", "2031-12-01"},
	} {
		term := elections.Term{
			Elected: day(t, c.elected),
			Entry:   elections.TermEntry{Ends: day(t, c.entered), On: day(t, c.on)},
		}
		term.ComputeEnd(elections.TermRules{Years: 5})
		require.Equal(t, day(t, c.ends), term.Ends, name)
	}
}

// TestTermDue: the street is told once of an end, in time before it, and again of another one.
func TestTermDue(t *testing.T) {
	t.Parallel()
	r := elections.TermRules{Years: 5, Remind: 6, Listed: 12}
	for name, c := range map[string]struct {
		ends, running, told, today string
		due, listed                bool
	}{
		"too early":                    {"2027-09-08", "", "", "2026-09-07", false, false},
		"within a year":                {"2027-09-07", "", "", "2026-09-07", false, true},
		"the day before":               {"2027-03-08", "", "", "2026-09-07", false, true},
		"the first day":                {"2027-03-07", "", "", "2026-09-07", true, true},
		"long over":                    {"2026-01-01", "", "", "2026-09-07", true, true},
		"nobody knows":                 {"", "", "", "2026-09-07", false, false},
		"they elect already":           {"2027-03-07", "XW-XJ-2026-001", "", "2026-09-07", false, false},
		"told":                         {"2027-03-07", "", "2026-09-07", "2026-09-08", false, true},
		"told, then corrected":         {"2027-04-01", "", "2026-09-07", "2026-10-08", false, true},
		"told, then put off by a year": {"2028-03-08", "", "2026-09-07", "2027-09-08", true, true},
		"told of the term before":      {"2031-11-22", "", "2026-05-22", "2031-05-22", true, true},
	} {
		term := elections.Term{Ends: day(t, c.ends), Case: c.running, Told: day(t, c.told)}
		require.Equal(t, c.due, term.NeedsReminder(r, day(t, c.today)), name)
		require.Equal(t, c.listed, term.Listed(r, day(t, c.today)), name)
	}
}
