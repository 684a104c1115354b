package rules

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestElection_WhoHasRetiredTakesNoSeat(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		retired   []string
		keepPlace bool
		second    int64
		elected   []string
		next      ElectionNext
	}{
		"nobody":                 {nil, false, 600, []string{"甲", "乙"}, NextCompleted},
		"the next takes it":      {[]string{"甲"}, false, 600, []string{"乙", "丙"}, NextCompleted},
		"the seat stays open":    {[]string{"甲"}, true, 600, []string{"乙"}, NextSecond},
		"a tie":                  {nil, true, 550, []string{"甲"}, NextRevote},
		"nobody votes on a dead": {[]string{"乙"}, true, 550, []string{"甲", "丙"}, NextCompleted},
	} {
		e := Election{
			Mode:     AllVoters,
			Voters:   1500,
			Rule:     ElectionRule{RetiredKeepPlace: c.keepPlace},
			Retired:  c.retired,
			Women:    []string{"甲", "乙", "丙"},
			Contests: []Contest{{Office: Member, Seats: 2, Candidates: []string{"甲", "乙", "丙"}}},
		}

		r, err := e.Count(CountSheet{
			Issued:   1000,
			Returned: 1000,
			Offices: []OfficeCount{{
				Office: Member,
				Votes:  []Votes{{Name: "甲", For: 700}, {Name: "乙", For: c.second}, {Name: "丙", For: 550}},
			}},
		})
		require.NoError(t, err, name)
		require.Equal(t, c.elected, r.Offices[0].Elected, name)
		require.Equal(t, c.next, r.Next, name)
		require.Equal(t, c.retired, r.Offices[0].Retired, name)
	}
}

func TestElectionRule_RetiredVotesIsOptional(t *testing.T) {
	t.Parallel()
	figures := load(t, "local.xw.election").Values()
	figures["retired_votes"] = 1
	rule, err := NewElectionRule(figures)
	require.NoError(t, err)
	require.True(t, rule.RetiredKeepPlace)
	delete(figures, "retired_votes")
	rule, err = NewElectionRule(figures)
	require.NoError(t, err)
	require.False(t, rule.RetiredKeepPlace)
}

func TestRefill_TheNextByVotesStepIn(t *testing.T) {
	t.Parallel()
	second := Election{
		Contests: []Contest{{Office: Member, Seats: 1, Candidates: []string{"甲", "乙"}}},
		Runners: []Runners{{
			Office: Member,
			Wanted: 2,
			Votes:  []Votes{{Name: "甲", For: 9}, {Name: "乙", For: 8}, {Name: "丙", For: 7}, {Name: "丁", For: 6}},
		}},
	}
	list := Election{Contests: []Contest{{Office: Member, Candidates: []string{"丁", "丙", "乙", "甲"}}}}
	require.Equal(t, []string{"甲", "乙"}, second.Refill(list).Contests[0].Candidates)
	list.Withdrawn = []string{"甲"}
	require.Equal(t, []string{"乙", "丙"}, second.Refill(list).Contests[0].Candidates)
}

// A further nomination brings new women and relatives. The relative of a seated chair cannot win, and so is not added.
func TestRefill_TakesWomenAndRelativesFromTheList(t *testing.T) {
	t.Parallel()
	second := Election{
		Contests: []Contest{{Office: WomanMember, Seats: 1}},
		Seated:   []Seated{{Name: "甲", Office: Chair}},
	}
	list := Election{
		Contests:  []Contest{{Office: Member, Candidates: []string{"乙", "丙", "丁", "戊"}}},
		Women:     []string{"乙", "丙", "丁"},
		Relatives: [][2]string{{"甲", "乙"}},
	}
	require.Equal(t, []string{"丙", "丁"}, second.Refill(list).Contests[0].Candidates)
}

func TestRefill_AddsOnlyThoseWhoCanWinAndNobodyTwice(t *testing.T) {
	t.Parallel()
	list := Election{
		Contests:  []Contest{{Office: Chair, Candidates: []string{"甲", "乙", "丙"}}},
		Relatives: [][2]string{{"乙", "丁"}},
	}
	// A chair displaces a relative who was just elected as a member, but not one from before a by-election.
	for isSitting, want := range map[bool][]string{false: {"甲", "乙", "丙"}, true: {"甲", "丙"}} {
		second := Election{
			Contests: []Contest{{Office: Chair, Seats: 1, Candidates: []string{"甲"}}},
			Seated:   []Seated{{Name: "丁", Office: Member, Sitting: isSitting}},
		}
		require.Equal(t, want, second.Refill(list).Contests[0].Candidates)
	}
}
