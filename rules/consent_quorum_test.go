package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func with(t *testing.T, r ConsentRule, s Silent) ConsentRule {
	t.Helper()
	r, err := r.WithSilent(s)
	require.NoError(t, err)
	return r
}

// TestQuorumStays: further ballots, and ballots that are replaced, take no quorum away.
func TestQuorumStays(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(rt *rapid.T) {
		r, err := FindConsentRule("cc278.special")
		require.NoError(rt, err)
		yes, no := rapid.Int64Range(0, 12).Draw(rt, "yes"), int64(0)
		no = rapid.Int64Range(0, 12-yes).Draw(rt, "no")

		totals := Totals{
			Counting: ByOwner,
			All:      Weight{12, 96_000},
			Yes:      Weight{yes, yes * 8_000},
			No:       Weight{no, no * 8_000},
		}

		before, err := r.Quorate(totals)
		require.NoError(rt, err)
		taken := rapid.Int64Range(0, yes).Draw(rt, "change their minds")
		more := rapid.Int64Range(0, 12-yes-no).Draw(rt, "more")
		totals.Yes = Weight{yes - taken, (yes - taken) * 8_000}
		totals.No = Weight{no + taken + more, (no + taken + more) * 8_000}
		after, err := r.Quorate(totals)
		require.NoError(rt, err)
		require.True(rt, after || !before)
	})
}
