package store_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/storetest"
	"gongzhi/rules"
)

// testPollPage: the list of votes is walked page by page, and tells of each vote what its board does.
func testPollPage(t *testing.T, bundle bundle) {
	ctx := t.Context()
	storetest.SaveTree(t, bundle.Bundle)
	var want []string
	for i := range 7 {
		s := storetest.NewScript(fmt.Sprintf("XW-YZ-2026-%03d", i+1))
		storetest.AppendAll(t, bundle.Bundle, s)
		tt := terms(s.Number)
		if i == 3 {
			tt.Unit = "XW-02"
		}
		require.NoError(t, bundle.PreparePoll(ctx, tt))
		want = append([]string{s.Number}, want...) // the newest first
	}
	list := func(f ballot.PollFilter) (got []string) {
		t.Helper()
		for {
			page, err := bundle.PollPage(ctx, storetest.Everything, f)
			require.NoError(t, err)
			for _, p := range page.Items {
				got = append(got, p.Number)
				require.Equal(t, p.Number, p.Case.Number)
			}
			if f.After = page.Next; f.After == "" {
				return got
			}
			require.Len(t, page.Items, f.Limit)
		}
	}
	for _, size := range []int{1, 3, 7, 50} {
		require.Equal(t, want, list(ballot.PollFilter{Limit: size}))
	}
	number := want[0]
	lines, voters, total := estate(number, 60)
	_, err := bundle.AddRoll(ctx, number, lines, version(lines, voters, total))
	require.NoError(t, err)
	require.NoError(t, freeze(t, bundle, number, 1, voters))
	require.NoError(t, bundle.OpenPoll(ctx, number, opens, closes))
	casts(t, bundle, web(number, 1, ballot.Yes, "a"))
	casts(t, bundle, door(number, 51, ballot.No, "b"))

	require.Equal(t, want[:1], list(ballot.PollFilter{State: ballot.Open}))
	require.Equal(t, want[1:], list(ballot.PollFilter{State: ballot.Preparing}))
	require.Equal(t, []string{"XW-YZ-2026-004"}, list(ballot.PollFilter{Unit: "XW-02"}))
	require.Equal(t, want, list(ballot.PollFilter{Unit: "XW"}), "the units below")
	require.Empty(t, list(ballot.PollFilter{Unit: "LH"}))
	require.Equal(t, []string{"XW-YZ-2026-002"}, list(ballot.PollFilter{Text: "2026-002"}))
	require.Empty(t, list(ballot.PollFilter{Text: "%"}))

	page, err := bundle.PollPage(ctx, storetest.Everything, ballot.PollFilter{State: ballot.Open})
	require.NoError(t, err)
	got := page.Items[0]
	totals := exact(t, bundle, number)
	require.Equal(t, totals, got.Totals)
	require.NotEqual(t, rules.Weight{}, got.Totals.No)
	require.Equal(t, map[ballot.Channel]int64{ballot.Web: 1, ballot.Paper: 0, ballot.Door: 1}, got.Channels)
	board, err := bundle.Poll(ctx, number)
	require.NoError(t, err)
	require.Equal(t, board, got.Poll)

	_, err = bundle.PollPage(ctx, storetest.Everything, ballot.PollFilter{After: "x"})
	storetest.Refused(t, err, db.CodeCursor)
	_, err = bundle.PollPage(ctx, storetest.Everything, ballot.PollFilter{Limit: 201})
	storetest.Refused(t, err, db.CodeLimit)
}

// testPollScope: a scope sees exactly the polls of the cases that it sees.
func testPollScope(t *testing.T, b bundle) {
	storetest.SaveCases(t, b.Bundle)
	for _, number := range storetest.ScopeCases {
		require.NoError(t, b.PreparePoll(t.Context(), ballot.Terms{Number: number, District: "XW", Unit: "XW-01"}))
	}
	for name, c := range storetest.Scopes() {
		page, err := b.PollPage(t.Context(), c.Scope, ballot.PollFilter{})
		require.NoError(t, err, name)
		var got []string
		for _, item := range page.Items {
			got = append(got, item.Number)
		}
		require.ElementsMatch(t, c.Want, got, name)
	}
}
