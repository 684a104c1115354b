package election

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
)

// A mobile box may hold no more ballots than it has voters, so a voter who is struck off the roll no longer counts.
func TestAMobileBoxLosesTheVotersWhoAreStruckOff(t *testing.T) {
	t.Parallel()
	onPaper := func(voter StruckVoter) func(*testCase) {
		return func(c *testCase) {
			c.form = c.edited(func(f *Form) { f.StruckVoters = []StruckVoter{voter} })
		}
	}
	for _, row := range []struct {
		name   string
		change func(*testCase)
		struck int64
	}{
		{name: "it loses nobody while the roll on paper is unchanged", change: func(*testCase) {}, struck: 0},
		{name: "it loses its voter who is struck off on paper", change: onPaper(StruckVoter{Name: "甲"}), struck: 1},
		{
			name:   "it does not lose another voter who is struck off on paper",
			change: onPaper(StruckVoter{Name: "丙"}),
			struck: 0,
		},
		{
			name:   "it loses nobody while the imported roll is unchanged",
			change: func(c *testCase) { c.importRoll("甲 乙 丙") },
			struck: 0,
		},
		{
			name: "it loses its voter who is struck off that roll",
			change: func(c *testCase) {
				c.importRoll("甲 乙 丙").strike("甲")
			},
			struck: 1,
		},
		{
			name:   "it does not lose another voter of that roll",
			change: func(c *testCase) { c.importRoll("甲 乙 丙").strike("丙") },
			struck: 0,
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := newCase(t)
			c.form = c.edited(func(f *Form) {
				f.Stations = []Station{{Name: "一站"}, {Name: "东箱", Mobile: 5, Voters: list("甲 乙")}}
			})
			row.change(c)

			boxes, err := Hooks(c).MobileBoxes(t.Context(), caseNumber, c.form)

			require.NoError(t, err)
			assert.Equal(t, []elections.Station{{Name: "东箱", Mobile: 5, Struck: row.struck}}, boxes)
		})
	}
}

// Staff are optional, so only the rows of the notice may speak of them.
func TestTheNoticeOfMobileBoxesPromisesNoStaff(t *testing.T) {
	t.Parallel()
	for _, file := range []string{"notices.json", "notices_partial.json"} {
		texts, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.NotRegexp(t, "设流动票箱.*工作人员", string(texts), file)
	}

	f := Form{Stations: []Station{{Name: "东箱", Mobile: 3}}}
	assert.NotContains(t, f.mobileBoxRows().String(), "工作人员")
}
