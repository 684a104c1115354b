package ballot_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
)

func TestCountVotersAgreesWithBuildVoters(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		owner := rapid.SampledFrom([]ballot.Owner{
			{Name: "甲", ID: "1"},
			{Name: "乙", ID: "2"},
			{Name: "丙", ID: "3"},
			{Name: "丁"},
		})

		var lines []ballot.Line
		for n := range rapid.IntRange(1, 12).Draw(t, "lines") {
			lines = append(lines, ballot.Line{
				Code:      strconv.Itoa(n),
				Building:  strconv.Itoa(rapid.IntRange(8, 11).Draw(t, "building")),
				Area:      rapid.Int64Range(1, 3).Draw(t, "area"),
				Use:       rapid.SampledFrom([]rules.UnitUse{rules.Residential, rules.Parking}).Draw(t, "use"),
				Owners:    rapid.SliceOfN(owner, 1, 2).Draw(t, "owners"),
				Voter:     rapid.SampledFrom([]string{"", "甲", "乙"}).Draw(t, "voter"),
				Delivered: rapid.IntRange(0, 5).Draw(t, "delivered") < 5,
			})
		}

		o := rules.RollOptions{Counting: rules.ByOwner, ExcludeParking: rapid.Bool().Draw(t, "parking")}
		o.BuyerKey = rapid.SampledFrom([]rules.BuyerKey{rules.ExactSet, rules.AnySharedOwner}).Draw(t, "buyer")
		voters, total, excluded, refusal := ballot.BuildVoters("CN-1", lines, o, ballot.Secret{1})
		got, err := ballot.CountVoters(lines, o)
		require.Equal(t, refusal, err)

		if err != nil {
			return
		}

		exposure := ballot.ExposureOf(slicex.Map(voters, func(v ballot.Voter) int64 { return v.Weight.Area }))
		require.Equal(t, ballot.RollCount{
			Voters:   len(voters),
			Total:    total,
			Excluded: excluded,
			Exposure: &exposure,
		}, got)
	})
}
