package store_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

// testPollLarge freezes a roll of three full batches, so that the room of the first is used again and the last is
// empty. Its first voter has its last line too.
func testPollLarge(t *testing.T, b bundle) {
	const n = 48_000
	ctx := t.Context()
	lines := make([]ballot.Line, n+1)
	for i := range lines {
		lines[i] = ballot.Line{
			Code:      fmt.Sprintf("%06d", i),
			Building:  fmt.Sprint(1 + i/1000),
			Use:       rules.Residential,
			Area:      8000,
			Delivered: true,
			Owners:    []ballot.Owner{{Name: fmt.Sprintf("示例-业主%d号", i%n), ID: fmt.Sprint(i % n)}},
		}
	}
	count, err := ballot.CountVoters(lines, terms(poll).Options)
	require.NoError(t, err)
	require.NoError(t, b.PreparePoll(ctx, terms(poll)))
	_, err = b.AddRoll(ctx, poll, lines, ballot.RollVersion{Fingerprint: "f", Voters: count.Voters, Total: count.Total})
	require.NoError(t, err)
	frozen, err := (&pollactivities.Activities{Store: b, Secret: secret}).FreezeRoll(ctx, poll)
	require.NoError(t, err)
	require.Empty(t, frozen.Why)
	require.EqualValues(t, n, frozen.Voters)

	for _, i := range []int{0, 1, 16_000, 16_001, 32_000, 32_001, n - 1} {
		name := lines[i].Owners[0].Name
		number := ballot.VoterNo(i+1, n)
		units := []string{lines[i].Code}
		if i == 0 {
			units = append(units, lines[n].Code)
		}
		found, err := b.Voters(ctx, poll, ballot.VoterFilter{Text: name}, "", 2)
		require.NoError(t, err)
		require.Len(t, found, 1)
		require.Equal(t, number, found[0].No)
		require.Equal(t, secret.Pseudonym(poll, number), found[0].Pseudonym)
		require.Equal(t, []string{name}, found[0].Names)
		require.Equal(t, units, found[0].Units)
		require.Equal(t, lines[i].Building, found[0].Building)
		require.Equal(t, rules.Weight{Heads: 1, Area: 8000 * int64(len(units))}, found[0].Weight)
		_, no, err := b.VoterByCode(ctx, ballot.CodeHash(secret.Code(poll, number)))
		require.NoError(t, err)
		require.Equal(t, number, no)
	}
	for table, want := range map[string]int{
		"poll_voters":  n,
		"poll_persons": n,
		"poll_codes":   n,
		"roll_texts":   n / 500,
	} {
		var rows int
		require.NoError(t, b.Raw(t).QueryRowContext(ctx, "SELECT COUNT(*) FROM "+table).Scan(&rows))
		require.Equal(t, want, rows, table)
	}
}
