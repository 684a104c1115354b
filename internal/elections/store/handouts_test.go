package store_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/storetest"
)

// testHandouts: a voter collects one ballot paper, whoever is asked for it, and a mistake is taken back. Who has come
// is counted by the group of the voter and by the roll that stood then.
func testHandouts(t *testing.T, bundle bundle) {
	ctx, number := t.Context(), "XW-XJ-2026-001"
	at := electorate.Place{District: "XW", Community: "0201", Day: "2026-11-22"}
	paper := func(no, station, by string) electorate.Handout {
		return electorate.Handout{
			Ballot:  1,
			No:      no,
			Station: station,
			By:      by,
			Name:    "示例-" + by,
			At:      storetest.Now.UTC(),
		}
	}
	voters := electionstest.Voters(1, 30) // ten in each of three groups
	_, err := bundle.BringElectorate(ctx, number, at, voters, electorate.Edition{
		Why: "导入",
		By:  "示例-池选",
		At:  storetest.Now.UTC(),
	})
	require.NoError(t, err)
	_, err = bundle.HandOut(ctx, number, paper("00001", "一站", "li"))
	storetest.Refused(t, err, electorate.CodeHandout) // nobody knows yet who may vote
	_, err = bundle.SettleElectorate(ctx, number)
	require.NoError(t, err)

	var crowd errgroup.Group // he asks at two stations at once
	refused := make([]error, 2)
	for i, station := range []string{"一站", "二站"} {
		crowd.Go(func() error {
			_, refused[i] = bundle.HandOut(ctx, number, paper("00001", station, station))
			return nil
		})
	}
	require.NoError(t, crowd.Wait())
	first := 0
	if refused[0] != nil {
		first = 1
	}
	require.NoError(t, refused[first])
	storetest.Refused(t, refused[1-first], electorate.CodeHandout)

	later := paper("00011", "一站", "li")
	_, err = bundle.HandOut(ctx, number, later)
	require.NoError(t, err)
	later.At = later.At.Add(time.Minute)
	again, err := bundle.HandOut(ctx, number, later)
	require.NoError(t, err)
	require.True(t, again.At.Equal(storetest.Now), "told twice it is one")
	_, err = bundle.HandOut(ctx, number, paper("00011", "一站", "wang"))
	storetest.Refused(t, err, electorate.CodeHandout)
	_, err = bundle.HandOut(ctx, number, paper("00099", "一站", "li"))
	storetest.Refused(t, err, electorate.CodeNone)
	for _, no := range []string{"00012", "00013"} {
		_, err = bundle.HandOut(ctx, number, paper(no, "流动票箱", "li"))
		require.NoError(t, err)
	}
	for range 2 {
		require.NoError(t, bundle.TakeBackHandout(ctx, number, paper("00013", "", "wang")))
	}

	papers, err := bundle.Handouts(ctx, number, 1, []string{"00011", "00013", "00014"})
	require.NoError(t, err)
	require.Equal(t, map[string]electorate.Handout{"00011": paper("00011", "一站", "li")}, papers)
	came, err := bundle.Attendance(ctx, number, 1)
	require.NoError(t, err)
	require.Equal(t, [2]int{30, 3}, [2]int{came.Voters, came.Came})
	require.Equal(t, 1, came.Stations["流动票箱"])
	require.Equal(t, []electorate.GroupAttendance{
		{ResidentGroup: electorate.ResidentGroup{Name: "3组", Voters: 10}},
		{ResidentGroup: electorate.ResidentGroup{Name: "1组", Voters: 10}, Came: 1},
		{ResidentGroup: electorate.ResidentGroup{Name: "2组", Voters: 10}, Came: 2},
	}, came.Groups, "the lowest share first")
	_, err = bundle.HandOut(ctx, number, paper("00013", "一站", "wang")) // he comes after all
	require.NoError(t, err)
	all, err := bundle.Came(ctx, []string{number, "XW-XJ-2026-002"})
	require.NoError(t, err)
	require.Equal(t, map[string]map[int]int{number: {1: 4}}, all)

	require.NoError(t, bundle.ReopenElectorate(ctx, number)) // another election day, another roll
	_, err = bundle.BringElectorate(ctx, number, at, electionstest.Voters(1, 5), electorate.Edition{
		Why: "重新核实",
		By:  "示例-池选",
		At:  storetest.Now.UTC(),
	})
	require.NoError(t, err)
	came, err = bundle.Attendance(ctx, number, 1)
	require.NoError(t, err)
	require.Equal(t, [2]int{30, 4}, [2]int{came.Voters, came.Came}, "the first ballot keeps its own")
	came, err = bundle.Attendance(ctx, number, 2)
	require.NoError(t, err)
	require.Equal(t, [2]int{5, 0}, [2]int{came.Voters, came.Came})
}

// testFormerRoll: the last settled roll of a community is found, and what is reported of voters is counted as
// far as it was said.
func testFormerRoll(t *testing.T, b bundle) {
	ctx, at := t.Context(), electorate.Place{District: "XW", Community: "0201", Day: "2026-11-22"}
	bring := func(number, day string, voters []electorate.Elector, settle bool) {
		at.Day = day
		_, err := b.BringElectorate(ctx, number, at, voters, electorate.Edition{
			Why: "导入",
			By:  "示例-池选",
			At:  storetest.Now.UTC(),
		})
		require.NoError(t, err)
		if settle {
			_, err = b.SettleElectorate(ctx, number)
			require.NoError(t, err)
		}
	}
	told := electionstest.Voters(1, 3)
	told[0].Traits = electorate.Traits{Sex: "female", Party: "member", People: "minority"}
	told[1].Traits = electorate.Traits{Sex: "male", Party: "none"}
	bring("A", "2021-11-21", electionstest.Voters(1, 2), true)
	bring("B", "2026-11-22", told, true)
	bring("C", "2027-01-10", electionstest.Voters(1, 4), false)
	at.Day = "2027-05-30"
	former, err := b.PreviousRoll(ctx, "D", at)
	require.NoError(t, err)
	require.Equal(t, electorate.Former{Case: "B", Day: "2026-11-22", Voters: 3}, former)
	at.Community = "0202"
	former, err = b.PreviousRoll(ctx, "D", at)
	require.NoError(t, err)
	require.Zero(t, former)

	counted, err := b.Compositions(ctx, []string{"A", "B", "D"})
	require.NoError(t, err)
	require.Equal(t, map[string]electorate.Composition{
		"A": {Voters: 2, SexOpen: 2, PartyOpen: 2, PeopleOpen: 2},
		"B": {Voters: 3, Women: 1, SexOpen: 1, Party: 1, PartyOpen: 1, Minority: 1, PeopleOpen: 2},
	}, counted)
}
