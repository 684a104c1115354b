package elections_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/server/servertest"
)

// electingWithMobileBox returns an open ballot with a station and a mobile box for three voters.
func electingWithMobileBox(t *testing.T) *servertest.World {
	t.Helper()
	w := electionstest.Electing(t)
	addBox := func(b *count.Ballot) error {
		b.Stations = append(b.Stations, elections.Station{Name: "东箱", Mobile: 3})
		return nil
	}
	require.NoError(t, electionstest.Store(w).ChangeBallot(t.Context(), electionstest.ElectionNumber, 1, addBox))
	return w
}

// sheetOfMobileBox has three votes for a write-in whom no other sheet names.
const sheetOfMobileBox = `{"station":"东箱","count":{"issued":3,"returned":3,"offices":[
	{"office":"chair","votes":[{"name":"甲","for":3}]},{"office":"member","votes":[{"name":"另选者","for":3}]}]}}`

func TestNobodyReadsTheVotesOfAMobileBox(t *testing.T) {
	t.Parallel()
	w := electingWithMobileBox(t)
	enterSheet(t, w, "committee", strings.Replace(sheetOfMobileBox, `"另选者","for":3`, `"另选者","for":2`, 1))
	enterSheet(t, w, "witness", sheetOfMobileBox)
	require.NotContains(t, w.As("street").Do(http.MethodGet, electionPath, nil).Body.String(), "另选者")

	enterSheet(t, w, "committee", sheetOfMobileBox)
	for _, login := range []string{"committee", "witness"} {
		enterSheet(t, w, login, electionstest.CountSheet(75))
	}

	for _, login := range []string{"street", "witness", "committee", "auditor"} {
		page := w.As(login).Do(http.MethodGet, electionPath, nil).Body.String()
		for _, votes := range []string{"另选者", "赞成", `"for"`} {
			require.NotContains(t, page, votes, login)
		}
	}

	archived := archivedSheets(t, w, "auditor")
	require.Contains(t, archived, "发出选票 3，收回选票 3")
	require.NotContains(t, archived, "赞成")
}

func TestAMobileBoxIsEnteredOnTheSheetOfAStation(t *testing.T) {
	t.Parallel()
	w := electingWithMobileBox(t)
	mixed := `{"boxes":[{"station":"东箱","issued":3,"returned":2}],` + electionstest.CountSheet(75)[1:]
	require.Len(t, enterSheet(t, w, "committee", mixed).Mine.Boxes, 1)
	servertest.RefusedWith(t, w.As("witness").Do(http.MethodPost, electionPath+"/ballots/1/sheets", sheetOfMobileBox),
		http.StatusConflict, count.CodeMixed)
	enterSheet(t, w, "witness", mixed)

	b := firstBallot(t, w, "street")
	box := b.Sheets[1]
	require.True(t, box.Agreed)
	require.Equal(t, "第一投票站", box.EnteredOn)
	require.EqualValues(t, 2, box.Returned)
	require.EqualValues(t, 77, b.Quorum.Took)
	require.Contains(t, b.Readings[0].Figures, "东箱（混合计票）：发出选票 3，收回选票 2")
	require.False(t, b.VotesWithheld)
}
