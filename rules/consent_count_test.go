package rules

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

var byOwner = RollOptions{Counting: ByOwner, BuyerKey: ExactSet}

func dwelling(code string, area int64, owners ...string) RollUnit {
	return RollUnit{Code: code, Area: area, Owners: owners, Use: Residential}
}

// listeningRain is the estate 听雨花园: 100 units of 80.00 m², ten of them the
// developer's, five of one buyer, 85 of single owners.
func listeningRain() []RollUnit {
	var units []RollUnit
	for i := range 100 {
		u := dwelling(fmt.Sprintf("%03d", i), 8000, fmt.Sprintf("K%03d", i))
		switch {
		case i < 10:
			u.Developer = true // the ninth is sold and not delivered: its buyer has no head
			if i != 9 {
				u.Owners = []string{"DEV"}
			}
		case i < 15:
			u.Owners = []string{"K003"}
		case i == 20:
			u.Owners = []string{"K020", "K120"} // spouses
		}
		units = append(units, u)
	}
	return units
}

func TestCountListeningRain(t *testing.T) {
	t.Parallel()
	roll, err := CountRoll(listeningRain(), byOwner)
	require.NoError(t, err)
	require.Equal(t, Weight{Heads: 87, Area: 800_000}, roll.Total)
	require.Len(t, roll.Entries, 87)
	require.Empty(t, roll.Excluded)

	developer := roll.Entries[0]
	buyer := roll.Entries[1]
	spouses := roll.Entries[7]
	require.True(t, developer.Developer)
	require.Equal(t, Weight{Heads: 1, Area: 80_000}, developer.Weight)
	require.Len(t, developer.Units, 10)
	require.Equal(t, RollEntry{
		Key:    "010",
		Units:  []string{"010", "011", "012", "013", "014"},
		Owners: []string{"K003"},
		Weight: Weight{1, 40_000},
	}, buyer)
	require.Equal(t, RollEntry{
		Key:    "020",
		Units:  []string{"020"},
		Owners: []string{"K020", "K120"},
		Weight: Weight{1, 8000},
	}, spouses)
}

func TestCountKeys(t *testing.T) {
	t.Parallel()
	parking := dwelling("P1", 1200, "c")
	parking.Use = Parking
	shop := dwelling("S1", 5000, "d")
	shop.Use = NonResidential
	unsold := dwelling("D1", 9000, "dev")
	unsold.Developer = true
	delivered := dwelling("D2", 9000, "a") // a bought it, the developer still votes
	delivered.Developer = true
	units := []RollUnit{
		dwelling("3", 100, "b", "a"), dwelling("1", 100, "a"), dwelling("2", 100, "a", "b", "a"),
		dwelling("4", 100, "b"), dwelling("5", 100, "c"), parking, shop, unsold, delivered,
	}

	for name, tc := range map[string]struct {
		o     RollOptions
		heads [][]string
		area  int64
	}{
		"a alone and a with b are two buyers": {
			o:     byOwner,
			heads: [][]string{{"1"}, {"2", "3"}, {"4"}, {"5", "P1"}, {"D1", "D2"}, {"S1"}},
			area:  24_700,
		},
		"one owner in common joins a chain, but not the developer": {
			o:     RollOptions{Counting: ByOwner, BuyerKey: AnySharedOwner},
			heads: [][]string{{"1", "2", "3", "4"}, {"5", "P1"}, {"D1", "D2"}, {"S1"}},
			area:  24_700,
		},
		"parking excluded": {
			o:     RollOptions{Counting: ByOwner, BuyerKey: ExactSet, ExcludeParking: true},
			heads: [][]string{{"1"}, {"2", "3"}, {"4"}, {"5"}, {"D1", "D2"}, {"S1"}},
			area:  23_500,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			roll, err := CountRoll(units, tc.o)
			require.NoError(t, err)
			var heads [][]string
			for _, e := range roll.Entries {
				heads = append(heads, e.Units)
			}
			require.Equal(t, tc.heads, heads)
			require.Equal(t, Weight{int64(len(tc.heads)), tc.area}, roll.Total)
			require.Equal(t, tc.o.ExcludeParking, slices.Contains(roll.Excluded, "P1"))
		})
	}

	// Ids that would run together when joined by a separator stay apart.
	roll, err := CountRoll([]RollUnit{
		dwelling("1", 1, "a b"),
		dwelling("2", 1, "a", "b"),
		dwelling("3", 1, `a" "b`),
	}, byOwner)
	require.NoError(t, err)
	require.Equal(t, int64(3), roll.Total.Heads)
}

// An id may look like anything, also like the list of two others.
func TestCountTellsAnOwnerFromASet(t *testing.T) {
	t.Parallel()
	roll, err := CountRoll([]RollUnit{
		dwelling("1", 1, "A", "B"),
		dwelling("2", 1, `["A" "B"]`),
		dwelling("3", 1, "B", "A"),
		dwelling("4", 1, "A", "A"),
		dwelling("5", 1, "A"),
	}, byOwner)
	require.NoError(t, err)
	var units [][]string
	for _, e := range roll.Entries {
		units = append(units, e.Units)
	}
	require.Equal(t, [][]string{{"1", "3"}, {"2"}, {"4", "5"}}, units)
}

func TestCountHouseholdsAndResidents(t *testing.T) {
	t.Parallel()
	for _, c := range []Counting{ByHousehold, ByResident} {
		roll, err := CountRoll([]RollUnit{
			{Code: "2", Area: 8000},
			{Code: "1", Owners: []string{"x"}},
			{Code: "3", Owners: []string{"x"}},
		}, RollOptions{Counting: c})
		require.NoError(t, err)
		require.Equal(t, Weight{Heads: 3}, roll.Total, "every line is one head without area")
		require.Equal(t, "1", roll.Entries[0].Key)
	}
}

func TestCountRefuses(t *testing.T) {
	t.Parallel()
	with := func(edit func(*RollUnit)) []RollUnit {
		units := []RollUnit{dwelling("1", 100, "a"), dwelling("2", 100, "b")}
		edit(&units[1])
		return units
	}

	household := RollOptions{Counting: ByHousehold}
	for name, test := range map[string]struct {
		units []RollUnit
		o     RollOptions
		code  string
	}{
		"no area":             {units: with(func(u *RollUnit) { u.Area = 0 }), o: byOwner, code: CodeUnitArea},
		"negative area":       {units: with(func(u *RollUnit) { u.Area = -1 }), o: byOwner, code: CodeUnitArea},
		"negative household":  {units: with(func(u *RollUnit) { u.Area = -1 }), o: household, code: CodeUnitArea},
		"duplicate":           {units: with(func(u *RollUnit) { u.Code = "1" }), o: byOwner, code: CodeUnitTwice},
		"duplicate household": {units: with(func(u *RollUnit) { u.Code = "1" }), o: household, code: CodeUnitTwice},
		"no code":             {units: with(func(u *RollUnit) { u.Code = "" }), o: byOwner, code: CodeUnitCode},
		"code with a space":   {units: with(func(u *RollUnit) { u.Code = "1 " }), o: byOwner, code: CodeUnitCode},
		"no owner":            {units: with(func(u *RollUnit) { u.Owners = nil }), o: byOwner, code: CodeUnitOwner},
		"no owner, developer": {
			units: with(func(u *RollUnit) { u.Owners, u.Developer = nil, true }),
			o:     byOwner,
			code:  CodeUnitOwner,
		},
		"empty owner": {
			units: with(func(u *RollUnit) { u.Owners = []string{"b", ""} }),
			o:     byOwner,
			code:  CodeUnitOwner,
		},
		"owner with a space": {
			units: with(func(u *RollUnit) { u.Owners = []string{" b"} }),
			o:     byOwner,
			code:  CodeUnitOwner,
		},
		"unknown use":            {units: with(func(u *RollUnit) { u.Use = "garden" }), o: byOwner, code: CodeUnitUse},
		"parking as a household": {units: with(func(u *RollUnit) { u.Use = Parking }), o: household, code: CodeUnitUse},
		"developer as resident": {
			units: with(func(u *RollUnit) { u.Developer = true }),
			o:     RollOptions{Counting: ByResident},
			code:  CodeUnitUse,
		},
		"overflow": {
			units: with(func(u *RollUnit) { u.Area = math.MaxInt64 - 99 }),
			o:     byOwner,
			code:  CodeAreaOverflow,
		},
		"nothing": {units: nil, o: byOwner, code: CodeRollEmpty},
		"nothing but parking": {
			units: with(func(u *RollUnit) { u.Use = Parking })[1:],
			o:     RollOptions{Counting: ByOwner, BuyerKey: ExactSet, ExcludeParking: true},
			code:  CodeRollEmpty,
		},
		"unknown counting": {
			units: with(func(*RollUnit) {}),
			o:     RollOptions{Counting: "voter"},
			code:  CodeRollOptions,
		},
		"unknown key": {
			units: with(func(*RollUnit) {}),
			o:     RollOptions{Counting: ByOwner},
			code:  CodeRollOptions,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, err := CountRoll(test.units, test.o)
			requireCode(t, err, test.code)
		})
	}

	largest, err := CountRoll(with(func(u *RollUnit) { u.Area = math.MaxInt64 - 100 }), byOwner)
	require.NoError(t, err, "the largest sum that fits is counted")
	require.Equal(t, int64(math.MaxInt64), largest.Total.Area)
}

// TestCountProperties: the order of the units makes no difference, every unit is in one
// entry or excluded, and the totals are the sums.
func TestCountProperties(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		var units []RollUnit
		for i := range rapid.IntRange(1, 14).Draw(t, "units") {
			u := dwelling(fmt.Sprint(i), rapid.Int64Range(1, 20_000).Draw(t, "area"),
				rapid.SliceOfN(rapid.SampledFrom([]string{"a", "b", "c", "d", "e"}), 1, 3).Draw(t, "owners")...)
			u.Use = rapid.SampledFrom([]UnitUse{Residential, NonResidential, Parking}).Draw(t, "use")
			u.Developer = rapid.IntRange(0, 4).Draw(t, "developer") == 0
			units = append(units, u)
		}
		o := byOwner
		o.ExcludeParking = rapid.Bool().Draw(t, "exclude")
		roll, err := CountRoll(units, o)
		if err != nil {
			require.ErrorIs(t, err, &Error{Code: CodeRollEmpty})
			return
		}
		before := fmt.Sprint(units)
		again, err := CountRoll(rapid.Permutation(units).Draw(t, "order"), o)
		require.NoError(t, err)
		require.Equal(t, roll, again)
		require.Equal(t, before, fmt.Sprint(units), "the caller's units stay as they are")

		area := map[string]int64{}
		for _, u := range units {
			area[u.Code] = u.Area
		}
		var total Weight
		seen := slices.Clone(roll.Excluded)
		for _, e := range roll.Entries {
			var sum int64
			for _, code := range e.Units {
				sum += area[code]
			}
			require.Equal(t, Weight{1, sum}, e.Weight)
			require.Equal(t, e.Units[0], e.Key)
			seen, total = append(seen, e.Units...), total.plus(e.Weight)
		}
		require.Equal(t, total, roll.Total)
		slices.Sort(seen)
		require.Len(t, slices.Compact(seen), len(units))

		o.BuyerKey = AnySharedOwner
		joined, err := CountRoll(units, o)
		require.NoError(t, err)
		require.LessOrEqual(t, joined.Total.Heads, roll.Total.Heads)
		require.Equal(t, joined.Total.Area, roll.Total.Area)
		for i, e := range joined.Entries {
			for _, f := range joined.Entries[:i] {
				shared := slices.ContainsFunc(e.Owners, func(id string) bool { return slices.Contains(f.Owners, id) })
				require.False(t, shared && !e.Developer && !f.Developer, "two heads share an owner: %v %v", e, f)
			}
		}
	})
}

func TestARollIsInTheOrderOfItsPlacesAndThenOfItsCodes(t *testing.T) {
	t.Parallel()
	roll, err := CountRoll([]RollUnit{
		{Code: "10", Place: 2},
		{Code: "9", Place: 1},
		{Code: "8", Place: 1},
	}, RollOptions{Counting: ByHousehold})
	require.NoError(t, err)
	require.Equal(t, []string{"8", "9", "10"}, []string{roll.Entries[0].Key, roll.Entries[1].Key, roll.Entries[2].Key})
}

func TestAVotersOwnersAreListedOnceAndInOrder(t *testing.T) {
	t.Parallel()
	units := []RollUnit{dwelling("1", 8000, "B"), dwelling("2", 8000, "A", "B")}

	roll, err := CountRoll(units, RollOptions{Counting: ByOwner, BuyerKey: AnySharedOwner})
	require.NoError(t, err)
	require.Equal(t, []string{"A", "B"}, roll.Entries[0].Owners)
}
