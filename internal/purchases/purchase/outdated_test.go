package purchase

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
)

// delayed returns a purchase whose service was to last from 1 December 2026 to 30 November 2027, on a day.
func delayed(t *testing.T, today string) *trial {
	r := &trial{t: t, Form: homeCare(t), c: contextOf(t, today)}
	r.Start = day(t, "2026-10-12")
	r.From = day(t, "2026-12-01")
	r.Until = day(t, "2027-11-30")
	r.c.Stored = r.Form
	return r
}

func TestANewRoundReplacesOnlyTheDaysThatHavePassed(t *testing.T) {
	t.Parallel()
	for today, outdated := range map[string][]string{
		"2026-10-12": nil,
		"2026-10-13": {"start"},
		"2026-12-01": {"start", "from", "until"},
	} {
		r := delayed(t, today)
		require.Equal(t, outdated, Check(r.Form, Again.Name, r.c).Outdated, today)
	}

	r := delayed(t, "2026-12-01")
	proposed := Check(r.Form, Again.Name, r.c).Proposed
	from := proposed["from"].(calendar.Date)
	require.Equal(t, r.c.Today, proposed["start"])
	require.True(t, from.After(r.c.Today))
	require.Equal(t, from.AddMonths(12).AddDays(-1), proposed["until"])
}

func TestADelayedSigningMovesTheTermToTheDayOfTheContract(t *testing.T) {
	t.Parallel()
	r := delayed(t, "2026-12-10")
	term := func() []any {
		proposed := Check(r.Form, Signed, r.c).Proposed
		return []any{proposed["from"], proposed["until"]}
	}

	r.SignedOn = calendar.Date{}
	require.Equal(t, []any{day(t, "2026-12-10"), day(t, "2027-12-09")}, term())

	r.SignedOn = day(t, "2026-11-27")
	require.Equal(t, []any{r.From, r.Until}, term(), "it was signed in time, and is entered late")
}

func TestTheInstalmentsOfADelayedSigningEndWithTheMovedTerm(t *testing.T) {
	t.Parallel()
	r := delayed(t, "2026-12-10")
	r.SignedOn = calendar.Date{}

	parts := Check(r.Form, Signed, r.c).Proposed["parts"].([]Part)
	require.Equal(t, day(t, "2027-12-09"), parts[len(parts)-1].Day)
}
