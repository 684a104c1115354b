package polls_test

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/polls"
	"gongzhi/server/servertest"
)

const clerkAlone = `{"users":["clerk"]}`

func TestNamedEnterersOnlyEnterPaperBallots(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	told := new(outbox)
	w.API.Messages = told
	director, clerk := w.As("director"), w.As("clerk")
	sheet := func(voter string) string { return `{"voter":"` + voter + `","choice":"no"}` }
	waiting := func() []string {
		return servertest.Read[polls.DoorView](t, clerk.Do(http.MethodGet, pollPath+"/paper", nil)).Waiting
	}
	require.Equal(t, 204, director.Do(http.MethodPost, pollPath+"/canvassers", clerkAlone).Code)
	require.Equal(t, 404, clerk.Do(http.MethodPost, pollPath+"/sheets", sheet("0001")).Code,
		"a canvasser may not enter paper ballots")
	require.Equal(t, 204, director.Do(http.MethodPost, pollPath+"/canvassers", `{"users":[]}`).Code)
	require.Equal(t, 403, w.As("witness").Do(http.MethodPost, pollPath+"/enterers", clerkAlone).Code)
	servertest.RefusedWith(t, director.Do(http.MethodPost, pollPath+"/enterers", `{"users":["nobody"]}`), 422,
		"poll.canvasser")
	require.Equal(t, 204, director.Do(http.MethodPost, pollPath+"/enterers", clerkAlone).Code)
	require.Equal(t, "clerk 请您录入纸质票", told.list[1].To.User+" "+told.list[1].Subject)
	require.Equal(t, "clerk", board(w, "director").Enterers[0].User)

	enterPaper(w, "clerk", "0001")
	servertest.RefusedWith(t, clerk.Do(http.MethodPost, pollPath+"/sheets", sheet("0001")), 409, ballot.CodeSheet)
	enterPaper(w, "director", "0002")
	enterAtDoor(w, "street", "0003")
	require.Equal(t, []string{"0002"}, waiting())
	require.NotNil(t,
		servertest.Read[polls.SheetResult](t, clerk.Do(http.MethodPost, pollPath+"/sheets", sheet("0002"))).Receipt)

	require.Equal(t, 200,
		director.Do(http.MethodPost, pollPath+"/sheets/aside", `{"voter":"0004","ground":"unsigned"}`).Code)
	for _, voter := range []string{"0003", "0004"} {
		servertest.RefusedWith(t, clerk.Do(http.MethodPost, pollPath+"/sheets", sheet(voter)), 403, ballot.CodeSheet)
	}
	for _, path := range []string{"", "/voters", "/sheets", "/door"} {
		require.Equal(t, 404, clerk.Do(http.MethodGet, pollPath+path, nil).Code, path)
	}
	require.Equal(t, 404,
		clerk.Do(http.MethodPost, pollPath+"/sheets/aside", `{"voter":"0001","ground":"unsigned"}`).Code)

	require.NoError(t, w.Activities.VoidPoll(t.Context(), servertest.PollNumber))
	require.Equal(t, 404, clerk.Do(http.MethodGet, pollPath+"/paper", nil).Code)
}

func TestADeputyNamesHelpersOnlyIfHeIsAClerk(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	w.Hires("deputy", "示例-代理", "0101", procedure.Member)
	for _, to := range []string{"deputy", worker} {
		w.Delegates(servertest.Delegation(to, "director", to))
	}

	require.False(t, board(w, "deputy").May.Canvassers)
	for _, list := range []string{"/canvassers", "/enterers"} {
		servertest.RefusedWith(t, w.As("deputy").Do(http.MethodPost, pollPath+list, clerkAlone), 403, "poll.forbidden")
		servertest.Expect(t, 204, w.As(worker).Do(http.MethodPost, pollPath+list, clerkAlone))
	}

	servertest.Expect(t, 200, w.As("deputy").Do(http.MethodPost, pollPath+"/sheets/aside",
		`{"voter":"0004","ground":"unsigned"}`))
	require.Equal(t, 1, w.Number("SELECT count(*) FROM deeds WHERE kind = 'case' AND post LIKE '%（代 %）'"))
}

func TestSecondEntryLeavesWhoHasOnlyOwnBallotsLeft(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	var asked procedure.Holder
	w.API.Signal = func(_ context.Context, _ []string, _ string, holder any) error {
		asked = holder.(procedure.Holder)
		return nil
	}
	enterPaper(w, "director", "0001")
	require.Equal(t, procedure.Witness, asked.Role)
	w.OpenTask(servertest.PollNumber, procedure.Opened{Stage: consent.SecondEntry.Name, Round: 1, Holder: asked})

	enterPaper(w, "witness", "0002")
	require.Equal(t, procedure.Witness, asked.Role)
	enterPaper(w, "witness", "0001")
	require.Zero(t, asked, "the task closes at once, although the next may not open within the hour")
}

func TestNamedEntererGetsMessagesAndNoSightOfTheVote(t *testing.T) {
	t.Parallel()
	w := openForFiveDays(t)
	told := new(outbox)
	w.API.Messages = told
	var asked procedure.Holder
	w.API.Signal = func(_ context.Context, _ []string, _ string, holder any) error {
		asked = holder.(procedure.Holder)
		return nil
	}
	require.Equal(t, 204, w.As("director").Do(http.MethodPost, pollPath+"/enterers", clerkAlone).Code)
	enterPaper(w, "director", "0001")
	require.Equal(t, 404, w.As("clerk").Do(http.MethodGet, pollPath, nil).Code)
	require.Zero(t, asked, "no post gets a task for what he is asked to enter")
	require.Len(t, told.list, 1, "he is told that he was named")

	remind := func() []notify.Message {
		duties, err := w.App.Cases.Duties().All(t.Context())
		require.NoError(t, err)
		for _, d := range duties {
			require.NoError(t, told.QueueMessages(t.Context(), notify.DutyMessages(d, calendar.Official(), w.Now)))
		}
		return slicex.Filter(told.list, func(m notify.Message) bool { return m.TaskTitle == "复录表决票" })
	}
	messages := remind()
	require.Len(t, messages, 1)
	require.Equal(t, "clerk", messages[0].To.User)
	require.Equal(t, pollPath+"/paper", messages[0].Page)

	enterPaper(w, "clerk", "0001")
	enterPaper(w, "director", "0002")
	require.Len(t, remind(), 1, "one message for the ballots of a day")
	enterPaper(w, "clerk", "0002")
	w.Later(24 * time.Hour)
	enterPaper(w, "director", "0003")
	require.Len(t, remind(), 2)
}

func TestNamedPeopleFindTheirDuties(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
	w.API.Messages = new(outbox)
	duties := func(user string) []polls.PollDuty {
		return servertest.Read[record.Page[polls.PollDuty]](t,
			w.As(user).Do(http.MethodGet, "/polls/duties", nil)).Items
	}
	name := func(list, users string) {
		require.Equal(t, 204, w.As("director").Do(http.MethodPost, pollPath+list, `{"users":[`+users+`]}`).Code)
	}
	require.Empty(t, duties("clerk"))
	name("/canvassers", `"clerk"`)
	title := board(w, "director").Poll.Title
	door := polls.PollDuty{Title: title, Work: "入户收票", Page: "/polls/" + servertest.PollNumber + "/door", Open: true}
	require.Equal(t, []polls.PollDuty{door}, duties("clerk"))
	require.Empty(t, duties("street"))
	require.Equal(t, door.Page, w.DutiesOf("clerk")[0].Page)

	name("/canvassers", "")
	name("/enterers", `"clerk"`)
	endVoting(w)
	paper := polls.PollDuty{Title: title, Work: "录票", Page: "/polls/" + servertest.PollNumber + "/paper", Open: true}
	require.Equal(t, []polls.PollDuty{paper}, duties("clerk"), "ballots are still entered after the close")

	require.NoError(t, w.Activities.VoidPoll(t.Context(), servertest.PollNumber))
	require.Empty(t, duties("clerk"), "a void vote needs nobody")
}
