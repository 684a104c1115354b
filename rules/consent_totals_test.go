package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWhichWeightsVotersCanHave(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		counting   Counting
		weight     Weight
		isPossible bool
	}{
		{counting: ByOwner, weight: Weight{0, 0}, isPossible: true},
		{counting: ByOwner, weight: Weight{2, 2}, isPossible: true},
		{counting: ByOwner, weight: Weight{2, 1}, isPossible: false},
		{counting: ByOwner, weight: Weight{0, 1}, isPossible: false},
		{counting: ByOwner, weight: Weight{-1, 0}, isPossible: false},
		{counting: ByHousehold, weight: Weight{2, 0}, isPossible: true},
		{counting: ByHousehold, weight: Weight{2, 1}, isPossible: false},
		{counting: ByHousehold, weight: Weight{-1, 0}, isPossible: false},
	} {
		require.Equal(t, c.isPossible, c.weight.isPossible(c.counting), "%+v", c)
	}
}

func TestAWeightHasAnAreaOnlyInACountByOwner(t *testing.T) {
	t.Parallel()
	require.Equal(t, "87 人、专有部分面积 8,000.00 平方米", Weight{87, 800_000}.Text(ByOwner))
	require.Equal(t, "1,640 户", Weight{Heads: 1640}.Text(ByHousehold))
	require.Equal(t, "1,640 人", Weight{Heads: 1640}.Text(ByResident))
}

func TestTheSilentFollowOnlyAChoiceThatLeadsInHeadsAndArea(t *testing.T) {
	t.Parallel()
	all := Weight{10, 1000}
	more := Weight{3, 300}
	less := Weight{2, 200}
	for name, c := range map[string]struct {
		silent                 Silent
		yes, no, abstain       Weight
		participants, agreeing Weight
	}{
		"yes leads":             {SilentFollows, more, less, less, all, Weight{6, 600}},
		"no leads":              {SilentFollows, less, more, less, all, less},
		"abstention leads":      {SilentFollows, less, less, more, all, less},
		"equal heads":           {SilentFollows, more, Weight{3, 200}, less, Weight{8, 700}, more},
		"equal areas":           {SilentFollows, more, Weight{2, 300}, less, Weight{7, 800}, more},
		"the silent are absent": {SilentAbsent, less, more, less, Weight{7, 700}, less},
	} {
		groups := Totals{Counting: ByOwner, All: all, Yes: c.yes, No: c.no, Abstain: c.abstain}.groups(c.silent)
		require.Equal(t, c.participants, groups[Participants], name)
		require.Equal(t, c.agreeing, groups[Agreeing], name)
	}

	households := Totals{Counting: ByHousehold, All: Weight{Heads: 10}, Yes: Weight{Heads: 3}, No: Weight{Heads: 2}}
	require.Equal(t, Weight{Heads: 8}, households.groups(SilentFollows)[Agreeing], "households have no area")
}
