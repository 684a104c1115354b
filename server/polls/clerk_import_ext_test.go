package polls_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/server/servertest"
)

func TestTheOrganiserHearsThatAClerksImportRestartsTheDisplay(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		by       string
		isShown  bool
		messages int
	}{
		"a clerk during the display": {worker, true, 1},
		"a clerk before it":          {worker, false, 0},
		"the organiser":              {"director", true, 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := withClerk(pollstest.Preparing(t))
			told := new(outbox)
			w.API.Messages = told
			if c.isShown {
				display := servertest.ApprovalClock(t)
				display.Clock = "roll"
				w.Record(servertest.PollNumber, procedure.ClockStarted, display)
			}

			fields := map[string]string{"accept": "true", "why": "按登记簿更正"}
			servertest.Expect(t, 200, w.As(c.by).Roll(pollPath+"/roll", "清册.csv", []byte(rollUpload), fields))
			require.Len(t, told.list, c.messages)
			for _, m := range told.list {
				require.Equal(t, procedure.CommunityDirector, m.To.Role)
			}
		})
	}
}
