package polls_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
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
	withdraw := post("/sheets/aside", `{"voter":"0007","reason":"票号有误","mistyped":true}`)
	onWeb := func(w *pollstest.Voting) { w.Votes("0007", ballot.Yes) }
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
		"the stated one is entered":    {steps: steps{state(1), enter("0007")}, isOwed: true},
		"the stated one is counted":    {steps: steps{state(1), count}, isOwed: true},
		"the rest is stated anew":      {steps: steps{state(1), enter("0007"), state(1)}, isEnough: true},
		"one follows a stated none":    {steps: steps{state(0), enter("0007")}},
		"its voter goes on the web":    {steps: steps{state(1), enter("0007"), onWeb}, isOwed: true},
		"its voter went on the web":    {steps: steps{state(1), onWeb, enter("0007")}, isOwed: true},
		"an entry is mistyped":         {steps: steps{state(2), enter("0007"), withdraw}, isEnough: true},
		"an unsigned one is set aside": {steps: steps{state(2), aside}, isEnough: true},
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

func TestBallotsThatStoppedAnExtensionAndNeverCountedAreShown(t *testing.T) {
	t.Parallel()
	const (
		unsigned = `{"voter":"0008","ground":"unsigned"}`
		mistyped = `{"voter":"0008","reason":"票号有误","mistyped":true}`
	)
	for aside, warning := range map[string]string{unsigned: "此后录入 0 张.*少于登记的张数", mistyped: "计票时参与不足"} {
		w := withRoll(t, slices.Repeat([]int64{8_000}, 12), pollstest.Extendable)
		w.Freeze()
		w.Begin()
		for i := range 7 {
			w.Votes(fmt.Sprintf("%04d", i+1), ballot.Yes)
		}

		clerk := w.As("director")
		if aside == unsigned {
			statePaper(w, 1, 204)
		} else {
			servertest.Expect(t, 200, clerk.Do(http.MethodPost, pollPath+"/sheets", `{"voter":"0008","choice":"yes"}`))
		}
		_, err := w.Activities.QuoratePoll(t.Context(), servertest.PollNumber)
		require.NoError(t, err)

		require.Less(t, clerk.Do(http.MethodPost, pollPath+"/sheets/aside", aside).Code, 300)
		w.Counted()
		require.Contains(t, w.Get(publicPage).Body.String(), "截止时连同已收到、尚未计入的 1 张表决票，参与已经足够")

		street := procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}
		w.OpenTask(servertest.PollNumber, procedure.Opened{Stage: consent.Ruling.Name, Round: 1, Holder: street})
		brief := w.As("street").Do(http.MethodGet, "/cases/"+servertest.PollNumber, nil)
		require.Regexp(t, warning, brief.Body.String())
	}
}

func TestTurnoutIsShortOnlyIfNoOptionLeadsWhereTheSilentFollow(t *testing.T) {
	t.Parallel()
	follow := func(terms *ballot.Terms) { terms.Rule.Silent = rules.SilentFollows }
	w := pollstest.Opened(t, pollstest.Extendable, follow)
	w.Later(20 * time.Hour)
	require.Contains(t, board(w, "director").Received.Text, "如无选项领先，参与不足")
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
