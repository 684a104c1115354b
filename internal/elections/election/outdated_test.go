package election

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAFurtherBallotDoesNotTakeOverATimeThatHasPassed(t *testing.T) {
	t.Parallel()
	c := newCase(t).listed().elect(shortOfAMember).on("2026-11-22")
	votingOn := func(date string) edit {
		return func(f *Form) { f.Next, f.Hours = day(t, date), "8:00 至 15:00" }
	}
	require.Empty(t, c.check(Arrange, votingOn("2026-11-22")).Outdated)
	require.Equal(t, []string{"next"}, c.check(Arrange, votingOn("2026-11-21")).Outdated)

	c.now = c.now.Add(7 * time.Hour)
	require.Equal(t, []string{"hours"}, c.check(Arrange, votingOn("2026-11-22")).Outdated)
	require.Empty(t, c.check(Arrange, votingOn("2026-11-23")).Outdated)
	c.expect(Arrange, votingOn("2026-11-22"), "warn election.hours hours 已过")
}
