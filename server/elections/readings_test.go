package elections_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/elections"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

const electionPath = "/elections/" + electionstest.ElectionNumber

func enterSheet(t *testing.T, w *servertest.World, login, body string) elections.CountSheetView {
	t.Helper()
	return servertest.Read[elections.CountSheetView](t,
		w.As(login).Do(http.MethodPost, electionPath+"/ballots/1/sheets", body))
}

func firstBallot(t *testing.T, w *servertest.World, login string) elections.ElectionBallot {
	t.Helper()
	return servertest.Read[elections.ElectionBoard](t, w.As(login).Do(http.MethodGet, electionPath, nil)).Ballots[0]
}

// archivedSheets returns the texts of the count sheets in the archive that somebody exports.
func archivedSheets(t *testing.T, w *servertest.World, login string) (text string) {
	t.Helper()
	r := w.As(login).Do(http.MethodPost, "/cases/"+electionstest.ElectionNumber+"/archive.zip", "{}")
	require.Equal(t, http.StatusOK, r.Code, r.Body.String())
	for name, content := range filetest.Unzip(t, r.Body.Bytes()) {
		if strings.HasPrefix(name, "计票单/") {
			text += content
		}
	}
	return text
}

func TestCountingIsBlindAndEveryReadingIsKept(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	enterSheet(t, w, "street", electionstest.CountSheet(77))
	for _, guess := range []int{74, 75, 76} {
		d := enterSheet(t, w, "witness", electionstest.CountSheet(guess)).Differences
		require.Len(t, d, 1)
		require.Zero(t, d[0].First)
		require.EqualValues(t, guess, d[0].Second)
	}
	blind := func(login string) {
		t.Helper()
		b := firstBallot(t, w, login)
		for _, d := range b.Sheets[0].Differences {
			require.Zero(t, d.First, login)
		}
		require.NotEmpty(t, b.Readings, login)
		for _, r := range b.Readings {
			require.Empty(t, r.Figures, login)
			require.NotContains(t, r.Outcome, "：", login)
		}
		require.Len(t, b.Repeated, 1, "the attempts are plain to see")
	}
	for _, login := range []string{"witness", "committee", "director"} {
		blind(login)
	}
	require.Zero(t, firstBallot(t, w, "street").Sheets[0].Differences[0].Second)
	require.Empty(t, archivedSheets(t, w, "street"))
	require.Contains(t, firstBallot(t, w, "auditor").Readings[0].Figures[0], "收回选票 77", "an auditor counts nothing")
	require.NoError(t, w.Store.SavePost(t.Context(), record.Post{
		ID:   "second",
		User: "committee",
		Unit: "XW",
		Role: procedure.Auditor,
		From: "2026-01-01",
	}))
	blind("committee")
	require.Empty(t, archivedSheets(t, w, "committee"))

	require.True(t, enterSheet(t, w, "witness", electionstest.CountSheet(77)).Agreed)
	for _, login := range []string{"witness", "auditor"} {
		b := firstBallot(t, w, login)
		require.Len(t, b.Readings, 5)
		require.Contains(t, b.Readings[1].Figures[0], "收回选票 74")
		require.Regexp(t, "处不一致：.*收回选票", b.Readings[1].Outcome)
		require.Contains(t, b.Repeated[0], "录入 4 次")
	}
	for _, login := range []string{"street", "auditor"} {
		require.Contains(t, archivedSheets(t, w, login), "收回选票 74")
	}
	require.Empty(t, firstBallot(t, w, "director").Readings[1].Figures)

	require.NoError(t, electionstest.Store(w).ReopenSheets(t.Context(), electionstest.ElectionNumber, 1, 0))
	blind("witness") // a recount is not copied from the count before
	require.Empty(t, archivedSheets(t, w, "street"))
}

// When one of the two cannot correct a mistake, a third person's entry settles the sheet with the one that it equals.
func TestAThirdPersonSettlesASheet(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	enterSheet(t, w, "street", electionstest.CountSheet(77))
	enterSheet(t, w, "witness", electionstest.CountSheet(76))
	sheet := enterSheet(t, w, "committee", `{"third":true,`+electionstest.CountSheet(76)[1:])
	require.True(t, sheet.Agreed)
	require.EqualValues(t, 76, sheet.Returned)
	readings := firstBallot(t, w, "auditor").Readings
	require.Len(t, readings, 3)
	require.Equal(t, "作为第三录入人录入，与另一录入人一致", readings[2].Outcome)
}
