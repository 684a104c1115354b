package ballot_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/rules"
)

func TestAChangeOfTheRollIsSmallIfItTouchesLittleAndTakesNobodysVote(t *testing.T) {
	t.Parallel()
	shown := time.Date(2026, 9, 14, 2, 0, 0, 0, time.UTC)
	homes := make([]ballot.Line, 43)
	for i := range homes {
		homes[i] = ballot.Line{Code: fmt.Sprint(100 + i), Area: 57_10}
	}
	store := &kept{
		lines:      homes[:40],
		versions:   []ballot.RollVersion{{Version: 1, Lines: 40, Total: rules.Weight{Area: 40 * 57_10}, At: shown}},
		objections: []ballot.Objection{{Line: "100", Upheld: true}, {Line: "101"}},
	}
	resized := slices.Clone(homes)
	resized[0].Area = 75_10
	withAreas := func(first, second int64) []ballot.Line {
		lines := slices.Clone(homes[:40])
		lines[0].Area, lines[1].Area = first, second
		return lines
	}
	withNewOwner := func(i int) []ballot.Line {
		lines := slices.Clone(homes[:40])
		lines[i].Owners = []ballot.Owner{{Name: "王小明"}}
		return lines
	}

	for name, c := range map[string]struct {
		lines    []ballot.Line
		outdated int
		small    bool
	}{
		"two homes more":            {lines: homes[:42], small: true},
		"three homes more":          {lines: homes},
		"an area and one home more": {lines: resized[:41], small: true},
		"an area and two more":      {lines: resized[:42]},
		"one home less":             {lines: homes[:39]},
		"counted in another way":    {lines: homes[:40], outdated: 1},
		"one huge area":             {lines: withAreas(3000_00, 57_10)},
		"area moved between homes":  {lines: withAreas(130_00, 10_00)},
		"an owner, as upheld":       {lines: withNewOwner(0), small: true},
		"an owner, as rejected":     {lines: withNewOwner(1)},
		"an owner, unasked":         {lines: withNewOwner(2)},
	} {
		poll := ballot.Poll{Terms: ballot.Terms{OutdatedRoll: c.outdated}}
		poll.Options.Counting = rules.ByOwner
		small, err := ballot.IsSmallChange(t.Context(), store, poll, shown, c.lines)
		require.NoError(t, err)
		require.Equal(t, c.small, small, name)
	}
}
