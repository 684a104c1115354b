package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

func TestAWitnessRegistersAnObjectionToTheResultAndDoesNotAnswerIt(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	witness, path := w.As("witness"), samplePollPath+"/objections"
	may := servertest.ReadOK[polls.Board](t, witness.Do(http.MethodGet, samplePollPath, nil)).May
	require.True(t, may.Object)
	require.False(t, may.Objections)

	const toResult = `{"about":"result","who":"示例-监票","text":"有一张票未录入"}`
	o := servertest.Read[ballot.Objection](t, witness.Do(http.MethodPost, path, toResult))
	answer := witness.Do(http.MethodPost, path+"/"+o.ID+"/answer", `{"answer":"属实","upheld":true}`)
	servertest.RefusedWith(t, answer, 403, "poll.forbidden")
	toRoll := witness.Do(http.MethodPost, path, `{"about":"roll","who":"示例-监票","text":"漏了一户"}`)
	servertest.RefusedWith(t, toRoll, 403, "poll.forbidden")
	servertest.RefusedWith(t, w.As("auditor").Do(http.MethodPost, path, toResult), 403, "poll.forbidden")

	hasObjections, err := w.Activities.HasResultObjections(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.True(t, hasObjections)
}

func TestOnlyAPaperBallotGivesTheCountSomethingToDecide(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	hasPaper := func() bool {
		has, err := w.Activities.HasPaperBallots(t.Context(), servertest.PollNumber)
		require.NoError(t, err)
		return has
	}

	w.Votes("0001", ballot.Yes)
	require.False(t, hasPaper())
	w.Hands("0002", ballot.No)
	require.True(t, hasPaper())
}
