package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

// TestWhoOrganises fixes who may act on a vote: posts of its unit and the street above, and nobody by holding a task.
func TestWhoOrganises(t *testing.T) {
	t.Parallel()
	w := pollstest.VoteWorld(t)
	may := func(w *pollstest.Voting, login string) polls.PollRights {
		return servertest.Read[polls.Board](t,
			w.As(login).Do(http.MethodGet, "/polls/"+servertest.PollNumber, nil)).May
	}
	require.Equal(t, polls.PollRights{
		People:     true,
		Choices:    true,
		Letters:    true,
		Enter:      true,
		Objections: true,
		Object:     true,
		Answer:     true,
		Remind:     true,
		Door:       true,
		Canvassers: true,
	}, may(w, "director"))
	require.Equal(t, may(w, "director"), may(w, "street"))
	require.Equal(t, polls.PollRights{People: true, Choices: true}, may(w, "auditor"))
	require.Equal(t, polls.PollRights{}, may(w, "operator"))

	// An operator can hand a task of the case to anybody, also to himself: with it come neither the roll nor the codes.
	w.Record(servertest.PollNumber, procedure.TaskOpened, procedure.Opened{
		Task:   servertest.PollNumber + ".2",
		Title:  "计票",
		Holder: procedure.Holder{Unit: "XW-TJ", Role: procedure.DepartmentClerk},
	})
	require.Equal(t, polls.PollRights{}, may(w, "clerk"))
	servertest.RefusedWith(t, w.As("clerk").Do(http.MethodGet, "/polls/"+servertest.PollNumber+"/voters", nil), 403,
		"poll.persons")
	servertest.RefusedWith(t, w.As("clerk").Do(http.MethodPost, "/polls/"+servertest.PollNumber+"/letters", `{}`), 403,
		"poll.forbidden")

	// A witness of the community enters paper and organises nothing.
	require.NoError(t, w.Store.EndPost(t.Context(), "p-colleague", "2026-09-20"))
	require.NoError(t, w.Store.SavePost(t.Context(), record.Post{
		ID:   "p-witness",
		User: "colleague",
		Unit: "0101",
		Role: procedure.Witness,
		From: "2026-01-01",
	}))
	require.Equal(
		t,
		polls.PollRights{People: true, Choices: true, Enter: true, Door: true, Object: true},
		may(w, "colleague"),
	)

	official := pollstest.Elsewhere(t)
	require.True(t, may(official, "director").Certify)
	require.False(t, may(official, "director").Letters, "its codes open nothing")
	servertest.RefusedWith(t,
		official.As("director").Do(http.MethodPost, "/polls/"+servertest.PollNumber+"/letters", `{}`),
		409,
		ballot.CodeRoll,
	)

	// Before the roll is frozen it may be imported, and nothing printed.
	require.Equal(t, polls.PollRights{
		People:     true,
		Choices:    true,
		Import:     true,
		Objections: true,
		Answer:     true,
		Canvassers: true,
	}, may(pollstest.Preparing(t), "director"))
}
