package store_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

func aBallot(n int) count.Ballot {
	return count.Ballot{
		N:        n,
		Kind:     count.First,
		Stations: []elections.Station{{Name: "一站"}, {Name: "二站"}},
		Election: rules.Election{
			Mode:     rules.AllVoters,
			Voters:   100,
			Contests: []rules.Contest{{Office: rules.Chair, Seats: 1, Candidates: []string{"甲", "乙"}}},
		},
	}
}

func reading(by string, votes int64) count.Entry {
	return count.Entry{
		By:          by,
		Name:        "示例-" + by,
		At:          storetest.Now.UTC(),
		Explanation: "空白票没有登记",
		Count: rules.CountSheet{
			Issued:   60,
			Returned: 50,
			Offices:  []rules.OfficeCount{{Office: rules.Chair, Votes: []rules.Votes{{Name: "甲", For: votes}}}},
		},
	}
}

// testCounts: a count sheet is kept as two people entered it, also when they do so at the same moment; a count that is
// ordered again has sheets of its own.
func testCounts(t *testing.T, bundle bundle) {
	ctx, number := t.Context(), "XW-XJ-2026-001"
	for range 2 { // told twice
		require.NoError(t, bundle.OpenBallot(ctx, number, aBallot(1)))
	}
	storetest.RunConcurrently(t, 2, func(i int) error {
		_, err := bundle.EnterCount(ctx, number, 1, "一站", reading([]string{"li", "wang"}[i], 40))
		return err
	})
	sheets, err := bundle.CountSheets(ctx, number, 1)
	require.NoError(t, err)
	require.Len(t, sheets, 1)
	require.True(t, sheets[0].Agreed(), "%+v", sheets)

	for name, c := range map[string]struct {
		n       int
		station string
		entry   count.Entry
		code    string
	}{
		"no such ballot":          {2, "一站", reading("li", 40), count.CodeBallot},
		"no such station":         {1, "三站", reading("li", 40), count.CodeStation},
		"more votes than ballots": {1, "二站", reading("li", 51), "rules.more_votes_than_ballots"},
		"agreed on":               {1, "一站", reading("li", 39), count.CodeSettled},
		"what no database keeps":  {1, "二站", reading("li\x00", 40), db.CodeText},
	} {
		_, err := bundle.EnterCount(ctx, number, c.n, c.station, c.entry)
		require.Error(t, err, name)
		storetest.Refused(t, err, c.code)
	}

	result := count.Result{Signed: []string{"示例-li"}, At: storetest.Now.UTC()}
	require.NoError(t, bundle.SettleBallot(ctx, number, 1, &result))
	_, err = bundle.EnterCount(ctx, number, 1, "二站", reading("li", 40))
	storetest.Refused(t, err, count.CodeBallot)
	require.NoError(t, bundle.SettleBallot(ctx, number, 1, nil)) // the witness has them counted again
	sheets, err = bundle.CountSheets(ctx, number, 1)
	require.NoError(t, err)
	require.Empty(t, sheets)
	_, err = bundle.EnterCount(ctx, number, 1, "一站", reading("li", 40))
	require.NoError(t, err)
	for round, left := range []int{1, 0} { // only the sheets of the round that is named
		require.NoError(t, bundle.ReopenSheets(ctx, number, 1, round))
		sheets, err = bundle.CountSheets(ctx, number, 1)
		require.NoError(t, err)
		require.Len(t, sheets, left)
	}
	readings, err := bundle.CountReadings(ctx, number, 1)
	require.NoError(t, err)
	require.Len(t, readings, 3, "those of every round, and none that was refused")
	storetest.Exec(t, bundle.Bundle, "DELETE FROM count_sheet_versions") // as an earlier release leaves its sheets
	former, err := bundle.CountReadings(ctx, number, 1)
	require.NoError(t, err)
	require.Equal(t, readings, former)
	require.NoError(t, bundle.OpenBallot(ctx, number, aBallot(2)))
	all, err := bundle.ElectionBallots(ctx, number)
	require.NoError(t, err)
	require.Len(t, all, 2)
	require.Nil(t, all[0].Result)
	require.Equal(t, aBallot(2), all[1])
}

// testNames: the engine knows no names. Who stands, and who was elected, is added to the notice and to the result when
// they are recorded.
func testNames(t *testing.T, b bundle) {
	ctx := t.Context()
	start := storetest.Filing("start")
	start.Prefix = "XJ"
	start.Command.Filing.Kind = election.Kind
	start.Form = json.RawMessage(`{"community":"0101","term":7,"day":"2026-11-22","chooser":"representatives","chairs":1,"people":[{"name":"示例-沈安","office":"chair","sex":"female","by":"party"}]}`)

	c, _, err := b.StartCase(ctx, start)
	require.NoError(t, err)
	require.NoError(t, b.OpenBallot(ctx, c.Case, aBallot(1)))
	require.NoError(t, b.SettleBallot(ctx, c.Case, 1, &count.Result{
		Signed: []string{"示例-李四"},
		Result: rules.ElectionResult{State: rules.ElectionValid},
	}))
	s := storetest.Begin(c.Case, storetest.Initiator, procedure.Started{Filing: *c.Filing, Title: "换届选举"})

	s.Add(procedure.NoticePosted, procedure.SystemEngine, "", procedure.Posted{
		Notice: c.Case + ".n2",
		What:   election.NoticeFinal,
		Title:  "正式候选人",
		Text:   "名单如下。",
	})

	s.Add(procedure.BallotCounted, procedure.SystemEngine, "", procedure.Counted{Ballot: 1, State: rules.ElectionValid})
	storetest.AppendAll(t, b.Bundle, s)
	storetest.AppendAll(t, b.Bundle, s) // told twice, it is the same
	notice, err := b.Notice(ctx, c.Case+".n2")
	require.NoError(t, err)
	require.Contains(t, notice.Text, "示例-沈安")

	events, err := b.Events(ctx, c.Case, 2, 1)
	require.NoError(t, err)
	require.Contains(t, string(events[0].Fields), "示例-李四")
	require.NotContains(t, string(events[0].Data), "示例")
	v, err := b.VerifyCase(ctx, c.Case)
	require.NoError(t, err)
	require.True(t, v.IsIntact(), "%+v", v)
}
