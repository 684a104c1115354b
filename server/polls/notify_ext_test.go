package polls_test

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/notify"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// TestRemindersTell: the posts that serve the buildings are told, each once a day of each building.
func TestRemindersTell(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	n := "/polls/" + servertest.PollNumber + "/reminders"
	r := servertest.Read[polls.Reminder](t, w.As("director").Do(http.MethodPost, n, `{"building":"1"}`))
	require.Equal(t, []string{"槐荫社区的社区主任"}, r.Told)
	require.Equal(t, 1, w.Rows("outbox WHERE source LIKE 'vote.%'"))

	var m notify.Message
	require.NoError(t, json.Unmarshal(
		[]byte(servertest.Ask[string](w.World, "SELECT body FROM outbox WHERE source LIKE 'vote.%'")), &m,
	))
	require.Equal(t, procedure.CommunityDirector, m.To.Role)
	require.Equal(t, "vote."+servertest.PollNumber+".2026-09-21.1", m.Source)
	require.Equal(t, r.Silent, m.Silent)
	require.Equal(t, notify.Vote, m.Kind)
	require.Empty(t, m.To.User, "whoever holds the post then")
}
