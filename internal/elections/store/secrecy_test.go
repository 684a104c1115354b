package store_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/electorate"
	"gongzhi/internal/store/storetest"
)

// testSecretBallot: an election is by secret ballot. Who may vote is in the database, and how many votes each candidate
// has, and there is no place where a voter and a choice meet.
func testSecretBallot(t *testing.T, b bundle) {
	ctx, number := t.Context(), "XW-XJ-2026-001"
	voters := electionstest.Voters(1, 20)
	at := electorate.Place{District: "XW", Community: "0201", Day: "2026-11-22"}
	_, err := b.BringElectorate(ctx, number, at, voters, electorate.Edition{
		Why: "导入",
		By:  "示例-池选",
		At:  storetest.Now.UTC(),
	})
	require.NoError(t, err)
	_, err = b.SettleElectorate(ctx, number)
	require.NoError(t, err)
	require.NoError(t, b.OpenBallot(ctx, number, aBallot(1)))
	for _, by := range []string{"li", "wang"} {
		_, err := b.EnterCount(ctx, number, 1, "一站", reading(by, 40))
		require.NoError(t, err)
	}

	_, err = b.HandOut(ctx, number, electorate.Handout{
		Ballot:  1,
		No:      "00007",
		Station: "一站",
		By:      "li",
		Name:    "示例-李四",
		At:      storetest.Now,
	})
	require.NoError(t, err)

	who, what := []string{"示例-选7", "00007"}, []string{`"甲"`}
	found, tables := storetest.RowsWithBoth(t, b.Bundle, who, what)
	require.Empty(t, found)
	require.Equal(t, [2]int{1, 0}, tables["electorate_handouts"], "that he has voted is in the database")
	require.Equal(t, [2]int{1, 0}, tables["electorate_voters"], "the voter is in the database")
	require.Positive(t, tables["count_sheets"][1], "the votes are in the database")

	storetest.Exec(t, b.Bundle, `CREATE TABLE marks (voter TEXT, choice TEXT)`) // a place such as there must be none
	storetest.Exec(t, b.Bundle, `INSERT INTO marks VALUES ('00007', '{"name":"甲"}')`)
	found, _ = storetest.RowsWithBoth(t, b.Bundle, who, what)
	require.Len(t, found, 1)
}
