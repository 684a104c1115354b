package polls_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/internal/polls"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/servertest"
)

func TestAClerkOnlyRegistersAnObjectionToTheResult(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	clerk, path := w.As(worker), pollPath+"/objections"
	o := servertest.ReadOK[ballot.Objection](t,
		clerk.Do(http.MethodPost, path, `{"about":"result","who":"示例-业主甲","text":"我家投的是反对"}`))
	require.NotEmpty(t, o.Code)

	listed := clerk.Do(http.MethodGet, path, nil).Body.String()
	assert.Contains(t, listed, o.ID)
	assert.NotRegexp(t, "业主甲|投的是反对|"+o.Code, listed)

	const answer = `{"answer":"原票勾选反对","upheld":false}`
	servertest.RefusedWith(t, clerk.Do(http.MethodPost, path+"/"+o.ID+"/answer", answer), 403, "clerk.decision")
	servertest.Expect(t, 204, w.As("director").Do(http.MethodPost, path+"/"+o.ID+"/answer", answer))
	require.NotRegexp(t, "勾选反对|"+o.Code, clerk.Do(http.MethodGet, path, nil).Body.String())

	require.Contains(t, w.As("director").Do(http.MethodGet, pollPath, nil).Body.String(), `"answer":true`)
	require.NotContains(t, clerk.Do(http.MethodGet, pollPath, nil).Body.String(), `"answer":true`)
}

func TestAClerkDoesNotReadWhyTheWitnessDisagrees(t *testing.T) {
	t.Parallel()
	const reason = "3-1-302 的反对票未录入"
	w := withClerk(pollstest.VoteWorld(t))
	w.Counted()

	openTask(w, consent.Witnessing, procedure.Holder{Unit: "0101", Role: procedure.Witness})
	answer := procedure.Answered{Task: organisersTask, Stage: consent.Witnessing.Name, Answer: polls.Dispute}
	command := servertest.NewCommand("witness", servertest.PollNumber)
	command.Opinion = reason
	w.RecordCommand(command, procedure.TaskAnswered, answer)

	dispute := pollactivities.Dispute{Number: servertest.PollNumber, By: "示例-监票", At: servertest.Monday}
	require.NoError(t, w.Activities.DisputePoll(t.Context(), dispute))
	street := procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}
	w.OpenTask(servertest.PollNumber, procedure.Opened{Stage: consent.Ruling.Name, Round: 1, Holder: street})

	casePath := "/cases/" + servertest.PollNumber
	for _, path := range []string{casePath, casePath + "/events", pollPath + "/objections"} {
		read := func(login string) string {
			reply := w.As(login).Do(http.MethodGet, path, nil)
			servertest.Expect(t, 200, reply)
			return reply.Body.String()
		}

		assert.NotContains(t, read(worker), reason, path)
		for _, login := range []string{"witness", "director", "street", "auditor"} {
			assert.Contains(t, read(login), reason, "%s at %s", login, path)
		}
	}
}

func TestAClerkReadsHerOwnPhotoOnlyWhileBallotsAreEntered(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	w.Uploaded(record.Attachment{
		ID:     "own",
		Name:   "票.png",
		Type:   "image/png",
		SHA256: "sha",
		By:     worker,
		Unit:   "0101",
		At:     w.App.Clock.Now(),
	})
	w.Blobs["sha"] = []byte("内容")

	const body = `{"voter":"0003","choice":"no","files":["own"],"witness_user":"street"}`
	servertest.Expect(t, 200, w.As(worker).Do(http.MethodPost, pollPath+"/door", body))
	servertest.Expect(t, 200, w.As("street").Do(http.MethodPost, pollPath+"/door", `{"voter":"0003","choice":"no"}`))
	read := func(login string) int { return w.As(login).Do(http.MethodGet, "/attachments/own", nil).Code }
	require.Equal(t, 200, read(worker))

	w.Counted()
	require.Equal(t, 200, read("director"))
	require.Equal(t, 404, read(worker))
	nameClerks(w)
	require.Equal(t, 404, read(worker))
}

func TestTheRepliesToAClerksEntriesHoldNoPhotoOrEarlierReason(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	post := func(login, path, body string) string {
		reply := w.As(login).Do(http.MethodPost, pollPath+path, body)
		servertest.Expect(t, 200, reply)
		return reply.Body.String()
	}

	enterAtDoor(w, worker, "0003")
	assert.NotContains(t, post(worker, "/door", `{"voter":"0003","choice":"no"}`), `"p1"`)

	post("director", "/sheets", `{"voter":"0004","choice":"no"}`)
	post("director", "/sheets/aside", `{"voter":"0004","ground":"unsigned","reason":"勾选反对"}`)
	assert.NotContains(t, post(worker, "/sheets", `{"voter":"0004","choice":"yes"}`), "勾选反对")
	assert.NotContains(t, post(worker, "/sheets/aside", `{"voter":"0004","ground":"unsigned"}`), "勾选反对")
}
