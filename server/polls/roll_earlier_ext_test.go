package polls_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/personal"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/rules"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

func takeRoll(by *servertest.Client, number, earlier string) *httptest.ResponseRecorder {
	return by.Do(http.MethodPost, "/polls/"+number+"/roll/earlier", polls.TakeRollInput{Earlier: earlier})
}

func listEarlierRolls(t *testing.T, by *servertest.Client, number string) []polls.EarlierRoll {
	t.Helper()
	reply := by.Do(http.MethodGet, "/polls/"+number+"/roll/earlier", nil)
	return servertest.Read[record.Page[polls.EarlierRoll]](t, reply).Items
}

func TestANewVoteTakesOverTheRollAndNothingElse(t *testing.T) {
	t.Parallel()
	w := pollstest.Over(t)
	next, director := w.FileAnother(), w.As("director")
	offers := listEarlierRolls(t, director, next)
	require.Len(t, offers, 1)
	require.Equal(
		t,
		[]any{servertest.PollNumber, 12, true},
		[]any{offers[0].Number, offers[0].Lines, offers[0].Allowed},
	)

	taken := servertest.Read[ballot.RollVersion](t, takeRoll(director, next, servertest.PollNumber))
	require.Equal(t, []int{1, 12}, []int{taken.Version, taken.Voters})
	require.Equal(t, servertest.Actor("director").Title(), taken.By)
	require.Contains(t, taken.Why, servertest.PollNumber)

	was, err := ballot.CurrentLines(t.Context(), w.Polls, servertest.PollNumber)
	require.NoError(t, err)
	is, err := ballot.CurrentLines(t.Context(), w.Polls, next)
	require.NoError(t, err)
	require.Equal(t, was, is)

	board := servertest.Read[polls.Board](t, director.Do(http.MethodGet, "/polls/"+next, nil))
	require.False(t, board.Poll.Frozen, "the roll is still to be displayed")
	require.Zero(t, board.Turnout.Ballots)

	readings := servertest.Read[polls.Board](t, director.Do(http.MethodGet, pollPath, nil)).Readings
	require.Len(t, readings, 1)
	require.Equal(t, servertest.Actor("director").Name, readings[0].Name)

	require.Empty(t, listEarlierRolls(t, director, next))
	servertest.RefusedWith(t, takeRoll(director, next, servertest.PollNumber), 409, "roll.imported")

	fields := map[string]string{"accept": "true", "why": "更正"}
	replaced := director.Roll("/polls/"+next+"/roll", "清册.csv", []byte(servertest.RollFile), fields)
	require.Equal(t, 2, servertest.Read[ballot.RollVersion](t, replaced).Version)
}

func TestTheRollsOfTheSameEstateAreOfferedFirst(t *testing.T) {
	t.Parallel()
	w := pollstest.Over(t)
	director := w.As("director")
	var others []string
	for i := range 5 {
		number := w.FileAnother(func(terms *ballot.Terms) { terms.Estate = fmt.Sprint(i, " 号院") })
		require.Equal(t, http.StatusOK, takeRoll(director, number, servertest.PollNumber).Code)
		others = append(others, number)
	}

	offers := listEarlierRolls(t, director, w.FileAnother())
	require.Equal(t, []string{servertest.PollNumber, others[4], others[3], others[2], others[1]},
		slicex.Map(offers, func(r polls.EarlierRoll) string { return r.Number }))
}

func TestARollThatDoesNotFitIsNeitherOfferedNorTaken(t *testing.T) {
	t.Parallel()
	for code, change := range map[string]func(*ballot.Terms){
		"roll.other_unit":       func(terms *ballot.Terms) { terms.Unit = "XW-01" },
		ballot.CodeRollCounting: func(terms *ballot.Terms) { terms.Options.Counting = rules.ByHousehold },
	} {
		w := pollstest.Over(t)
		next, street := w.FileAnother(change), w.As("street")
		require.Empty(t, listEarlierRolls(t, street, next), code)
		servertest.RefusedWith(t, takeRoll(street, next, servertest.PollNumber), 422, code)
	}

	w := pollstest.Over(t)
	empty, next := w.FileAnother(), w.FileAnother()
	director := w.As("director")
	servertest.RefusedWith(t, takeRoll(director, next, empty), 422, "roll.none")

	require.NoError(t, w.Activities.VoidPoll(t.Context(), next))
	require.Empty(t, listEarlierRolls(t, director, next))
	servertest.RefusedWith(t, takeRoll(director, next, servertest.PollNumber), 409, ballot.CodeRoll)
}

func TestAnErasedRollIsNeitherOfferedNorTaken(t *testing.T) {
	t.Parallel()
	w := pollstest.Over(t)
	w.CloseCase(servertest.PollNumber, procedure.Rejected)
	for _, years := range []int{2, 3} {
		now := servertest.Monday.AddDate(years, 0, 0)
		require.NoError(t, w.Store.EraseExpired(t.Context(), personal.Periods{Phones: 30, Names: 365}, now))
	}

	next, director := w.FileAnother(), w.As("director")
	require.Empty(t, listEarlierRolls(t, director, next))
	servertest.RefusedWith(t, takeRoll(director, next, servertest.PollNumber), 404, "roll.erased")
}

func TestOnlyAnOrganiserWhoMayReadARollTakesItOver(t *testing.T) {
	t.Parallel()
	w := pollstest.Over(t)
	next := w.FileAnother()
	servertest.RefusedWith(t, takeRoll(w.As("witness"), next, servertest.PollNumber), 403, "poll.forbidden")

	elsewhere := w.FileAnother(func(terms *ballot.Terms) { terms.Unit = "0102" })
	servertest.RefusedWith(t, takeRoll(w.As("director"), next, elsewhere), 403, "poll.persons")
}
