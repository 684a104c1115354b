package polls

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"gongzhi/internal/polls/ballot"
	"gongzhi/rules"
)

func cell(building string, voters int64) ballot.Cell {
	return ballot.Cell{
		Building: building,
		Voters:   voters,
		All:      rules.Weight{Heads: voters, Area: voters * 100},
		Yes:      rules.Weight{Heads: 1, Area: 100},
	}
}

func TestSmallCellsAreMerged(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		in   []ballot.Cell
		want map[string]int64
	}{
		{[]ballot.Cell{cell("1", 10), cell("2", 11)}, map[string]int64{"1": 10, "2": 11}},
		{
			[]ballot.Cell{cell("10", 4), cell("1", 10), cell("2", 3), cell("3", 9)},
			map[string]int64{"1": 10, "2、3、10 号楼": 16},
		},
		// 9 alone could be subtracted
		{[]ballot.Cell{cell("1号楼", 30), cell("2号楼", 12), cell("3号楼", 9)}, map[string]int64{"1号楼": 30, "2、3 号楼": 21}},
		{[]ballot.Cell{cell("东苑", 5), cell("西苑", 6)}, map[string]int64{"东苑、西苑": 11}},
		{[]ballot.Cell{cell("1", 9)}, map[string]int64{"1": 9}}, // the whole poll
		{nil, map[string]int64{}},
	} {
		got := map[string]int64{}
		for _, m := range mergeCells(c.in) {
			got[m.Building] = m.Voters
		}
		require.Equal(t, c.want, got)
	}

	nine := make([]ballot.Cell, 0, 9)
	for _, b := range []string{"1", "2", "3", "4", "5", "6", "7", "8", "9"} {
		nine = append(nine, cell(b, 2))
	}
	require.Equal(t, "1、2、3、4、5、6、7、8 号楼等 9 栋", mergeCells(nine)[0].Building)
}

// TestFewBallotsAreQuiet: one ballot of a building of nineteen would tell how a neighbour voted.
func TestFewBallotsAreQuiet(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		ballots []int64
		quiet   []bool
	}{
		{[]int64{23, 21, 15, 1}, []bool{false, false, true, true}}, // 1 alone could be subtracted
		{[]int64{23, 0, 12}, []bool{false, false, false}},
		{[]int64{9, 9, 30}, []bool{true, true, false}},
		{[]int64{3}, []bool{true}},
		{[]int64{10, 10}, []bool{false, false}},
	} {
		cells := make([]ballot.Cell, len(c.ballots))
		for i, n := range c.ballots {
			cells[i] = ballot.Cell{Ballots: n, Yes: rules.Weight{Heads: n}}
		}
		suppressSmallCells(cells)
		for i, n := range c.ballots {
			require.Equal(t, c.quiet[i], cells[i].Quiet, "%v: %d", c.ballots, i)
			if c.quiet[i] {
				n = 0
			}
			require.Equal(t, n, cells[i].Yes.Heads)
		}
	}
}

// TestQuietCellsProperties: no choices of fewer than ten ballots can be read or found by subtraction, unless the
// whole poll is small.
func TestQuietCellsProperties(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(r *rapid.T) {
		sizes := rapid.SliceOfN(rapid.Int64Range(0, 25), 1, 12).Draw(r, "sizes")
		cells := make([]ballot.Cell, len(sizes))
		var all, hidden int64
		for i, n := range sizes {
			cells[i], all = ballot.Cell{Ballots: n, Yes: rules.Weight{Heads: n}}, all+n
		}

		suppressSmallCells(cells)
		for i, c := range cells {
			switch {
			case c.Quiet:
				hidden += sizes[i]
			case sizes[i] > 0 && sizes[i] < ballot.SmallCell:
				r.Fatalf("%d ballots are told: %v", sizes[i], sizes)
			}
		}

		if hidden > 0 && hidden < ballot.SmallCell && all >= ballot.SmallCell {
			r.Fatalf("%d hidden ballots of %v can be found by subtraction", hidden, sizes)
		}
	})
}

// TestMergedCellsProperties: no cell is small unless the whole poll is, and nothing is lost.
func TestMergedCellsProperties(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(r *rapid.T) {
		sizes := rapid.SliceOfN(rapid.Int64Range(1, 25), 1, 12).Draw(r, "sizes")
		var in []ballot.Cell
		var voters int64
		for i, n := range sizes {
			in = append(in, cell(string(rune('A'+i)), n))
			voters += n
		}

		var sum ballot.Cell
		for _, c := range mergeCells(in) {
			if c.Voters < ballot.SmallCell && voters >= ballot.SmallCell {
				r.Fatalf("cell %s has %d voters", c.Building, c.Voters)
			}
			sum.Voters = sum.Voters + c.Voters
			sum.All.Area = sum.All.Area + c.All.Area
			sum.Yes.Heads = sum.Yes.Heads + c.Yes.Heads
		}

		if sum.Voters != voters || sum.All.Area != voters*100 || sum.Yes.Heads != int64(len(sizes)) {
			r.Fatalf("lost: %+v", sum)
		}
	})
}
