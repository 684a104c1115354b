package polls_test

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/servertest"
)

func TestFreezingWarnsOfAnUpheldObjectionUntilTheRollIsCorrected(t *testing.T) {
	t.Parallel()
	w := pollstest.Preparing(t)
	displays(w, "roll")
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

func TestATaskShowsTheObjectionsThatItDecidesOn(t *testing.T) {
	t.Parallel()
	w := passedVote(t)
	director := w.As("director")
	raise := func(text string) string {
		body := map[string]any{"about": "result", "who": "示例-业主甲", "text": text}
		return servertest.Read[ballot.Objection](t, director.Do(http.MethodPost, pollPath+"/objections", body)).ID
	}
	upheld := raise("票录错了")
	raise("公告太晚")
	servertest.Expect(t, 204,
		director.Do(http.MethodPost, pollPath+"/objections/"+upheld+"/answer", `{"answer":"属实","upheld":true}`))

	briefAt := func(stage string) string {
		task := servertest.SampleTask()
		task.Task, task.Stage = servertest.PollNumber+"."+stage, stage
		task.Holder = procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}
		w.OpenTask(servertest.PollNumber, task)
		page := director.Do(http.MethodGet, "/cases/"+servertest.PollNumber, nil)
		tasks := servertest.Read[cases.CaseDetail](t, page).Tasks
		shown, _ := slicex.Find(tasks, func(v cases.TaskView) bool { return v.Stage == stage })
		require.NotNil(t, shown.Brief, stage)
		return fmt.Sprint(*shown.Brief)
	}

	require.Regexp(t, "公告太晚 未答复.*票录错了 异议成立：属实", briefAt("settle"))
	ruling := briefAt("ruling")
	require.Contains(t, ruling, "票录错了")
	require.NotContains(t, ruling, "公告太晚")
	require.NotContains(t, briefAt("works"), "计票结果")
}
