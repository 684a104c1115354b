package count

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/rules"
)

func ballotOfOneSeat(t *testing.T) Ballot {
	t.Helper()
	return Ballot{Election: election(t, rules.AllVoters, 100, 1, "甲", "乙"), Stations: []elections.Station{{Name: "一站"}}}
}

// fullEntry has a figure in every cell that it needs to account for its 80 ballots.
func fullEntry() Entry {
	count := counted(80, 80, map[string]int64{"甲": 50, "乙": 20})
	count.SignedIn = 80
	count.Offices[0].Void, count.Offices[0].Blank = 4, 1
	count.Offices[0].Votes[0].Against, count.Offices[0].Votes[0].Abstain = 22, 3
	count.Offices[0].Votes[1].Against = 55
	return Entry{By: "full", Count: count}
}

// shortEntry has only the votes for.
func shortEntry(leftBlank []SheetCell) Entry {
	return Entry{By: "short", Count: counted(80, 80, map[string]int64{"甲": 50, "乙": 20}), LeftBlank: leftBlank}
}

func TestOptionalCellsAreComparedOnlyWhereBothHaveEnteredThem(t *testing.T) {
	t.Parallel()
	b := ballotOfOneSeat(t)
	full, short := fullEntry(), shortEntry(b.OptionalCells())

	for _, s := range []Sheet{{First: &full, Second: &short}, {First: &short, Second: &full}} {
		s.Station = "一站"
		require.Empty(t, s.Differences())

		result, err := b.Count(nil, []Sheet{s}, nil)
		require.NoError(t, err)
		require.Equal(t, full.Count, result.Sheet)
		require.Empty(t, result.Doubts)
		require.Empty(t, b.DescribeUnknownTotals([]Sheet{s}))
	}
}

// Earlier releases and their clients name no blank cells.
func TestAZeroThatIsNotDeclaredBlankIsCompared(t *testing.T) {
	t.Parallel()
	full, zeros := fullEntry(), shortEntry(nil)

	require.Len(t, Sheet{First: &full, Second: &zeros}.Differences(), 6)
}

func TestExactlyTheOptionalCellsMayBeLeftBlank(t *testing.T) {
	t.Parallel()
	signedIn := SheetCell{Kind: SignedInCell}
	against := SheetCell{AgainstCell, rules.Member, "甲"}
	againstRecall := SheetCell{AgainstCell, rules.Recalled, "甲"}

	usual := ballotOfOneSeat(t)
	bySignatures := ballotOfOneSeat(t)
	recall := ballotOfOneSeat(t)
	bySignatures.Election.Rule.Basis = rules.BySignedIn
	recall.Election.Contests[0].Office = rules.Recalled

	for _, c := range []struct {
		ballot     Ballot
		cell       SheetCell
		isOptional bool
	}{
		{usual, signedIn, true},
		{usual, against, true},
		{usual, SheetCell{VoidCell, rules.Member, ""}, true},
		{usual, SheetCell{BlankCell, rules.Member, ""}, true},
		{bySignatures, signedIn, false},
		{recall, againstRecall, false},
	} {
		require.Equal(t, c.isOptional, slices.Contains(c.ballot.OptionalCells(), c.cell), c.cell)
		require.Equal(t, c.isOptional, c.ballot.CheckBlanks(shortEntry([]SheetCell{c.cell})) == nil, c.cell)
	}
}

func TestEntriesThatAreImpossibleTogetherAreRefused(t *testing.T) {
	t.Parallel()
	b := ballotOfOneSeat(t)
	one, other := shortEntry(b.OptionalCells()), shortEntry(b.OptionalCells())
	s := Sheet{Station: "一站", First: &one, Second: &other}

	one.Count.Offices[0].Void = 10
	require.NoError(t, b.CheckCombined(s))

	other.Count.Offices[0].Blank = 10
	require.Equal(t, CodeBlank, code(t, b.CheckCombined(s)))
}

func TestABlankCellIsNotPrintedAsZero(t *testing.T) {
	t.Parallel()
	b := ballotOfOneSeat(t)
	short := shortEntry(b.OptionalCells())
	sheets := []Sheet{{Station: "一站", First: &short, Second: &short}}

	require.Contains(t, short.Figures(), "委员：无效票 —，弃权票 —")
	require.Contains(t, b.DescribeUnknownTotals(sheets), "一站未录入委员的无效票，合计不含该项。")

	short.Count.Offices[0].Votes[1].For = 30
	require.Empty(t, b.DescribeUnknownTotals(sheets), "the votes account for all ballots")
}

func TestATotalThatNobodyHasEnteredIsNotPrintedAsZero(t *testing.T) {
	t.Parallel()
	b := ballotOfOneSeat(t)
	short, full := shortEntry(b.OptionalCells()), shortEntry(nil)
	total := rules.OfficeCount{Office: rules.Member, Void: 2}

	void, blank := b.FormatTotals(total, []Sheet{{Station: "一站", First: &short, Second: &short}})
	require.Equal(t, "2", void, "another station has entered these")
	require.Equal(t, NotEntered, blank)

	_, blank = b.FormatTotals(total, []Sheet{{Station: "一站", First: &short, Second: &full}})
	require.Equal(t, "0", blank, "one person has entered the 0")
}
