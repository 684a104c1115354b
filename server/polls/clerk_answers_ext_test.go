package polls_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases"
	"gongzhi/internal/notify"
	"gongzhi/internal/polls/ballot"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/polls/pollstest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/servertest"
)

const organisersTask = servertest.PollNumber + ".90"

var directorsPost = procedure.Holder{Unit: "0101", Role: procedure.CommunityDirector}

// openTask records a task of a stage, with the id organisersTask.
func openTask(w *pollstest.Voting, stage procedure.Stage, holder procedure.Holder) {
	w.Record(servertest.PollNumber, procedure.TaskOpened, procedure.Opened{
		Task:    organisersTask,
		Stage:   stage.Name,
		Title:   stage.Title,
		Round:   1,
		Options: stage.Options,
		Holder:  holder,
	})
}

// allowedOnTask returns the answers and other actions that a user may take on organisersTask, except a reminder.
func allowedOnTask(w *pollstest.Voting, login string) []string {
	task := servertest.ReadOK[cases.TaskDetail](w.T, w.As(login).Do(http.MethodGet, "/tasks/"+organisersTask, nil))
	return slicex.FilterMap(task.Actions, func(a cases.ActionView) (string, bool) {
		return string(a.Action) + ":" + string(a.Answer), a.Allowed && a.Action != procedure.ActUrge
	})
}

func TestAClerkMayOnlyAnswerTheTasksThatDecideNothing(t *testing.T) {
	t.Parallel()
	street := procedure.Holder{Unit: "XW-01", Role: procedure.StreetOffice}
	for name, c := range map[string]struct {
		stage  procedure.Stage
		holder procedure.Holder
		want   []string
	}{
		"the roll":            {consent.Roll, directorsPost, []string{"answer:publish"}},
		"the announcement":    {consent.Scheme, directorsPost, nil},
		"the final result":    {consent.Settle, directorsPost, nil},
		"the deliberation":    {consent.Deliberation, directorsPost, nil},
		"a task of another's": {consent.Roll, street, nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := withClerk(pollstest.Preparing(t))
			openTask(w, c.stage, c.holder)
			require.ElementsMatch(t, c.want, allowedOnTask(w, worker))
		})
	}
}

func TestAClerkDoesNotFreezeARollAgainstAnUpheldObjection(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Preparing(t))
	openTask(w, consent.RollObjections, directorsPost)

	body := map[string]any{"action": "answer", "answer": consent.FreezeUncorrected, "opinion": "不再更正"}
	refused := w.As(worker).Do(http.MethodPost, "/tasks/"+organisersTask+"/actions", body)
	servertest.RefusedWith(t, refused, 403, "clerk.decision")
}

func TestOnlyAPresentClerkWhoMayReadTheRollAnswers(t *testing.T) {
	t.Parallel()
	former := withClerk(pollstest.Preparing(t))
	nameClerks(former)
	limited := withClerk(pollstest.Preparing(t, pollstest.InVersion(1)))

	for _, w := range []*pollstest.Voting{former, limited} {
		openTask(w, consent.Roll, directorsPost)
		require.Empty(t, allowedOnTask(w, worker))
		require.Empty(t, w.DutiesOf(worker))
	}
}

func TestAClerksTaskIsHerNextStep(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Preparing(t))
	openTask(w, consent.Roll, directorsPost)

	duties := w.DutiesOf(worker)
	require.Len(t, duties, 1)
	require.Equal(t, "核定清册", duties[0].Title)
	require.False(t, duties[0].Optional)
	require.Equal(t, duties[0].Page, board(w, worker).Next.Link)
	desk := servertest.ReadOK[cases.PreparationDesk](t, w.As(worker).Do(http.MethodGet, "/preparations", nil))
	require.Empty(t, desk.Tasks, "she needs no draft")
}

func TestAClerkIsOfferedToDraftADecision(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.Preparing(t))
	openTask(w, consent.Scheme, directorsPost)

	next := board(w, worker).Next
	require.Equal(t, "代拟意见", next.Label)
	require.Contains(t, next.Why, "办理「方案」")
	require.Equal(t, next.Link, w.DutiesOf(worker)[0].Page)
}

func TestAClerkOwesTheDraftOfADecisionUntilSheHandsItIn(t *testing.T) {
	t.Parallel()
	preparing := withClerk(pollstest.Preparing(t))
	counted := withClerk(pollstest.VoteWorld(t))
	counted.Counted()

	for w, stage := range map[*pollstest.Voting]procedure.Stage{preparing: consent.Scheme, counted: consent.Settle} {
		openTask(w, stage, directorsPost)

		duties, err := w.App.Cases.Duties().All(t.Context())
		require.NoError(t, err)
		require.Len(t, duties, 1)
		require.Equal(t, "代拟意见", duties[0].Title)
		require.Equal(t, worker, duties[0].Holders[0].User)
		require.True(t, duties[0].Unreported)

		cal, err := w.Store.Reader().Calendar(t.Context(), "")
		require.NoError(t, err)
		for _, days := range []int{0, 60} {
			told := notify.DutyMessages(duties[0], cal, servertest.Monday.AddDate(0, 0, days))
			require.Len(t, told, 1)
			require.Equal(t, notify.Opened, told[0].Kind, "no card")
		}

		_, err = w.Store.SavePreparation(t.Context(), record.Preparation{
			ID:    "draft",
			Unit:  directorsPost.Unit,
			Role:  directorsPost.Role,
			Case:  servertest.PollNumber,
			Task:  organisersTask,
			By:    worker,
			At:    servertest.Monday,
			State: record.PreparationWaiting,
		})
		require.NoError(t, err)
		require.NotContains(t, dutyTitlesOf(w, worker), "代拟意见")
	}
}

func TestAClerkHasDutiesUntilTheResultIsFinal(t *testing.T) {
	t.Parallel()
	w := withClerk(pollstest.VoteWorld(t))
	w.Ends()
	require.Equal(t, []string{"经办表决"}, dutyTitlesOf(w, worker))
	openTask(w, consent.Count, directorsPost)
	require.Equal(t, []string{"计票"}, dutyTitlesOf(w, worker))

	_, err := w.Activities.CountPoll(t.Context(), servertest.PollNumber)
	require.NoError(t, err)
	require.NoError(t, w.Polls.FinishPoll(t.Context(), servertest.PollNumber))
	require.Empty(t, w.DutiesOf(worker))
}

func TestTheOrganiserReadsThatAnAbleClerkCanAnswer(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		terms   []func(*ballot.Terms)
		stage   procedure.Stage
		isEnded bool
		isSaid  bool
	}{
		"the roll":        {stage: consent.Roll, isSaid: true},
		"a decision":      {stage: consent.Scheme},
		"a second entry":  {stage: consent.SecondEntry},
		"a former clerk":  {stage: consent.Roll, isEnded: true},
		"a limited clerk": {terms: []func(*ballot.Terms){pollstest.InVersion(1)}, stage: consent.Roll},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := pollstest.NewVoting(t)
			w.Prepare(c.terms...)
			withClerk(w)
			if c.isEnded {
				nameClerks(w)
			}
			openTask(w, c.stage, directorsPost)

			const words = "可由经办人示例-孙社工办理"
			require.Equal(t, c.isSaid, strings.Contains(readCaseAs(w, "director").Sentence.Text, words))
		})
	}
}
