package api_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/features/polls/pollstest"
	"gongzhi/rules"
	"gongzhi/server/servertest"
)

func statePaper(w *pollstest.Voting, ballots, status int) {
	body := fmt.Sprintf(`{"ballots":%d}`, ballots)
	servertest.Expect(w.T, status, w.As("director").Do(http.MethodPost, pollPath+"/sheets/received", body))
}

// In each case six of twelve owners have voted on the web, and two more are needed.
func TestAnExtensionIsDecidedOnAllBallotsThatHaveCome(t *testing.T) {
	t.Parallel()
	state := func(n int) func(*pollstest.Voting) { return func(w *pollstest.Voting) { statePaper(w, n, 204) } }
	post := func(path, body string) func(*pollstest.Voting) {
		return func(w *pollstest.Voting) {
			require.Less(w.T, w.As("director").Do(http.MethodPost, pollPath+path, body).Code, 300)
		}
	}
	enter := func(no string) func(*pollstest.Voting) { return post("/sheets", `{"choice":"yes","voter":"`+no+`"}`) }
	count := func(w *pollstest.Voting) { w.Hands("0007", ballot.No) }
	atDoor := func(w *pollstest.Voting) { enterAtDoor(w, "street", "0007") }
	aside := post("/sheets/aside", `{"voter":"0007","ground":"unsigned"}`)
	sign := post("/signed", `{"voter":"0007"}`)
	type steps = []func(*pollstest.Voting)

	for name, c := range map[string]struct {
		steps            steps
		hasSmallHome     bool
		isEnough, isOwed bool
	}{
		"nothing is stated":            {isOwed: true},
		"too few are stated":           {steps: steps{state(2), state(1)}},
		"enough are stated":            {steps: steps{state(2)}, isEnough: true},
		"they are entered once":        {steps: steps{enter("0007"), enter("0008")}, isEnough: true},
		"a web voter's paper":          {steps: steps{enter("0001"), enter("0008")}, isOwed: true},
		"the stated one is entered":    {steps: steps{state(1), enter("0007")}},
		"the stated one is counted":    {steps: steps{state(1), count}},
		"a stated one is set aside":    {steps: steps{state(2), aside}},
		"one is counted before":        {steps: steps{count, state(1)}, isEnough: true},
		"a door ballot follows":        {steps: steps{state(1), atDoor}, isEnough: true},
		"a web voter's paper follows":  {steps: steps{state(2), enter("0001")}, isEnough: true},
		"it may be a small home's":     {steps: steps{state(2)}, hasSmallHome: true, isOwed: true},
		"it may be of one who signed":  {steps: steps{sign, state(1)}, isOwed: true},
		"it is that of one who signed": {steps: steps{sign, enter("0007")}, isOwed: true},
		"it is beside one who signed":  {steps: steps{sign, enter("0008")}, isEnough: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			areas := slices.Repeat([]int64{8_000}, 12)
			if c.hasSmallHome {
				areas[11] = 4_000
			}
			w := withRoll(t, areas, func(terms *ballot.Terms) {
				pollstest.Extendable(terms)
				terms.Rule.Silent = rules.SilentAbstains
			})
			w.Freeze()
			w.Begin()
			for i := range 6 {
				w.Votes(fmt.Sprintf("%04d", i+1), ballot.Yes)
			}
			require.Nil(t, board(w, "director").Received, "it is not the last day")

			w.Later(20 * time.Hour)
			for _, step := range c.steps {
				step(w)
			}

			isEnough, err := w.Activities.QuoratePoll(t.Context(), servertest.PollNumber)
			require.NoError(t, err)
			require.Equal(t, c.isEnough, isEnough)
			require.Equal(t, c.isOwed, board(w, "director").Received.Owed)
		})
	}
}

func TestPaperIsStatedOnlyWhereAndWhileItCanDecide(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t, pollstest.Extendable)
	statePaper(w, 11, 422)
	statePaper(w, 10, 204)
	w.Later(24 * time.Hour)
	statePaper(w, 9, 409)

	former := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Extension = 7 })
	statePaper(former, 12, 409)
	for i := range 12 {
		paper := fmt.Sprintf(`{"voter":"%04d","choice":"yes"}`, i+1)
		servertest.Expect(t, 200, former.As("director").Do(http.MethodPost, pollPath+"/sheets", paper))
	}
	isEnough, err := former.Activities.QuoratePoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.False(t, isEnough, "its notice says that only counted ballots decide")
}
