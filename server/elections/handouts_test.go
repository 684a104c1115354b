package elections_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/electorate"
	"gongzhi/server/elections"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

// TestHandouts: at the table a voter is found and noted with one request; nobody collects a second paper; what
// was wrong is taken back; and once two people agree on the count sheet nothing changes any more, and a
// difference is named.
func TestHandouts(t *testing.T) {
	t.Parallel()
	w := electionstest.OnTheDay(t)
	const table = "/elections/" + electionstest.ElectionNumber + "/ballots/1/voters"
	find := func(text string) []elections.TableVoter {
		return servertest.Read[[]elections.TableVoter](t,
			w.As("committee").Do(http.MethodGet, table+"?text="+text, nil))
	}
	found := find("2")
	require.Equal(t, "示例-林二", found[0].Name, "number 2 comes before whoever lives at a 2")
	require.Nil(t, found[0].Handout)
	require.Equal(t, http.StatusOK, w.As("committee").Do(http.MethodPut, table+"/00002", electionstest.AtStation).Code)
	require.Equal(t, "第一投票站", find("林二")[0].Handout.Station)
	servertest.RefusedWith(t, w.As("witness").Do(http.MethodPut, table+"/00002", electionstest.AtStation), 409,
		electorate.CodeHandout)
	servertest.RefusedWith(t, w.As("witness").Do(http.MethodPut, table+"/00001", `{"station":"别处"}`), 422,
		count.CodeStation)
	servertest.RefusedWith(t,
		w.As("witness").Do(http.MethodPut, "/elections/"+electionstest.ElectionNumber+"/ballots/2/voters/00001",
			electionstest.AtStation),
		404,
		count.CodeBallot,
	)
	require.Equal(t, http.StatusOK, w.As("witness").Do(http.MethodPut, table+"/00001", electionstest.AtStation).Code)
	require.Equal(t, http.StatusNoContent, w.As("street").Do(http.MethodDelete, table+"/00001", nil).Code)

	now := servertest.Read[elections.VotingNow](t, w.As("street").Do(http.MethodGet, "/elections/voting", nil))
	require.Equal(t, 1, now.Came)
	require.Equal(t, 100, now.Communities[0].Voters)
	ballot := func() elections.ElectionBallot {
		return servertest.Read[elections.ElectionBoard](t,
			w.As("street").Do(http.MethodGet, "/elections/"+electionstest.ElectionNumber, nil)).Ballots[0]
	}
	require.Equal(t, []electorate.GroupAttendance{
		{ResidentGroup: electorate.ResidentGroup{Name: "1组", Voters: 2}, Came: 1},
	}, ballot().Came.Groups)
	require.Empty(t, ballot().Sheets[0].Mismatch, "nobody has counted")

	for _, login := range []string{"street", "witness"} {
		servertest.Read[elections.CountSheetView](t, w.As(login).Do(http.MethodPost,
			"/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets", electionstest.CountSheet(75)))
	}
	require.Equal(t, "领票登记 1 人，计票单记载发出选票 80 张，相差 79", ballot().Sheets[0].Mismatch)
	servertest.RefusedWith(t, w.As("committee").Do(http.MethodPut, table+"/00001", electionstest.AtStation), 409,
		count.CodeClosed)
	servertest.RefusedWith(t, w.As("committee").Do(http.MethodDelete, table+"/00002", nil), 409, count.CodeClosed)

	r := w.As("street").Do(http.MethodGet, "/elections.xlsx", nil)
	book := filetest.OpenWorkbook(t, r.Body.Bytes())
	rows := filetest.Rows(t, book, "小组领票")
	require.Equal(t, []string{"选举", "1组", "2", "1"}, rows[1][3:])
}

// TestRollIsTakenOver: a by-election begins with everybody who could vote last time, and corrects it.
func TestRollIsTakenOver(t *testing.T) {
	t.Parallel()
	w := electionstest.Refilling(t)
	const roll = "/elections/" + electionstest.RefillNumber + "/roll"

	look := func() elections.ElectorateView {
		return servertest.Read[elections.ElectorateView](t, w.As("street").Do(http.MethodGet, roll, nil))
	}
	require.Equal(t, &electorate.Former{
		Case:   electionstest.ElectionNumber,
		Day:    "2026-11-22",
		Voters: 2,
	}, look().Previous)

	taken := servertest.Read[electorate.Edition](t, w.As("street").Do(http.MethodPost, roll+"/former", nil))
	require.Equal(t, [2]int{1, 2}, [2]int{taken.Version, taken.Voters})
	require.Nil(t, look().Previous)
	servertest.RefusedWith(t, w.As("street").Do(http.MethodPost, roll+"/former", nil), 409,
		electorate.CodeNoPreviousRoll)
	fixed := w.As("street").Do(http.MethodPost, roll+"/corrections", `{"strike":["00001"],"why":"已经搬走"}`)
	require.Equal(t, 1, servertest.Read[electorate.Edition](t, fixed).Voters)
	servertest.RefusedWith(t,
		w.As("street").Do(http.MethodPost, "/elections/"+electionstest.ElectionNumber+"/roll/former", nil),
		409,
		electorate.CodeNoPreviousRoll,
	)
}
