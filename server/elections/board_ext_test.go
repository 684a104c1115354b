package elections_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/elections/count"
	"gongzhi/internal/elections/departure"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/elections/election/timetable"
	"gongzhi/internal/elections/electionstest"
	"gongzhi/internal/elections/recall"
	"gongzhi/internal/procedure"
	"gongzhi/rules"
	"gongzhi/server/elections"
	"gongzhi/server/servertest"
)

// The board sums the days up by the parts of the stage bar, and says how many have voted once two people
// agree on a sheet.
func TestElectionsBoard(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	look := func() elections.ElectionRow {
		rows := servertest.Read[struct{ Items []elections.ElectionRow }](t,
			w.As("street").Do(http.MethodGet, "/elections", nil)).Items
		require.Len(t, rows, 1)
		return rows[0]
	}
	row := look()
	require.Len(t, row.Parts, 5)
	require.Equal(t, elections.ElectionPart{
		Title: "筹备",
		Day:   "2026-10-16",
		State: "next",
		Next:  "公布离任审计结果",
	}, row.Parts[0])
	require.Equal(t, "coming", row.Parts[1].State)
	require.Equal(t, elections.TurnoutView{Day: "2026-11-22", Voters: 100, Stations: 1}, *row.Turnout)
	for _, login := range []string{"street", "witness"} {
		servertest.Read[elections.CountSheetView](t, w.As(login).Do(http.MethodPost,
			"/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets", electionstest.CountSheet(75)))
	}
	require.Equal(t, elections.TurnoutView{
		Day:      "2026-11-22",
		Voters:   100,
		Issued:   80,
		Returned: 75,
		Stations: 1,
		Counted:  1,
	}, *look().Turnout)

	acts, opening := electionstest.Tallying(w, t)
	judged, err := acts.CountBallot(t.Context(), opening)
	require.NoError(t, err)
	require.Empty(t,
		servertest.Read[elections.Committees](t, w.As("street").Do(http.MethodGet, "/committees", nil)).Items,
		"the witness has not confirmed it",
	)
	w.Record(electionstest.ElectionNumber, procedure.BallotCounted, judged.Counted)
	all := servertest.Read[elections.Committees](t, w.As("street").Do(http.MethodGet, "/committees", nil))
	require.Equal(t, elections.CommitteeFigures{
		Committees:    1,
		People:        2,
		Women:         1,
		PartyOpen:     2,
		BothOpen:      1,
		HukouOpen:     2,
		CrossOpen:     2,
		EducationOpen: 2,
	}, all.Total, "甲 and 丙: nobody has said more of them")
}

// Whoever has been recalled or has resigned is counted no more from that moment on.
func TestCommitteesWithoutThoseWhoLeft(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	for _, login := range []string{"street", "witness"} {
		servertest.Read[elections.CountSheetView](t, w.As(login).Do(http.MethodPost,
			"/elections/"+electionstest.ElectionNumber+"/ballots/1/sheets", electionstest.CountSheet(75)))
	}
	acts, opening := electionstest.Tallying(w, t)
	judged, err := acts.CountBallot(t.Context(), opening)
	require.NoError(t, err)
	require.Empty(t,
		servertest.Read[elections.Committees](t, w.As("street").Do(http.MethodGet, "/committees", nil)).Items,
		"the witness has not confirmed it",
	)
	w.Record(electionstest.ElectionNumber, procedure.BallotCounted, judged.Counted)
	people := func() int {
		return servertest.Read[elections.Committees](t,
			w.As("street").Do(http.MethodGet, "/committees", nil)).Total.People
	}
	require.Equal(t, 2, people())

	later := w.App.Clock.Now().Add(time.Hour)
	gone := electionstest.Files(w, t, departure.Kind, "ZZ", departure.Form{Community: "0101", Name: "甲"},
		departure.Facts{Community: "0101"})
	require.Equal(t, 2, people(), "he has only asked to go")
	closed := procedure.NewEvent(procedure.CaseClosed, later, procedure.SystemEngine, "", procedure.Closed{
		Outcome: procedure.Outcome{State: procedure.Completed},
	})
	w.AppendEvents(gone, closed)
	require.Equal(t, 1, people())

	vote := electionstest.Files(w, t, recall.Kind, "BM", recall.Form{Community: "0101"},
		recall.Facts{Community: "0101"})
	require.NoError(t,
		electionstest.Store(w).OpenBallot(t.Context(), vote, count.Ballot{N: 1, Kind: count.Recall, Day: opening.Day}))
	require.Equal(t, 1, people())
	recalled := rules.ElectionResult{
		State:   rules.ElectionValid,
		Offices: []rules.OfficeResult{{Office: rules.Recalled, Elected: []string{"丙"}}},
	}
	require.NoError(t,
		electionstest.Store(w).SettleBallot(t.Context(), vote, 1, &count.Result{Result: recalled, At: later}))
	w.Record(vote, procedure.BallotCounted, procedure.Counted{Ballot: 1})
	require.Zero(t, people())
}

// Another election day can be tried: what moves is named, and nothing is stored.
func TestAnotherElectionDayIsTried(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	trial := servertest.Read[elections.ElectionTrial](t,
		w.As("street").Do(http.MethodGet, "/elections/"+electionstest.ElectionNumber+"/trial?day=2026-12-06", nil))
	moved := map[string]string{}
	for _, m := range trial.Moves {
		moved[m.Key] = m.To.String()
	}

	require.Equal(t, "2026-12-06", moved[timetable.Vote])
	require.Equal(t, "2026-11-11", moved["roll"])
	require.NotContains(t, moved, "programme", "what is done does not move")
	servertest.RefusedWith(t,
		w.As("street").Do(http.MethodGet, "/elections/"+electionstest.ElectionNumber+"/trial?day=2026-13-01", nil),
		422,
		"election.day",
	)
	require.Equal(t,
		"2026-11-22",
		servertest.Read[elections.ElectionBoard](t,
			w.As("street").Do(http.MethodGet, "/elections/"+electionstest.ElectionNumber, nil)).Day,
	)
}

func TestOnlyAnElectionHasAnElectionBoard(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	other := electionstest.Files(w, t, w.Kind.Kind, w.Kind.Prefix, election.Form{}, election.Facts{})
	street := w.As("street")
	require.Equal(t, http.StatusOK, street.Do(http.MethodGet, "/cases/"+other, nil).Code)
	servertest.RefusedWith(t, street.Do(http.MethodGet, "/elections/"+other, nil), http.StatusNotFound,
		"election.not_found")
	require.Equal(t, http.StatusOK, street.Do(http.MethodGet, "/elections/"+electionstest.ElectionNumber, nil).Code)
}

func TestAnOverdueTaskCountsAsLate(t *testing.T) {
	t.Parallel()
	w := electionstest.Electing(t)
	late := func() int {
		return servertest.Read[struct{ Items []elections.ElectionRow }](t,
			w.As("street").Do(http.MethodGet, "/elections", nil)).Items[0].Late
	}
	require.Zero(t, late())

	kase, err := w.Store.Case(t.Context(), access.Everything, electionstest.ElectionNumber)
	require.NoError(t, err)
	due := w.App.Clock.Now().Add(-time.Hour)

	opened := procedure.NewEvent(
		procedure.TaskOpened,
		due.Add(-time.Hour),
		procedure.SystemEngine,
		"",
		procedure.Opened{
			Task:   kase.Number + ".90",
			Stage:  "other",
			Title:  "补选方案",
			Holder: procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice},
			Due:    &due,
			Day:    calendar.DateOf(due).String(),
		},
	)

	w.AppendEvents(kase.Number, opened)
	require.Equal(t, 1, late())
}
