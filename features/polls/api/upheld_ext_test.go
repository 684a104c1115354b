package api_test

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/features/polls/pollstest"
	"gongzhi/procedure"
	"gongzhi/server/servertest"
)

func TestFreezingWarnsOfAnUpheldObjectionUntilTheRollIsCorrected(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	task := servertest.SampleTask()
	task.Stage, task.Holder = "roll-objections", procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}
	w.OpenTask(servertest.PollNumber, task)
	director := w.As("director")
	page := func() string { return director.Do(http.MethodGet, "/cases/"+servertest.PollNumber, nil).Body.String() }
	answer := func(upheld bool) {
		o, err := w.Polls.AddObjection(t.Context(), servertest.PollNumber, ballot.Objection{
			About: "roll",
			Who:   "业主",
			Text:  "面积不对",
			At:    servertest.Monday,
		})
		require.NoError(t, err)
		servertest.Expect(t,
			204,
			director.Do(http.MethodPost, pollPath+"/objections/"+o.ID+"/answer",
				map[string]any{"answer": "已核对", "upheld": upheld}),
		)
	}
	answer(false)
	require.NotContains(t, page(), "poll.roll_uncorrected")
	answer(true)
	require.Contains(t, page(), "poll.roll_uncorrected")

	corrected := ballot.RollVersion{Fingerprint: "corrected", At: servertest.Monday.Add(time.Hour)}
	_, err := w.Polls.AddRoll(t.Context(), servertest.PollNumber, []ballot.Line{{Code: "1-1-101"}}, corrected)
	require.NoError(t, err)
	require.NotContains(t, page(), "poll.roll_uncorrected")
}
