package count

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

func TestAResultSaysWhyAWomanGoesFirst(t *testing.T) {
	t.Parallel()
	b := Ballot{
		Election: election(t, rules.AllVoters, 200, 2, "甲", "乙", "丙"),
		Stations: []elections.Station{{Name: "会场"}},
	}

	for votes, isFirst := range map[int64]bool{86: true, 105: true, 106: false} {
		sheet := agreed(t, "会场", counted(170, 170, map[string]int64{"甲": votes, "乙": 110, "丙": 105}))
		r, err := b.Count(nil, []Sheet{sheet}, nil)
		require.NoError(t, err)

		const reason = "甲在达到当选票数的妇女中得票最多，优先当选"
		brief := elections.BriefOfTallies([]elections.Tally{elections.Tally(r)}, rules.AllVoters)
		require.Equal(t, isFirst, strings.Contains(r.Result.String(), reason), votes)
		require.Equal(t, isFirst, strings.Contains(fmt.Sprint(brief.Findings), reason), votes)
	}
}
