package election

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/rules"
)

// The figures are those of art. 16.
func TestTheRollIsCheckedAgainstTheNationalFranchise(t *testing.T) {
	t.Parallel()
	c := newCase(t)

	franchise, err := Hooks(c).Franchise(c.edited(listing("主甲")), c.figures)

	require.NoError(t, err)
	assert.Equal(t, day(t, "2026-11-22"), franchise.Day, "a voter is of age on the election day")
	assert.EqualValues(t, 6, franchise.Months, "a community worker from elsewhere has worked here for six months")
	assert.Zero(t, franchise.Residence, "a resident needs no time of residence")
	require.Len(t, franchise.Nominees, 1)
	assert.Equal(t, "主甲", franchise.Nominees[0].Name)
}

// A winner whom voters have written in is vetted before the result is confirmed (四川 art. 33).
func TestWhichWinnersStillNeedAVetting(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name    string
		winner  string
		cleared []string
		needsIt bool
	}{
		{"a candidate has been vetted", "主甲", nil, false},
		{"a write-in has not", "路甲", nil, true},
		{"a write-in who has passed since has", "路甲", list("路甲"), false},
		{"another write-in's vetting does not serve", "路甲", list("路乙"), true},
	} {
		t.Run(row.name, func(t *testing.T) {
			c := newCase(t)
			form := c.edited(both(listing(usual), func(f *Form) { f.Cleared = row.cleared }))

			unvetted, err := Hooks(c).Unvetted(form, list(row.winner))

			require.NoError(t, err)
			assert.Equal(t, row.needsIt, len(unvetted) == 1)
		})
	}
}

// A committee has at least one woman (art. 8), so a by-election must know whether one stays in office.
func TestTheWomenOfABallotIncludeThoseInOffice(t *testing.T) {
	t.Parallel()
	c := newCase(t)
	form := readForm(c.edited(listing("委甲 委戊")))
	form.Sitting = []Member{
		{Name: "留甲", Office: rules.Chair, Sex: female},
		{Name: "留乙", Office: rules.Member, Sex: "male"},
	}

	ballot, err := form.Election(c.figures)

	require.NoError(t, err)
	assert.ElementsMatch(t, list("委戊 留甲"), ballot.Women)
	assert.Len(t, ballot.Seated, 2)
}
