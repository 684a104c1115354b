package rules

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// outsideTheRule are the choices that the procedures read themselves, as they do the grounds of vetting. Elections of
// earlier releases are counted without the last two.
var outsideTheRule = []string{
	"party_first", "recall_again_few", "by_election_roll", "day_decider", "leave_decider", "polling_day_shortage",
	"station_decider", "suspend_decider", "box_decider", "late_election", "retired_votes", "void_turnout",
	"tier1_approver", "tier2_approver", "tier3_approver", "tier_meeting", "tier_display", "tier_contract",
}

// everyChoice makes every choice that a pack offers: each changes the rule that is read from it, and
// there is none beyond.
func everyChoice(t *testing.T, id string, read func(figures map[string]int64) (any, error)) {
	t.Helper()
	p := load(t, id)
	for key, f := range p.Figures {
		if (f.Unit != UnitChoice && f.Unit != UnitFlag) || strings.HasPrefix(key, "ground_") ||
			slices.Contains(outsideTheRule, key) {
			continue
		}

		most := max(int64(len(f.Choices)), 2)
		made := map[any]bool{}
		for n := range most {
			changed, err := p.Override(Change{Key: key, Value: n, By: "示例-孙一", Reason: "试"})
			require.NoError(t, err)
			rule, err := read(changed.Values())
			require.NoError(t, err)
			made[rule] = true
		}

		require.Len(t, made, int(most), key)
		_, err := p.Override(Change{Key: key, Value: most, By: "示例-孙一", Reason: "试"})
		requireCode(t, err, CodeFigureValue)
		figures := p.Values()
		figures[key] = most
		_, err = read(figures)
		requireCode(t, err, CodeFigureValue)
		figures[key] = -1
		_, err = read(figures)
		requireCode(t, err, CodeFigureValue)
		delete(figures, key)
		_, err = read(figures)
		requireCode(t, err, CodeFigureUnknown)
	}
}

func TestElectionPack(t *testing.T) {
	t.Parallel()
	everyChoice(t, "local.xw.election", func(f map[string]int64) (any, error) { return NewElectionRule(f) })
	require.Equal(t, ElectionRule{
		Basis:         ByReturned,
		SecondQuorum:  true,
		MarginHead:    1,
		MarginMembers: 3,
		Least:         5,
		Most:          9,
	}, electionRule(t))

	local := load(t, "local.xw.election")
	for key := range load(t, "cn.rcl2025.election").Figures {
		_, err := local.Override(Change{Key: key, Value: 1, By: "示例-孙一", Reason: "来不及"})
		requireCode(t, err, CodeFigureFixed)
	}
}
