package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTurnoutIsEnoughOnceTheVoteCouldPass(t *testing.T) {
	t.Parallel()
	at := func(yes, no int64) Totals {
		return Totals{
			Counting: ByOwner,
			All:      Weight{Heads: 12, Area: 96_000},
			Yes:      Weight{Heads: yes, Area: yes * 8_000},
			No:       Weight{Heads: no, Area: no * 8_000},
		}
	}
	ofAll, special := named(t, "seed75.of_all"), named(t, "cc278.special")

	for _, c := range []struct {
		rule            ConsentRule
		totals          Totals
		enough, mayLack bool
	}{
		{rule: ofAll, totals: at(5, 0), mayLack: true},
		{rule: ofAll, totals: at(8, 0), mayLack: true},
		{rule: ofAll, totals: at(1, 8), enough: true}, // the choices play no part
		{rule: special, totals: at(4, 3), mayLack: true},
		{rule: special, totals: at(4, 4), enough: true},
		{rule: with(t, ofAll, SilentFollows), totals: at(2, 2), mayLack: true},
		{rule: with(t, ofAll, SilentFollows), totals: at(3, 2), enough: true, mayLack: true},
	} {
		enough, err := c.rule.HasEnoughTurnout(c.totals, Weight{})
		require.NoError(t, err)
		mayLack, err := c.rule.MayLackTurnout(c.totals)
		require.NoError(t, err)
		require.Equal(t, []bool{c.enough, c.mayLack}, []bool{enough, mayLack}, "%s %+v", c.rule.ID, c.totals)
	}

	_, err := special.MayLackTurnout(Totals{Counting: ByHousehold})
	require.Error(t, err)
}
