package polls_test

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	pollactivities "gongzhi/activities/polls"
	"gongzhi/calendar"
	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/server/servertest"
)

func openForFiveDays(t *testing.T) *pollstest.Voting {
	t.Helper()
	w := pollstest.Preparing(t)
	w.Freeze()
	first := calendar.DateOf(servertest.Monday)
	window := pollactivities.Window{
		Number: servertest.PollNumber,
		Opens:  first.Start(),
		Closes: first.AddDays(5).Start(),
	}
	require.NoError(t, w.Activities.OpenPoll(t.Context(), window))
	return w
}

func enterPaper(w *pollstest.Voting, who, voter string) {
	w.T.Helper()
	require.Equal(w.T, 200,
		w.As(who).Do(http.MethodPost, pollPath+"/sheets", `{"voter":"`+voter+`","choice":"no"}`).Code)
}

func enterAtDoor(w *pollstest.Voting, witness, voter string) {
	w.T.Helper()
	body := `{"voter":"` + voter + `","choice":"no","files":["p1"],"witness_user":"` + witness + `"}`
	require.Equal(w.T, 200, w.As("director").Do(http.MethodPost, pollPath+"/door", body).Code)
}

// remindTwice runs the housekeeping twice and returns the new messages with a subject.
func remindTwice(w *pollstest.Voting, told *outbox, subject string) (messages []notify.Message) {
	w.T.Helper()
	before := len(told.list)
	for range 2 {
		require.NoError(w.T, w.API.Module().Remind(w.T.Context()))
	}
	for _, m := range told.list[before:] {
		if m.Subject == subject {
			messages = append(messages, m)
		}
	}
	return messages
}

func TestSecondEntryMovesToAPostThatCanEnter(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t, pollstest.InVersion(2)) // in which a door ballot opens the task too
	var asked procedure.Holder
	w.API.Signal = func(_ context.Context, _ []string, _ string, holder any) error {
		asked = holder.(procedure.Holder)
		return nil
	}
	enterAtDoor(w, "street", "0001")
	require.Equal(t, procedure.StreetOffice, asked.Role, "no post of the unit can enter it")

	w.OpenTask(servertest.PollNumber, procedure.Opened{Stage: consent.SecondEntry.Name, Round: 1, Holder: asked})
	w.Later(2 * time.Hour)
	enterPaper(w, "director", "0002")
	require.Equal(t, procedure.StreetOffice, asked.Role, "it can still enter a ballot")
	enterPaper(w, "street", "0001")
	require.Equal(t, procedure.Witness, asked.Role)
}

func TestThoseWhoCanEnterHaveItOnTheirDesks(t *testing.T) {
	t.Parallel()
	w := openForFiveDays(t)
	first := calendar.DateOf(servertest.Monday)
	told := new(outbox)
	w.API.Messages = told
	enterAtDoor(w, "street", "0001")
	require.Contains(t, told.list[0].Remark, "0001 号")

	enterPaper(w, "director", "0002")
	enterPaper(w, "director", "0003")
	enterPaper(w, "witness", "0004")
	printLetters(w)
	for user, numbers := range map[string]string{"street": "0001", "witness": "0002、0003", "director": "0004"} {
		duty := w.DutiesOf(user)[0]
		require.Equal(t, []string{numbers + " 号票", first.AddDays(4).String()}, []string{duty.Note, duty.Expected})
	}

	witness := procedure.Holder{Unit: "0101", Role: procedure.Witness}
	w.OpenTask(servertest.PollNumber, procedure.Opened{Stage: consent.SecondEntry.Name, Round: 1, Holder: witness})
	require.NotEmpty(t, w.DutiesOf("witness")[0].Task, "it takes the place of his task")
	all, err := w.App.Cases.Duties().All(t.Context())
	require.NoError(t, err)
	require.Equal(t, 1, slicex.Count(all, func(d awaited.Duty) bool { return !d.Unreported }), "one delay is reported")
}

func TestLateEntryIsAnnouncedOnce(t *testing.T) {
	t.Parallel()
	const subject = "请录入截止前收到的表决票"
	w := pollstest.Opened(t)
	told := new(outbox)
	w.API.Messages = told
	require.Equal(t, 204, w.As("director").Do(http.MethodPost, pollPath+"/canvassers", `{"users":["clerk"]}`).Code)
	require.Empty(t, remindTwice(w, told, subject))

	endVoting(w)
	messages := remindTwice(w, told, subject)
	require.Len(t, messages, 2)
	require.Equal(t, procedure.CommunityDirector, messages[0].To.Role)
	require.Equal(t, "clerk", messages[1].To.User)
	require.Contains(t, messages[1].Remark, calendar.DateOf(servertest.Monday).AddDays(7).Long())

	w.Later(24 * time.Hour)
	require.Empty(t, remindTwice(w, told, subject))
}

func TestLateEntryIsAskedOfTheClerkAndNotOfTheOrganiser(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Opened(t))
	told := new(outbox)
	w.API.Messages = told

	endVoting(w)
	messages := remindTwice(w, told, "请录入截止前收到的表决票")
	require.Len(t, messages, 1)
	require.Equal(t, worker, messages[0].To.User)
}

func TestNoTaskRepeatsTheRequestToTheWitnessAtTheDoor(t *testing.T) {
	t.Parallel()
	w := pollstest.Opened(t)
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
