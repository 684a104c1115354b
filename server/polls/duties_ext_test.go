package polls_test

import (
	"context"
	"errors"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	pollapi "gongzhi/server/polls"
	"gongzhi/server/servertest"
)

var errLetters = errors.New("the letters cannot be read")

type storeWithoutLetters struct{ pollapi.Store }

func (storeWithoutLetters) CountUnprinted(context.Context, string, time.Time) (int64, error) {
	return 0, errLetters
}

func TestAnUnreadableDutyHidesNoOther(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	enterPaper(w, "director", "0001")
	w.API.Store = storeWithoutLetters{w.API.Store}
	require.Len(t, w.DutiesOf("witness"), 1)
	_, err := w.App.Cases.Duties().All(t.Context())
	require.ErrorIs(t, err, errLetters)
}

func TestTheStreetPrintsTheLettersIfTheOrganiserHasLeft(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	require.Empty(t, w.DutiesOf("street"))
	w.Leaves("director")
	require.Len(t, w.DutiesOf("street"), 1)
	require.Equal(t, 200, w.As("street").Do(http.MethodPost, pollPath+"/letters", `{}`).Code)
	require.Empty(t, w.DutiesOf("street"))
}

func TestTheLettersArePrintedAgainAfterANewNoticeOfTheVote(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	announce := func(id string) {
		w.Later(time.Minute)
		w.Record(servertest.PollNumber, procedure.NoticePosted, procedure.Posted{
			Notice: servertest.PollNumber + "." + id,
			From:   w.App.Clock.Now(),
			What:   polls.NoticeVote,
			Title:  "表决公告",
			Text:   "是否同意？",
		})
	}
	printLetters := func() {
		servertest.Expect(t, 200, w.As("director").Do(http.MethodPost, pollPath+"/letters", `{}`))
	}

	printLetters()
	announce("n1")
	require.Empty(t, w.DutiesOf("director"), "the first notice outdates no letter")

	announce("n2")
	require.Len(t, w.DutiesOf("director"), 1)
	require.Contains(t, w.DutiesOf("director")[0].Note, "表决公告已重新发布")
	require.Equal(t, "打印表决通知信", board(w, "director").Next.Label)

	printLetters()
	require.Empty(t, w.DutiesOf("director"))
}
