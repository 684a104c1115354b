package polls_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestResidentsReadWhatBecameOfAPassedVote(t *testing.T) {
	t.Parallel()
	const rejected = "居民表决通过，但居民会议（居民代表会议）未通过"
	const agreed = "居民会议（居民代表会议）的决定：通过。"
	for want, c := range map[string]struct {
		meeting string
		end     procedure.Outcome
	}{
		"尚须经居民会议或居民代表会议决定。": {},
		agreed:         {meeting: agreed},
		rejected + "。": {end: procedure.Outcome{State: procedure.Rejected, Result: rejected}},
		"表决通过，但不再实施。":  {agreed, procedure.Outcome{State: procedure.Withdrawn, Result: "内部的理由"}},
		"表决通过后办理已终止，详情请咨询组织单位。": {end: procedure.Outcome{State: procedure.Terminated, Result: "内部的理由"}},
	} {
		w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Meeting = true })
		code := codeOf(w, "0001")
		for _, no := range []string{"0001", "0002", "0003", "0004", "0005", "0006", "0007", "0008", "0009"} {
			w.Votes(no, ballot.Yes)
		}

		require.Empty(t, open(w.Client(), code).Poll.Afterwards)
		w.Counted()
		_, err := w.Activities.FinishPoll(t.Context(), servertest.PollNumber)
		require.NoError(t, err)

		if c.meeting != "" {
			w.Record(servertest.PollNumber, procedure.NoticePosted, procedure.Posted{
				Notice: "n1",
				What:   consent.NoticeMeeting,
				Text:   c.meeting,
			})
		}

		if c.end.State != "" {
			w.Record(servertest.PollNumber, procedure.CaseClosed, procedure.Closed{Outcome: c.end})
		}
		require.Equal(t, want, open(w.Client(), code).Poll.Afterwards)
		require.Contains(t, w.Get("/gs/"+servertest.PollNumber).Body.String(), want)
	}
}

func TestVotersOfVersion1AreToldThatTheirCodeShowsTheirChoice(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t, pollstest.InVersion(1), func(terms *ballot.Terms) { terms.Hidden = true })
	require.Contains(t, open(w.Client(), codeOf(w, "0001")).Poll.ReadBy, "打印通知信的工作人员也可获取投票码")
}
