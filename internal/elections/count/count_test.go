package count

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
)

func election(t *testing.T, mode rules.ElectionMode, voters, seats int64, candidates ...string) rules.Election {
	t.Helper()
	pack, err := rules.Load("local.xw.election")
	require.NoError(t, err)
	rule, err := rules.NewElectionRule(pack.Values())
	require.NoError(t, err)
	return rules.Election{
		Mode:     mode,
		Voters:   voters,
		Rule:     rule,
		Women:    candidates[:1],
		Contests: []rules.Contest{{Office: rules.Member, Seats: seats, Candidates: candidates}},
	}
}

func counted(issued, returned int64, votes map[string]int64) rules.CountSheet {
	o := rules.OfficeCount{Office: rules.Member}
	for _, name := range []string{"甲", "乙", "丙", "丁", "戊"} {
		if n, ok := votes[name]; ok {
			o.Votes = append(o.Votes, rules.Votes{Name: name, For: n})
		}
	}
	return rules.CountSheet{Issued: issued, Returned: returned, Offices: []rules.OfficeCount{o}}
}

// agreed is a sheet that two people have read alike.
func agreed(t *testing.T, station string, c rules.CountSheet) Sheet {
	t.Helper()
	s := Sheet{Station: station}
	for _, by := range []string{"a", "b"} {
		var err error
		s, err = s.Enter(Entry{By: by, Name: by, Count: c})
		require.NoError(t, err)
	}
	require.True(t, s.Agreed())
	return s
}

func code(t *testing.T, err error) string {
	t.Helper()
	var refusal *procedure.Error
	require.ErrorAs(t, err, &refusal)
	return refusal.Code
}

func TestASheetIsReadByTwoPeople(t *testing.T) {
	t.Parallel()
	right, wrong := counted(80, 75, map[string]int64{"甲": 50}), counted(80, 75, map[string]int64{"甲": 5, "乙": 3})
	s, err := Sheet{Station: "一站"}.Enter(Entry{By: "a", Count: wrong})
	require.NoError(t, err)
	s, err = s.Enter(Entry{By: "a", Count: wrong}) // the same person is no second one
	require.NoError(t, err)
	require.Nil(t, s.Second)
	require.Nil(t, s.Differences())

	s, err = s.Enter(Entry{By: "b", Count: right, Women: []string{"丙"}})
	require.NoError(t, err)
	require.Equal(t, []Difference{{"委员 甲 赞成", 5, 50}, {"委员 乙 赞成", 3, 0}, {"丙 是妇女", 0, 1}}, s.Differences())
	_, err = s.Enter(Entry{By: "c", Count: right})
	require.Equal(t, CodeSame, code(t, err))

	s, err = s.Enter(Entry{By: "a", Count: right, Women: []string{"丙"}})
	require.NoError(t, err)
	require.True(t, s.Agreed())
	_, err = s.Enter(Entry{By: "b", Count: wrong})
	require.Equal(t, CodeSettled, code(t, err))

	_, err = s.Enter(Entry{By: "c", Count: wrong, Reopens: true})
	require.Equal(t, CodeSettled, code(t, err), "only who has entered it reopens it")
	s, err = s.Enter(Entry{By: "b", Count: wrong, Reopens: true})
	require.NoError(t, err)
	require.Equal(t, "b", s.First.By)
	require.Nil(t, s.Second)
}

// A mobile box with more ballots than voters does not count; the others do.
func TestStationsAreAddedUp(t *testing.T) {
	t.Parallel()
	b := Ballot{
		N:        1,
		Kind:     First,
		Election: election(t, rules.AllVoters, 100, 2, "甲", "乙", "丙"),
		Stations: []elections.Station{{Name: "一站"}, {Name: "流动票箱", Mobile: 5}},
	}
	one := agreed(t, "一站", counted(70, 70, map[string]int64{"甲": 60, "乙": 36, "丙": 35}))
	_, err := b.Count(nil, []Sheet{one}, nil)
	require.Equal(t, CodeSheets, code(t, err), "a station is missing")

	r, err := b.Count(nil, []Sheet{one, agreed(t, "流动票箱", counted(5, 5, map[string]int64{"丙": 5}))}, nil)
	require.NoError(t, err)
	require.EqualValues(t, 75, r.Sheet.Returned)
	require.Equal(t, []string{"甲", "丙"}, r.Result.Offices[0].Elected, "40 of 75 are more than half, 36 are not")

	r, err = b.Count(nil, []Sheet{one, agreed(t, "流动票箱", counted(6, 6, map[string]int64{"丙": 6}))}, nil)
	require.NoError(t, err)
	require.Equal(t, []string{"流动票箱"}, r.Void)
	require.EqualValues(t, 70, r.Sheet.Returned)
	require.Equal(t, []string{"甲", "乙"}, r.Result.Offices[0].Elected)
}

// Equal votes for the last seat: those two are voted on again, and more votes are enough. The committee
// is complete then.
func TestATieIsVotedOnAgain(t *testing.T) {
	t.Parallel()
	first := Ballot{
		N:        1,
		Kind:     First,
		Election: election(t, rules.ResidentReps, 61, 2, "甲", "乙", "丙"),
		Stations: []elections.Station{{Name: "会场"}},
	}
	r, err := first.Count(nil, []Sheet{
		agreed(t, "会场", counted(41, 41, map[string]int64{"甲": 35, "乙": 22, "丙": 22})),
	}, nil)
	require.NoError(t, err)
	require.Equal(t, rules.NextRevote, r.Result.Next)
	first.Result = &r

	again := first.Next(Tied)
	require.Equal(t, []rules.Contest{
		{Office: rules.Member, Seats: 1, Candidates: []string{"乙", "丙"}},
	}, again.Contests())
	require.Equal(t, CodeOthers, code(t, again.Check("会场", counted(41, 41, map[string]int64{"甲": 20}))))
	r, err = again.Count([]Ballot{first}, []Sheet{
		agreed(t, "会场", counted(41, 41, map[string]int64{"乙": 19, "丙": 21})),
	}, nil)
	require.NoError(t, err)
	require.Equal(t, rules.NextCompleted, r.Result.Next)
	require.Equal(t, []string{"甲", "丙"}, r.Result.Offices[0].Elected)
}

// A seat on which nobody has more than half is voted on once more, for those with the most votes.
func TestAnOpenSeatIsVotedOnOnce(t *testing.T) {
	t.Parallel()
	first := Ballot{
		N:        1,
		Kind:     First,
		Election: election(t, rules.AllVoters, 100, 2, "甲", "乙", "丙"),
		Stations: []elections.Station{{Name: "一站"}},
	}

	r, err := first.Count(nil, []Sheet{
		agreed(t, "一站", counted(60, 60, map[string]int64{"甲": 50, "乙": 30, "丙": 29})),
	}, nil)
	require.NoError(t, err)
	require.Equal(t, rules.NextSecond, r.Result.Next)

	first.Result = &r
	second := first.Next(Second)
	require.Equal(t, 2, second.N)
	require.EqualValues(t, 1, second.Contests()[0].Seats)
	r, err = second.Count([]Ballot{first}, []Sheet{
		agreed(t, "一站", counted(60, 60, map[string]int64{"乙": 20, "丙": 19})),
	}, nil)
	require.NoError(t, err)
	require.Equal(t, []string{"乙"}, r.Result.Offices[0].Elected, "a third is enough now")
}
