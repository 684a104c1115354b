package api_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/features/polls/ballot"
	"gongzhi/features/polls/pollstest"
	"gongzhi/internal/notify"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/server/servertest"
)

// mailbag keeps the last message to each role.
type mailbag map[procedure.Role]notify.Message

func (bag mailbag) QueueMessages(_ context.Context, list []notify.Message) error {
	for _, m := range list {
		bag[m.To.Role] = m
	}
	return nil
}

func TestTheWitnessAndTheStreetHearOfANewFinalResult(t *testing.T) {
	t.Parallel()
	w := passedVote(t)
	remind := func() mailbag {
		bag := mailbag{}
		w.API.Messages = bag
		require.NoError(t, w.API.Module().Remind(t.Context()))
		return bag
	}

	witness := procedure.Holder{Unit: "0101", Role: procedure.Witness}
	task := servertest.PollNumber + ".9"
	w.Record(servertest.PollNumber, procedure.TaskOpened, procedure.Opened{
		Task:   task,
		Stage:  consent.Witnessing.Name,
		Holder: witness,
	})
	require.NoError(t, w.Polls.FinishPoll(t.Context(), servertest.PollNumber))
	require.Empty(t, remind(), "it is not published yet")

	w.Record(servertest.PollNumber, procedure.NoticePosted, procedure.Posted{
		Notice: servertest.PollNumber + ".n1",
		What:   consent.NoticeResult,
		From:   w.API.Clock.Now(),
	})
	told := remind()
	require.Contains(t, told[procedure.Witness].Remark, "通过")
	require.Equal(t, "表决结果已公布", told[procedure.StreetOffice].Subject)

	w.Later(4 * 24 * time.Hour)
	require.Empty(t, remind())
}

func TestNoTaskRepeatsTheRequestToTheWitnessAtTheDoor(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t, func(terms *ballot.Terms) { terms.Version = 3 })
	var asked []any
	w.API.Signal = func(_ context.Context, _ []string, _ string, holder any) error {
		asked = append(asked, holder)
		return nil
	}

	enterAtDoor(w, "street", "0001")
	enterPaper(w, "street", "0001")
	require.Empty(t, asked)

	enterPaper(w, "director", "0002")
	require.Len(t, asked, 1, "nobody has been asked for this ballot")
}
