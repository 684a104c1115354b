package ballot_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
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
		lines:    homes[:40],
		versions: []ballot.RollVersion{{Version: 1, Lines: 40, Total: rules.Weight{Area: 40 * 57_10}, At: shown}},
	}
	resized := slices.Clone(homes)
	resized[0].Area = 75_10
	withAreas := func(first, second int64) []ballot.Line {
		lines := slices.Clone(homes[:40])
		lines[0].Area, lines[1].Area = first, second
		return lines
	}
	withNewOwners := func(n int) []ballot.Line {
		lines := slices.Clone(homes[:40])
		for i := range n {
			lines[i].Owners = []ballot.Owner{{Name: "王小明"}}
		}
		return lines
	}
	withNewNumbers := func(lines []ballot.Line) []ballot.Line {
		lines = slices.Clone(lines)
		for i := range lines {
			lines[i].Contact = fmt.Sprint(13800000000 + i)
		}
		return lines
	}
	upheld := func(line string) ballot.Objection { return ballot.Objection{Line: line, Upheld: true, At: shown} }
	rejected := ballot.Objection{Line: "100", At: shown}
	earlier := ballot.Objection{Upheld: true, At: shown.Add(-time.Hour)}

	for name, c := range map[string]struct {
		lines     []ballot.Line
		outdated  int
		objection ballot.Objection
		small     bool
		contacts  bool // only telephone numbers have changed
	}{
		"every telephone number":    {lines: withNewNumbers(homes[:40]), small: true, contacts: true},
		"the numbers and an area":   {lines: withNewNumbers(resized[:40]), small: true},
		"the numbers, a home less":  {lines: withNewNumbers(homes[:39])},
		"the numbers, another home": {lines: withNewNumbers(homes[1:41])},
		"two homes more":            {lines: homes[:42], small: true},
		"three homes more":          {lines: homes},
		"an area and one home more": {lines: resized[:41], small: true},
		"an area and two more":      {lines: resized[:42]},
		"one home less":             {lines: homes[:39]},
		"counted in another way":    {lines: homes[:40], outdated: 1},
		"one huge area":             {lines: withAreas(3000_00, 57_10)},
		"area moved between homes":  {lines: withAreas(130_00, 10_00)},
		"an owner, as upheld":       {lines: withNewOwners(1), objection: upheld("100"), small: true},
		"an owner, no line named":   {lines: withNewOwners(1), objection: upheld(""), small: true},
		"an owner, loosely named":   {lines: withNewOwners(1), objection: upheld("100室"), small: true},
		"an owner, another named":   {lines: withNewOwners(1), objection: upheld("101")},
		"an owner, a new one named": {lines: append(withNewOwners(1), homes[40]), objection: upheld("140")},
		"two owners, one named":     {lines: withNewOwners(2), objection: upheld("100")},
		"two owners, one upheld":    {lines: withNewOwners(2), objection: upheld("")},
		"upheld of an earlier roll": {lines: withNewOwners(1), objection: earlier},
		"an owner, as rejected":     {lines: withNewOwners(1), objection: rejected},
		"an owner, unasked":         {lines: withNewOwners(1)},
	} {
		store.objections = []ballot.Objection{c.objection}
		poll := ballot.Poll{Terms: ballot.Terms{OutdatedRoll: c.outdated}}
		poll.Options.Counting = rules.ByOwner
		change, err := ballot.CompareWithDisplayed(t.Context(), store, poll, shown, c.lines)
		require.NoError(t, err)
		require.Equal(t, c.small, change.KeepsDisplay(true), name)
		require.Equal(t, c.contacts, change.KeepsDisplay(false), name)
	}
}

func TestAChangeOfTheRollNamesItsLinesAndAwaitsOnlyAnUnansweredObjection(t *testing.T) {
	t.Parallel()
	shown := time.Date(2026, 9, 14, 2, 0, 0, 0, time.UTC)
	store := &kept{
		lines:      []ballot.Line{{Code: "101"}, {Code: "102"}},
		versions:   []ballot.RollVersion{{Version: 1, Lines: 2, At: shown}},
		objections: []ballot.Objection{{Line: "101", At: shown}},
	}
	lines := []ballot.Line{{Code: "101", Owners: []ballot.Owner{{Name: "王小明"}}}, {Code: "103"}}

	change, err := ballot.CompareWithDisplayed(t.Context(), store, ballot.Poll{}, shown, lines)
	require.NoError(t, err)
	require.Equal(t, [][]string{{"101"}, {"102"}, {"103"}}, [][]string{change.Changed, change.Removed, change.Added})
	require.True(t, change.AwaitsAnswer)

	store.objections[0].Answered = &shown
	change, err = ballot.CompareWithDisplayed(t.Context(), store, ballot.Poll{}, shown, lines)
	require.NoError(t, err)
	require.False(t, change.AwaitsAnswer)
}
