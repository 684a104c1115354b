package elections_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/dayplan"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/record"
	"gongzhi/rules"
	"gongzhi/server/elections"
	"gongzhi/server/servertest"
	"gongzhi/test/filetest"
)

// Two people enter what is on the paper. Neither sees the other's numbers, a third enters nothing, and what they have
// agreed on stands.
func TestTwoPeopleEnterACountSheet(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	enter := func(login string, returned int) elections.CountSheetView {
		return servertest.Read[elections.CountSheetView](t,
			w.As(login).Do(http.MethodPost, "/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets",
				electionstest.CountSheet(returned)),
		)
	}
	seen := func(login string) elections.ElectionBoard {
		return servertest.Read[elections.ElectionBoard](t,
			w.As(login).Do(http.MethodGet, "/elections/"+electionstest.ElectionNumber, nil))
	}
	require.True(t, seen("street").May.Enter)
	require.False(t, seen("auditor").May.Enter)
	require.Equal(t, []string{"乙", "甲"}, seen("auditor").Contests[0].Candidates)

	first := enter("street", 75)
	require.False(t, first.Agreed)
	s := seen("witness").Ballots[0].Sheets[0]
	require.Len(t, s.Entered, 1)
	require.Nil(t, s.Mine, "nobody copies what another has read")
	require.Empty(t, s.Differences)

	second := enter("witness", 76)
	require.Equal(t, []count.Difference{{What: "收回选票", Second: 76}}, second.Differences)
	servertest.RefusedWith(t,
		w.As("committee").Do(http.MethodPost, "/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets",
			electionstest.CountSheet(75)),
		409,
		count.CodeSame,
	)
	require.Empty(t, seen("auditor").Ballots[0].Sheets[0].Differences, "only who counts")
	require.True(t, enter("street", 76).Agreed)
	servertest.RefusedWith(t,
		w.As("street").Do(http.MethodPost, "/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets",
			electionstest.CountSheet(75)),
		409,
		count.CodeSettled,
	)
	servertest.RefusedWith(t,
		w.As("director").Do(http.MethodPost, "/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets",
			electionstest.CountSheet(75)),
		403,
		"count.forbidden",
	)
}

// The board as a workbook: a row for each election, a column for each step, and what was counted.
func TestElectionsXLSX(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	sheets := func(login string, names ...string) (all [][][]string) {
		r := w.As(login).Do(http.MethodGet, "/elections.xlsx?unit=XW-01", nil)
		require.Equal(t, http.StatusOK, r.Code)
		book := filetest.OpenWorkbook(t, r.Body.Bytes())
		for _, name := range names {
			all = append(all, filetest.Rows(t, book, name))
		}
		return all
	}
	read := func(login string) (days, votes [][]string) {
		all := sheets(login, "进度", "计票")
		return all[0], all[1]
	}
	days, votes := read("street")
	require.Len(t, days, 2)
	require.Equal(t, electionstest.ElectionNumber, days[1][1])
	roll := slices.Index(days[0], "公布选民名单")
	require.Positive(t, roll, days[0])
	require.Regexp(t, `^2026-10-\d\d$`, days[1][roll])
	require.Len(t, votes, 1, "nothing has been counted")

	for _, login := range []string{"street", "witness"} {
		require.Equal(t,
			http.StatusOK,
			w.As(login).Do(http.MethodPost, "/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets",
				electionstest.CountSheet(75)).Code,
		)
	}
	acts, opening := electionstest.Tallying(w, t)
	_, err := acts.CountBallot(t.Context(), opening)
	require.NoError(t, err)
	_, votes = read("street")
	require.Equal(t, []string{
		electionstest.ElectionNumber, "2026-11-22", "选举", "80", "75", "主任", "1", "甲", "50", "待监票人确认", "38", "",
		"待监票人确认",
	}, votes[1][1:])
	days, _ = read("stranger")
	require.Len(t, days, 1, "only what the session may see")

	electionstest.Files(w, t, departure.Kind, "ZZ", departure.Form{
		Community: "0101",
		Name:      "甲",
		Held:      opening.Day,
		Meeting:   rules.Meeting{Body: rules.Representatives, Eligible: 60, Present: 40, Yes: 21},
	}, departure.Facts{Community: "0101"})
	more := sheets("street", "统计", "会议")
	figures, meetings := more[0], more[1]
	require.Len(t, figures, 2)
	require.Equal(t, "居民代表会议", figures[1][slices.Index(figures[0], "选举委员会由谁推选")])
	require.Empty(t, figures[1][slices.Index(figures[0], "应选主任")], "the method has not been adopted")
	require.Equal(t, []string{"民族未登记", "登记选民（人）"}, figures[0][len(figures[0])-2:])
	require.Len(t, figures[1], len(figures[0]), "the last cell has the registered voters")
	require.Equal(t, []string{"审议辞职", "居民代表会议", "2026-11-22", "60", "40", "21"}, meetings[1][2:])
}

func TestACellThatOnePersonLeavesBlankDoesNotStopTheCount(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	election := "/elections/" + electionstest.ElectionNumber
	enter := func(login string, signedIn int64, leftBlank []count.SheetCell) elections.CountSheetView {
		var in elections.CountInput
		require.NoError(t, json.Unmarshal([]byte(electionstest.CountSheet(75)), &in))
		in.Count.SignedIn, in.LeftBlank = signedIn, leftBlank

		body, err := json.Marshal(in)
		require.NoError(t, err)
		answer := w.As(login).Do(http.MethodPost, election+"/ballots/1/sheets", string(body))
		return servertest.Read[elections.CountSheetView](t, answer)
	}

	board := servertest.Read[elections.ElectionBoard](t, w.As("street").Do(http.MethodGet, election, nil))
	optional := board.Ballots[0].Optional
	require.Equal(t, optional, enter("street", 0, optional).Mine.LeftBlank)
	require.True(t, enter("witness", 80, nil).Agreed)
}

// What cannot be on paper is refused at once, with the reason.
func TestACountSheetIsChecked(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	servertest.RefusedWith(t,
		w.As("street").Do(http.MethodPost, "/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets",
			electionstest.CountSheet(30)),
		422,
		"rules.more_votes_than_ballots",
	)
	servertest.RefusedWith(t,
		w.As("street").Do(http.MethodPost, "/elections/"+electionstest.ElectionNumber+"/ballots/2/sheets",
			electionstest.CountSheet(75)),
		404,
		count.CodeBallot,
	)
}

// The days of an election by the stages that were gone through.
func TestElectionDays(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	rows := servertest.Read[record.Page[elections.ElectionRow]](t,
		w.As("street").Do(http.MethodGet, "/elections", nil)).Items
	require.Len(t, rows, 1)
	require.Equal(t, "2026-11-22", rows[0].Day)
	require.Equal(t, 62, rows[0].Left, "from 21 September")
	require.True(t, slices.IsSortedFunc(rows[0].Line, func(a, b dayplan.DayMark) int { return a.Day.Compare(b.Day) }))
}
